package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tables of a writer, in memory. Each shard has one small file, and more in a history with increments. */
final class SimulatedTables {

    /** A marker in everything that encryption must hide: data, schemas, key ranges and the names of files. */
    static final String SECRET = "confidential";

    /** The name of the file. */
    static final String FILE = SECRET + ".db";

    private static final TableDescription DESCRIPTION =
            new TableDescription(SECRET, '"' + SECRET + '"', "null", "null");
    private static final Optional<ShardDescription.Range> RANGE = Optional.of(new ShardDescription.Range(SECRET, "z"));

    private final int shardCount;
    private final Listener listener;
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
    private record Table(TableName name, int number, int index, String content, TableFiles others, boolean isReadable) {

        ShardState shard(int id) {
            SortedMap<String, DiskFile> files = new TreeMap<>();
            files.put(FILE, new DiskFile(content, DiskFile.State.UNDECLARED, 0, 0));
            others.byPath().forEach((path, file) -> files.put(path, file.inShard(id)));
            return new ShardState(name, id, files);
        }
    }

    /** Learns which files of snapshots are opened. */
    @FunctionalInterface
    interface Listener {
        void opened(Boot boot, ShardState shard, String path);
    }

    /** @param shardCount the number of shards of each table */
    SimulatedTables(int shardCount, Listener listener) {
        this.shardCount = shardCount;
        this.listener = listener;
    }

    /** Changes the small file of a table, or creates the table. */
    synchronized void put(TableName table, String text) {
        Optional<Table> old = Optional.ofNullable(tables.get(table));
        int number = old.isPresent() ? old.get().number() : ++created;
        TableFiles others = old.map(Table::others).orElse(TableFiles.NONE);
        put(table, new Table(table, number, ++changes, SECRET + " " + text, others, true));
    }

    /** Changes the other files of a table that exists. */
    synchronized void change(TableName table, UnaryOperator<TableFiles> change) {
        Table old = tables.get(table);
        put(
                table,
                new Table(table, old.number(), ++changes, old.content(), change.apply(old.others()), old.isReadable()));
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
                table, (name, old) -> new Table(table, old.number(), old.index(), old.content(), old.others(), false));
    }

    /** Returns the snapshot from which a shard of a backup was written. */
    synchronized ShardState snapshotOf(ManifestShard shard) {
        return everHad.get(Integer.parseInt(shard.name().orElseThrow().split(" ", -1)[1]))
                .shard(shard.id());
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

    synchronized List<TableName> tables() {
        return List.copyOf(tables.keySet());
    }

    /** Returns all shards of the tables, as one boot of a node sees them. */
    BackupSource source(Boot boot) {
        return new BackupSource() {
            @Override
            public List<TableName> tables() {
                return SimulatedTables.this.tables();
            }

            @Override
            public Optional<TableSnapshot> snapshot(TableName table) {
                return SimulatedTables.this.snapshot(boot, table, shard -> true);
            }

            @Override
            public Map<TableName, TableSnapshot> snapshots(List<TableName> names) {
                return SimulatedTables.this.snapshots(boot, names);
            }
        };
    }

    private synchronized Map<TableName, TableSnapshot> snapshots(Boot boot, List<TableName> names) {
        Map<TableName, TableSnapshot> snapshots = new TreeMap<>();
        if (changes % 2 == 0) {
            return snapshots; // Like a host that takes each snapshot when the turn of its table comes.
        }
        names.forEach(name -> snapshot(boot, name, shard -> true).ifPresent(snapshot -> snapshots.put(name, snapshot)));
        return snapshots;
    }

    /** Returns a snapshot of some shards of a table, if it exists. */
    synchronized Optional<TableSnapshot> snapshot(Boot boot, TableName name, IntPredicate isHere) {
        return Optional.ofNullable(tables.get(name))
                .map(table -> new Snapshot(IntStream.range(0, shardCount)
                        .filter(isHere)
                        .mapToObj(table::shard)
                        .<ShardSnapshot>map(shard -> new Shard(describe(table, shard), files(boot, table, shard)))
                        .toList()));
    }

    private ShardDescription describe(Table table, ShardState shard) {
        return new ShardDescription(shard.id(), RANGE, table.index(), 1)
                .withName(table.number() + " " + table.index() + " of " + shardCount)
                .withFingerprint(fingerprint(shard));
    }

    private List<ShardFile> files(Boot boot, Table table, ShardState shard) {
        List<ShardFile> files = new ArrayList<>();
        shard.files()
                .forEach((path, file) -> files.add(file.entry(
                        path,
                        () -> {
                            if (!table.isReadable() && path.equals(FILE)) {
                                throw new TableException("file " + FILE + " cannot be read");
                            }
                            listener.opened(boot, shard, path);
                            return new ByteArrayInputStream(file.content().getBytes(UTF_8));
                        },
                        boot.declaresImmutable)));
        return files;
    }

    /** Returns what {@link dev.outrigger.backup.TestTables} computes for the restored shard. */
    private static String fingerprint(ShardState shard) {
        return Integer.toHexString(shard.contents().hashCode());
    }

    private record Shard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}

    private record Snapshot(List<ShardSnapshot> shards) implements TableSnapshot {

        @Override
        public TableDescription description() {
            return DESCRIPTION;
        }

        @Override
        public void close() {}
    }
}
