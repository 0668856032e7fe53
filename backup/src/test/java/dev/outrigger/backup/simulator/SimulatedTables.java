package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tables of a writer, in memory. Each shard has one small file, and more in a history with increments. */
final class SimulatedTables implements BackupSource {

    /** A marker in everything that encryption must hide: data, schemas, key ranges and the names of files. */
    static final String SECRET = "confidential";

    /** The name of the file. */
    static final String FILE = SECRET + ".db";

    private static final TableDescription DESCRIPTION =
            new TableDescription(SECRET, '"' + SECRET + '"', "null", "null");
    private static final Optional<ShardDescription.Range> RANGE = Optional.of(new ShardDescription.Range(SECRET, "z"));

    private final int shardCount;
    private final Map<TableName, Table> tables = new TreeMap<>(); // guarded by this
    private final Map<Integer, Table> everHad = new HashMap<>(); // by index; guarded by this
    private int elections; // guarded by this
    private int created; // guarded by this
    private int changes; // guarded by this

    /**
     * @param number tells apart tables that had the same name, one after another
     * @param index of the log
     * @param isReadable false if its files cannot be opened, with an error that names them
     */
    private record Table(int number, int index, String content, TableFiles others, boolean isReadable) {

        /** Returns the files of a shard by path. No file of another shard has the same beginning. */
        Map<String, String> files(int shard) {
            Map<String, String> files = new TreeMap<>(Map.of(FILE, content));
            others.contents().forEach((path, text) -> files.put(path, shard + text));
            return files;
        }
    }

    /** @param shardCount the number of shards of each table */
    SimulatedTables(int shardCount) {
        this.shardCount = shardCount;
    }

    /** Changes the small file of a table, or creates the table. */
    synchronized void put(TableName table, String text) {
        Optional<Table> old = Optional.ofNullable(tables.get(table));
        int number = old.isPresent() ? old.get().number() : ++created;
        TableFiles others = old.map(Table::others).orElse(TableFiles.NONE);
        put(table, new Table(number, ++changes, SECRET + " " + text, others, true));
    }

    /** Changes the other files of a table that exists. */
    synchronized void change(TableName table, UnaryOperator<TableFiles> change) {
        Table old = tables.get(table);
        put(table, new Table(old.number(), ++changes, old.content(), change.apply(old.others()), old.isReadable()));
    }

    private void put(TableName name, Table table) {
        tables.put(name, table);
        everHad.put(table.index(), table);
    }

    /** Moves the lead of each shard to the next member. */
    synchronized void electOtherLeaders() {
        elections++;
    }

    /** Returns which of some members leads a shard. */
    synchronized <T> T leader(int shard, List<T> members) {
        return members.get((shard + elections) % members.size());
    }

    /** Makes backups of a table fail until its small file changes again. */
    synchronized void makeUnreadable(TableName table) {
        tables.computeIfPresent(
                table, (name, old) -> new Table(old.number(), old.index(), old.content(), old.others(), false));
    }

    /** Returns the files by path that the snapshot had from which a shard of a backup was written. */
    synchronized Map<String, String> snapshotOf(ManifestShard shard) {
        return everHad.get(Integer.parseInt(shard.name().orElseThrow().split(" ", -1)[1]))
                .files(shard.id());
    }

    synchronized void drop(TableName table) {
        if (tables.size() > 1) {
            tables.remove(table);
        }
    }

    /**
     * Checks that a table does not exist.
     *
     * @return the greatest {@linkplain #number number} of a table so far
     */
    synchronized int requireDropped(TableName table) throws RejectedRequestException {
        if (tables.containsKey(table)) {
            throw new RejectedRequestException(Reason.CONFLICT, "table: '" + table + "' exists");
        }
        return created;
    }

    /** Returns the number of the table that a backup has a copy of. Later tables have greater numbers. */
    static int number(ManifestTable copy) {
        return copy.shards().stream()
                .mapToInt(shard -> Integer.parseInt(shard.name().orElseThrow().split(" ")[0]))
                .max()
                .orElseThrow();
    }

    /** Returns whether a backup has all shards of a table. */
    static boolean isComplete(ManifestTable copy) {
        return copy.shards().stream()
                .allMatch(shard -> shard.name()
                        .orElseThrow()
                        .endsWith(" of " + copy.shards().size()));
    }

    Set<Integer> shards(TableName table) {
        return tables().contains(table) ? IntStream.range(0, shardCount).boxed().collect(Collectors.toSet()) : Set.of();
    }

    @Override
    public synchronized List<TableName> tables() {
        return List.copyOf(tables.keySet());
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) {
        return snapshot(table, shard -> true);
    }

    @Override
    public synchronized Map<TableName, TableSnapshot> snapshots(List<TableName> names) {
        Map<TableName, TableSnapshot> snapshots = new TreeMap<>();
        if (changes % 2 == 0) {
            return snapshots; // Like a host that takes each snapshot when the turn of its table comes.
        }
        names.forEach(name -> snapshot(name).ifPresent(snapshot -> snapshots.put(name, snapshot)));
        return snapshots;
    }

    /** Returns a snapshot of some shards of a table, if it exists. */
    synchronized Optional<TableSnapshot> snapshot(TableName name, IntPredicate isHere) {
        return Optional.ofNullable(tables.get(name))
                .map(table -> new Snapshot(IntStream.range(0, shardCount)
                        .filter(isHere)
                        .<ShardSnapshot>mapToObj(id -> new Shard(
                                new ShardDescription(id, RANGE, table.index(), 1)
                                        .withName(table.number() + " " + table.index() + " of " + shardCount)
                                        .withFingerprint(fingerprint(table.files(id))),
                                table))
                        .toList()));
    }

    /** Returns what {@link dev.outrigger.backup.TestTables} computes for the restored shard. */
    private static String fingerprint(Map<String, String> files) {
        return Integer.toHexString(files.hashCode());
    }

    private record Shard(ShardDescription description, Table table) implements ShardSnapshot {

        @Override
        public List<ShardFile> files() {
            return table.files(description.id()).entrySet().stream()
                    .map(file -> file(file.getKey(), file.getValue().getBytes(UTF_8)))
                    .toList();
        }

        private ShardFile file(String path, byte[] content) {
            return new ShardFile(path, content.length, () -> {
                if (!table.isReadable() && path.equals(FILE)) {
                    throw new TableException("file " + FILE + " cannot be read");
                }
                return new ByteArrayInputStream(content);
            });
        }
    }

    private record Snapshot(List<ShardSnapshot> shards) implements TableSnapshot {

        @Override
        public TableDescription description() {
            return DESCRIPTION;
        }

        @Override
        public void close() {}
    }
}
