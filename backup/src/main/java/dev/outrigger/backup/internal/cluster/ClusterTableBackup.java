package dev.outrigger.backup.internal.cluster;

import dev.outrigger.backup.internal.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.create.AttemptContext;
import dev.outrigger.backup.internal.create.MemberFailedException;
import dev.outrigger.backup.internal.create.TableBackup;
import dev.outrigger.backup.internal.create.TableWriter;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.TableMetadata;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes one table with the help of the members that lead its shards.
 *
 * <pre>
 *   names locked ──► each shard: unassigned ──► assigned to its leader ──► written and checked ──► (all shards) metadata
 *                                    ▲                      │ not the leader, failed, or dead:
 *                                    └──────────────────────┘ next time under other names
 * </pre>
 *
 * <p>A member that was declared dead and continues later cannot do harm, because nobody else writes under its names. What it wrote in vain is
 * removed after the commit. Used by one thread, once.
 */
public final class ClusterTableBackup {

    private final MemberClient members;
    private final AttemptContext attempt;
    private final TableBackup backup;

    /** What was reported as transferred. */
    private long reportedBytes;

    /** The size of the table, as far as it was announced. */
    private long announcedBytes;

    private ClusterTableBackup(MemberClient members, TableName table, AttemptContext attempt) {
        this.backup = new TableBackup(table, attempt);
        this.members = members;
        this.attempt = attempt;
    }

    /**
     * Returns a writer of tables that requests shards from these members. It discards no file of a failed table: members use their files
     * again in the next attempt, even if this one is only paused.
     */
    public static TableWriter writer(MemberClient members) {
        return new TableWriter() {

            @Override
            public List<TableName> tables(BackupContext context) throws IOException {
                return members.tables();
            }

            /** Members write under the same lock, and refuse the requests of earlier attempts. */
            @Override
            public String newAttemptId(BackupContext context) {
                return context.newToken();
            }

            @Override
            public ManifestTable write(TableName table, AttemptContext attempt) throws Exception {
                return new ClusterTableBackup(members, table, attempt).write(table);
            }
        };
    }

    /**
     * Writes the table.
     *
     * @throws MemberFailedException if a member does not write its shards, or a shard has no leader for too long
     * @throws dev.outrigger.backup.store.StoreException if the store fails
     */
    private ManifestTable write(TableName table) throws Exception {
        Set<Integer> shards = shards(table);
        if (shards.isEmpty()) {
            return ManifestTable.failed(table, "there is no such table");
        }
        BackupNames names = backup.lockNames(shards.stream().sorted().toList());
        attempt.control().phase("table " + table, 0, shards.size());
        CollectedShards collected = new CollectedShards();
        ShardAssignments assignments = new ShardAssignments(members, table, shards);
        try {
            while (!assignments.isDone()) {
                attempt.control().throwIfStopped();
                for (ShardAssignments.EndedAssignment ended : assignments.poll()) {
                    handleEnded(ended, collected, assignments);
                }
                assignments.assign((batch, again) -> request(table, batch, again ? backup.lockNames(batch) : names));
                report(table, shards.size(), collected.bytes(), assignments.progress());
                if (!assignments.isDone()) {
                    members.pause();
                }
            }
        } finally {
            assignments.cancelAll();
        }
        return finish(table, shards, collected);
    }

    /** Reports the progress of all members as that of this job: the size of the finished shards, and the progress of the others. */
    private void report(TableName table, int shards, long finishedBytes, MemberClient.Running others) {
        long done = finishedBytes + others.doneBytes();
        long size = Math.max(done, finishedBytes + others.totalBytes().orElse(0));
        if (size > announcedBytes) {
            attempt.control().extend(size - announcedBytes);
            announcedBytes = size;
        }
        if (others.totalBytes().isPresent()) {
            attempt.size().add(table, size, shards);
        }
        if (done > reportedBytes) {
            attempt.control().transferred(done - reportedBytes);
            reportedBytes = done;
        }
    }

    /** The shards that members have written so far. */
    private static final class CollectedShards {

        private final Map<Integer, WrittenShard> shards = new TreeMap<>();
        private TableDescription description = TableDescription.NONE;

        private void add(ShardBackupResult result) {
            for (WrittenShard shard : result.shards()) {
                if (shards.putIfAbsent(shard.entry().id(), shard) != null) {
                    throw new IllegalStateException(
                            "shard " + shard.entry().describe() + " was written twice (expected: once)");
                }
                description = result.table();
            }
        }

        private long bytes() {
            return shards.values().stream()
                    .mapToLong(shard -> shard.entry().rawBytes())
                    .sum();
        }

        /** Returns when the first snapshot was begun, if all members tell: the backup has everything that was written before. */
        private Optional<Instant> firstSnapshot() {
            List<Instant> times = shards.values().stream()
                    .flatMap(shard -> shard.snapshotAt().stream())
                    .toList();
            return times.size() == shards.size() ? times.stream().min(Comparator.naturalOrder()) : Optional.empty();
        }
    }

    private void handleEnded(
            ShardAssignments.EndedAssignment ended, CollectedShards collected, ShardAssignments assignments)
            throws IOException, MemberFailedException {
        if (ended.result().isEmpty()) {
            attempt.control()
                    .log(ended.request().table() + ", shards " + ended.request().shards() + ": " + ended.reason());
            assignments.fail(ended);
            return;
        }
        ShardBackupResult result = ended.result().get();
        List<StoredObject> written =
                result.shards().stream().map(WrittenShard::stored).toList();
        List<Optional<StoredObject>> found =
                backup.find(written.stream().map(StoredObject::name).toList());
        for (int i = 0; i < written.size(); i++) {
            if (!found.get(i).equals(Optional.of(written.get(i)))) {
                attempt.control()
                        .log(ended.request().table() + ", shard "
                                + result.shards().get(i).entry().describe() + " is not what was written");
                assignments.fail(ended);
                return;
            }
        }
        collected.add(result);
        for (WrittenShard shard : result.shards()) {
            attempt.writtenObjects().add(shard.stored());
            attempt.control().shardDone();
        }
        assignments.complete(ended, result);
    }

    private ShardBackupRequest request(TableName table, List<Integer> shards, BackupNames names) {
        return new ShardBackupRequest(
                UUID.randomUUID().toString(),
                attempt.request().id(),
                attempt.request().location().toString(),
                attempt.request().token(),
                attempt.id(),
                attempt.request().requestedAt(),
                table,
                shards,
                names.suffix(),
                false);
    }

    /** Returns the ids of the table's shards. If they are not known now, the attempt ends as if the store had failed. */
    private Set<Integer> shards(TableName table) throws IOException {
        try {
            return members.shards(table);
        } catch (IOException e) {
            throw StoreException.of(e);
        }
    }

    private ManifestTable finish(TableName table, Set<Integer> shards, CollectedShards collected) throws Exception {
        if (!collected.shards.keySet().equals(shards)) {
            throw new IllegalStateException("shards: " + collected.shards.keySet() + " (expected: " + shards + ")");
        }
        if (!shards(table).equals(shards)) {
            throw new MemberFailedException("the table's shards are others than when the backup began");
        }
        List<ShardDescription> descriptions = collected.shards.values().stream()
                .map(WrittenShard::description)
                .toList();
        List<ManifestShard> entries =
                collected.shards.values().stream().map(WrittenShard::entry).toList();
        byte[] metadata = new TableMetadata(table, collected.description, descriptions).encode();
        return backup.finish(metadata, entries, collected.firstSnapshot());
    }
}
