package dev.outrigger.example.raft.backup;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.example.raft.engine.LocalShard;
import dev.outrigger.example.raft.engine.RaftEngine;
import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.example.raft.store.LogPosition;
import dev.outrigger.example.raft.tables.ClusterTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/**
 * Restores this node's replicas of a table. When every member has staged its data, the leader of each shard adds an entry to the log of the
 * shard. Each replica that applies the entry replaces its data. So all replicas replace it between the same two writes.
 *
 * <p>The tables of the cluster always exist, and a table cannot be restored under another name. Safe for use by many threads.
 */
public final class ClusterRestoreTarget implements RestoreTarget {

    private static final Duration INSTALL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final RaftEngine engine;
    private final Path data;

    /**
     * @param data a path on the file system of the replicas
     */
    public ClusterRestoreTarget(RaftEngine engine, Path data) {
        this.engine = requireNonNull(engine, "engine");
        this.data = requireNonNull(data, "data");
    }

    @Override
    public boolean exists(TableName table) {
        return find(table).isPresent();
    }

    /** Returns the free space. A restore needs space for the staged files only, since they are linked into the database. */
    @Override
    public long usableBytes() throws IOException {
        return Files.getFileStore(data).getUsableSpace();
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        if (!require(table).shards().contains(shard)) {
            throw new IOException("shard: " + shard + " (expected: one of table " + table + ")");
        }
        Path place = engine.shard(shard).staging(restore);
        if (Files.notExists(place)) {
            Files.createDirectory(
                    place, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        return place;
    }

    /**
     * Proposes to replace the data of the shards that this node leads, now or when it becomes their leader. Waits until all its replicas of
     * the table have been replaced. A repeated call proposes that for all shards, since their leaders may have given up.
     */
    @Override
    public void commit(StagedTable staged)
            throws TableExistsException, TimeoutException, InterruptedException, IOException {
        ClusterTable table = require(staged.table());
        if (wasInstalled(table, staged.restore())) {
            return; // a later restore may have replaced the data again
        }
        if (!staged.replaces()) {
            throw new TableExistsException(staged.table());
        }
        Path marker = commitMarker(staged.restore(), staged.table());
        boolean isRepeated = Files.exists(marker);
        Files.createDirectories(commitMarkers(staged.table()));
        Files.writeString(marker, staged.restore().value(), StandardOpenOption.CREATE, StandardOpenOption.SYNC);
        installShards(
                staged.restore(),
                staged.shards().stream().map(StagedShard::description).toList(),
                isRepeated);
    }

    /** Returns the file that shows that this node has begun a commit. It outlasts a crash, as a proposed entry may. */
    private Path commitMarker(RestoreId restore, TableName table) {
        return commitMarkers(table).resolve(restore.value());
    }

    private Path commitMarkers(TableName table) {
        return data.resolve("commits").resolve(table.encoded());
    }

    private void installShards(RestoreId restore, List<ShardDescription> shards, boolean isRepeated)
            throws TimeoutException, InterruptedException {
        long deadline = System.nanoTime() + INSTALL_TIMEOUT.toNanos();
        List<ShardDescription> left = new ArrayList<>(shards);
        while (true) {
            left.forEach(shard -> proposeInstall(restore, shard, isRepeated));
            left.removeIf(shard -> wasInstalled(engine.shard(shard.id()), restore));
            if (left.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException(
                        "The shards " + left.stream().map(ShardDescription::id).toList()
                                + " were not replaced in time on this node. Check that they have a leader, and that all members are running.");
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
    }

    private void proposeInstall(RestoreId restore, ShardDescription shard, boolean isRepeated) {
        LocalShard door = engine.shard(shard.id());
        if ((isRepeated || door.isLeader()) && !wasInstalled(door, restore)) {
            door.install(restore, new LogPosition(shard.term(), shard.appliedIndex()));
        }
    }

    /** Throws in the middle of a switch. An entry in a log cannot be taken back, so a cancellation must not end the restore then. */
    @Override
    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        List<LocalShard> shards =
                require(table).shards().stream().map(engine::shard).toList();
        long installed =
                shards.stream().filter(shard -> isInstalled(shard, restore)).count();
        if (installed < shards.size() && (installed > 0 || Files.exists(commitMarker(restore, table)))) {
            throw new IOException("Table " + table + " is being replaced. " + installed + " of its shards are so far.");
        }
        return installed == shards.size();
    }

    private static boolean isInstalled(LocalShard door, RestoreId restore) {
        return door.installedRestores().stream().limit(1).anyMatch(restore::equals);
    }

    private boolean wasInstalled(ClusterTable table, RestoreId restore) {
        return table.shards().stream().map(engine::shard).allMatch(door -> wasInstalled(door, restore));
    }

    private static boolean wasInstalled(LocalShard door, RestoreId restore) {
        return door.installedRestores().contains(restore);
    }

    @Override
    public Optional<Map<Integer, String>> rehearse(StagedTable staged) throws IOException {
        Map<Integer, String> fingerprints = new TreeMap<>();
        for (StagedShard shard : staged.shards()) {
            fingerprints.put(shard.description().id(), Long.toString(Directories.verifyDatabase(shard.directory())));
        }
        return Optional.of(fingerprints);
    }

    @Override
    public void drop(RestoreId restore, TableName table) throws IOException {
        Directories.delete(commitMarkers(table)); // Also those of the restores that this one has superseded.
        localShards(table).stream().filter(door -> wasInstalled(door, restore)).forEach(door -> door.discard(restore));
    }

    @Override
    public void abort(RestoreId restore, TableName table) {
        localShards(table).forEach(door -> door.discard(restore));
    }

    @Override
    public Set<Staging> staged() {
        Set<Staging> staged = new HashSet<>();
        for (ClusterTable table : ClusterTable.all(engine.keys())) {
            for (LocalShard door : localShards(table.name())) {
                door.stagedRestores().forEach(restore -> staged.add(new Staging(restore, table.name())));
            }
        }
        return staged;
    }

    /** Returns the shards of a table; none if the table does not exist. */
    private List<LocalShard> localShards(TableName table) {
        return find(table).map(ClusterTable::shards).orElse(List.of()).stream()
                .map(engine::shard)
                .toList();
    }

    private Optional<ClusterTable> find(TableName table) {
        return ClusterTable.find(engine.keys(), table);
    }

    private ClusterTable require(TableName table) {
        return find(table)
                .orElseThrow(
                        () -> new IllegalArgumentException("table: '" + table + "' (expected: one of this cluster)"));
    }
}
