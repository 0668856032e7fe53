package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.create.AttemptContext;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.backup.internal.operation.create.MemberFailedException;
import dev.outrigger.backup.internal.operation.create.RunningTables;
import dev.outrigger.backup.internal.operation.create.ShardBackup;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.internal.operation.create.TableBackup;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.SnapshotAttempt;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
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
 * removed after the commit. If the source needs one cut, no shard is assigned again: the whole table begins anew, with another instance.
 * Used by one thread, once.
 */
public final class ClusterTableBackup implements ShardAssignments.Work {

    static final int MAX_CUTS = 3;

    /** About ten seconds, in which the engine can notice that a member has died or returned. */
    private static final int PAUSES_BETWEEN_CUTS = 20;

    /** The result of a request has the embedded lists, and must fit into the record of a job. */
    private static final int MAX_EMBEDDED_BYTES_PER_REQUEST = 48 << 10;

    private static final Log LOG = Log.of("outrigger.backup");

    private final MemberClient members;
    private final TableName table;
    private final Set<Integer> shards;
    private final AttemptContext attempt;
    private final TableBackup backup;

    /** For the first request of each shard. */
    private final SnapshotAttempt snapshot;

    /** The shard whose request has the time of the backup, if this table needs it. */
    private final int firstShard;

    /** Each shard has an equal share of what the earlier tables have left, so the members need not know of each other. */
    private final long embeddedBytesPerShard;

    /** The shards that members have written so far. */
    private final Map<Integer, WrittenShard> written = new TreeMap<>();

    private TableDescription description = TableDescription.NONE;

    /** The names for the first request of each shard. */
    private BackupNames names;

    /** When the cut was begun, if there is one. The members open their parts only later. */
    private Optional<Instant> cutAt = Optional.empty();

    /** The member that the phase of the job names. */
    private Optional<NodeAddress> awaited = Optional.empty();

    /** What was reported as transferred. */
    private long reportedBytes;

    /** The size of the table, as far as it was announced. */
    private long announcedBytes;

    private ClusterTableBackup(MemberClient members, TableName table, Set<Integer> shards, AttemptContext attempt) {
        this.members = members;
        this.table = table;
        this.shards = shards;
        this.attempt = attempt;
        this.backup = new TableBackup(table, attempt);
        this.firstShard = Collections.min(shards);
        this.embeddedBytesPerShard = attempt.budget().left() / shards.size();
        this.snapshot = SnapshotAttempts.next(attempt.request().id());
        this.names = new BackupNames(attempt.request().id());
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

            @Override
            public List<MemberEncryption> askMembers(BackupRequest request)
                    throws IOException, BackupConflictException {
                try {
                    return members.encryption(request);
                } catch (IOException e) {
                    throw StoreException.of("the placement of shards", e);
                }
            }

            // Members write under the same lock, and refuse the requests of earlier attempts.
            @Override
            public String newAttemptId(BackupContext context) {
                return context.newToken();
            }

            @Override
            public List<Integer> expectedShards(TableName table, AttemptContext attempt) throws IOException {
                return shards(members, table).stream().sorted().toList();
            }

            @Override
            public Optional<ManifestTable> write(TableName table, AttemptContext attempt, RunningTables running)
                    throws Exception {
                return Optional.of(writeTable(members, table, attempt));
            }
        };
    }

    /** Returns the ids of a table's shards. If they are not known now, the attempt ends as if the store had failed. */
    private static Set<Integer> shards(MemberClient members, TableName table) throws IOException {
        try {
            return members.shards(table);
        } catch (IOException e) {
            throw StoreException.of("the placement of shards", e);
        }
    }

    private static ManifestTable writeTable(MemberClient members, TableName table, AttemptContext attempt)
            throws IOException, InterruptedException, MemberFailedException {
        // The shards that the job's progress counts as still to do.
        int announced = 0;
        for (int cut = 1; ; cut++) {
            Set<Integer> shards = shards(members, table);
            if (shards.isEmpty()) {
                return ManifestTable.failed(
                        table,
                        "The cluster has no shards of this table. Check its name, and whether it has been dropped.");
            }
            ClusterTableBackup writer = new ClusterTableBackup(members, table, shards, attempt);
            Optional<String> setback = writer.writeShards(Math.max(0, shards.size() - announced));
            if (setback.isEmpty()) {
                return writer.finish();
            }
            announced = shards.size() - writer.written.size();
            if (cut == MAX_CUTS) {
                throw new MemberFailedException(Sentences.join(
                        "None of " + MAX_CUTS + " snapshots of the cluster could be backed up whole", setback.get()));
            }
            String notice = Sentences.join("Table " + table + " needs a new snapshot of the cluster", setback.get());
            LOG.warn("Backup {}: {}", attempt.request().id(), notice);
            attempt.control().log(notice);
            for (int i = 0; i < PAUSES_BETWEEN_CUTS; i++) {
                attempt.control().throwIfStopped();
                members.pause();
            }
            writer.awaitMembers();
        }
    }

    /** Waits until the leaders of all shards answer. An engine may take a cut without a member, and such a cut is of no use. */
    private void awaitMembers() throws InterruptedException, MemberFailedException {
        Instant deadline = members.now().plus(members.memberTimeout());
        Set<NodeAddress> prepared = new HashSet<>();
        while (true) {
            attempt.control().throwIfStopped();
            List<NodeAddress> leaders = shards.stream()
                    .flatMap(shard -> members.leader(table, shard).stream())
                    .distinct()
                    .filter(leader -> !prepared.contains(leader))
                    .toList();
            leaders.stream().filter(members::prepareCut).forEach(prepared::add);
            awaits(leaders.stream().filter(leader -> !prepared.contains(leader)).min(Comparator.naturalOrder()));
            if (awaited.isEmpty()) {
                return;
            }
            if (!members.now().isBefore(deadline)) {
                throw new MemberFailedException(ShardAssignments.describe(awaited.get(), ShardAssignments.SILENT));
            }
            members.pause();
        }
    }

    @Override
    public void awaits(Optional<NodeAddress> member) {
        if (!member.equals(awaited)) {
            awaited = member;
            String reason = member.map(silent -> ": no answer from member " + silent.value())
                    .orElse("");
            attempt.control().continuePhase("table " + table + reason, 0, 0);
        }
    }

    /** Returns why the table needs another cut; empty if all shards are written. */
    private Optional<String> writeShards(int unannounced)
            throws IOException, InterruptedException, MemberFailedException {
        names = backup.lockNames(shards.stream().sorted().toList());
        attempt.control().phase("table " + table, 0, unannounced);
        BackupSource source = attempt.context().source();
        if (!source.needsOneCut()) {
            new ShardAssignments(members, table, shards).run(this, attempt.control());
            return Optional.empty();
        }
        Optional<String> failure = takeCut(source);
        return failure.isPresent()
                ? failure
                : new ShardAssignments(members, table, shards).runOnce(this, attempt.control());
    }

    /** Returns why the host has failed; empty if it has not. */
    private Optional<String> takeCut(BackupSource source) throws IOException {
        cutAt = Optional.of(attempt.context().clock().instant().truncatedTo(ChronoUnit.MILLIS));
        try {
            return HostPauseRecorder.callHost(source, () -> {
                source.takeCut(table, snapshot);
                return Optional.empty();
            });
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn(
                    "Backup {}: the snapshot {} of table {} has failed",
                    attempt.request().id(),
                    snapshot.name(),
                    table,
                    e);
            return Optional.of(TableException.explain("The application cannot take a snapshot of its cluster", e));
        }
    }

    private ManifestTable finish() throws IOException, MemberFailedException {
        if (!written.keySet().equals(shards)) {
            throw new IllegalStateException(
                    "The members have written the shards " + written.keySet() + " instead of " + shards + ".");
        }
        if (!shards(members, table).equals(shards)) {
            throw new MemberFailedException("The shards of the table have changed during the backup, as by a split."
                    + " Back it up again when the change has ended.");
        }
        TableMetadata metadata = new TableMetadata(
                table,
                description,
                written.values().stream().map(WrittenShard::description).toList());
        return backup.finish(
                metadata.encode(),
                written.values().stream().map(WrittenShard::entry).toList(),
                cutAt.or(this::firstSnapshot));
    }

    /** Returns when the first snapshot began; empty unless all members report it. The backup contains everything written before that time. */
    private Optional<Instant> firstSnapshot() {
        List<Instant> times = written.values().stream()
                .flatMap(shard -> shard.snapshotAt().stream())
                .toList();
        return times.size() == written.size() ? times.stream().min(Comparator.naturalOrder()) : Optional.empty();
    }

    @Override
    public ShardBackupRequest request(List<Integer> batch, boolean again) throws IOException {
        BackupRequest request = attempt.request();
        String suffix = (again ? backup.lockNames(batch) : names).suffix();
        return new ShardBackupRequest(
                UUID.randomUUID().toString(),
                request.id(),
                request.location().toString(),
                request.token(),
                attempt.id(),
                attempt.series().isEmpty() || batch.contains(firstShard)
                        ? attempt.timeOfNextTable()
                        : ShardBackup.UNDATED,
                table,
                batch,
                suffix,
                attempt.repository().files().recipients(),
                attempt.series(),
                false,
                again ? SnapshotAttempts.next(request.id()) : snapshot,
                cutAt.isPresent(),
                Math.min(MAX_EMBEDDED_BYTES_PER_REQUEST, embeddedBytesPerShard * batch.size()));
    }

    /** Each backup of a series can add one piece group to a shard. */
    @Override
    public int maxRuns() {
        BackupRequest request = attempt.request();
        return request.rule()
                .map(rule -> attempt.context().pieces().seriesLength().applyAsInt(request.location(), rule))
                .orElse(0);
    }

    /** Accepts shards only if the location has what the member has written. The pieces of all lists are checked before the commit. */
    @Override
    public boolean accept(ShardBackupRequest request, ShardBackupResult result)
            throws IOException, MemberFailedException {
        result.warnings().forEach(attempt::warnOfMember);
        result.statistics().forEach(attempt.snapshots()::count);
        result.explanations().forEach(attempt.control()::log);
        List<WrittenShard> stored = result.shards().stream()
                .filter(shard -> !shard.entry().file().isEmbedded())
                .toList();
        List<Optional<StoredObject>> found =
                backup.find(stored.stream().map(shard -> shard.stored().name()).toList());
        for (int i = 0; i < found.size(); i++) {
            WrittenShard shard = stored.get(i);
            if (!found.get(i).equals(Optional.of(shard.stored()))) {
                attempt.control().log(table + ", shard " + shard.entry().describe() + " is not what was written");
                return false;
            }
        }
        for (WrittenShard shard : result.shards()) {
            if (written.putIfAbsent(shard.entry().id(), shard) != null) {
                throw new IllegalStateException("shard " + shard.entry().describe() + " was written twice");
            }
            description = result.table();
            attempt.budget().take(shard.entry().file());
            attempt.control().shardDone();
        }
        stored.forEach(shard -> attempt.writtenObjects().add(shard.stored()));
        return true;
    }

    /** Reports the progress of all members as that of this job: the size of the finished shards, and the progress of the others. */
    @Override
    public void progress(MemberClient.Running others) {
        long finishedBytes = written.values().stream()
                .mapToLong(shard -> shard.entry().rawBytes())
                .sum();
        long done = finishedBytes + others.doneBytes();
        long size = Math.max(done, finishedBytes + others.totalBytes().orElse(0));
        if (size > announcedBytes) {
            attempt.control().extend(size - announcedBytes);
            announcedBytes = size;
        }
        if (others.totalBytes().isPresent()) {
            attempt.size().add(table, size, shards.size());
        }
        if (done > reportedBytes) {
            attempt.control().transferred(done - reportedBytes);
            reportedBytes = done;
        }
    }
}
