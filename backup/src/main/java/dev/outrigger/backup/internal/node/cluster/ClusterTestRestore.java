package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.operation.create.MemberFailedException;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.internal.operation.restore.BackupTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Asks each member to run a test restore of those shards of a table that it leads. Used by one thread, once. */
final class ClusterTestRestore implements ShardAssignments.Work {

    private final MemberClient members;
    private final RestorePlans restores;
    private final RestoreId id;
    private final BackupTable source;
    private Recipients recipients = Recipients.NONE;
    private Optional<SeriesId> series = Optional.empty();
    private final Location location;
    private final JobControl control;
    private final String attempt = UUID.randomUUID().toString();

    /** Whether the hosts of all members can open shards beside the live ones. */
    private boolean opened = true;

    private int maxRuns;
    private long finishedBytes;
    private long reportedBytes;

    /** @param restores the plans of the cluster's real restores, which have priority over test restores */
    ClusterTestRestore(
            MemberClient members,
            RestorePlans restores,
            RestoreId id,
            BackupTable source,
            Location location,
            JobControl control) {
        this.members = members;
        this.restores = restores;
        this.id = id;
        this.source = source;
        this.location = location;
        this.control = control;
    }

    /** Runs the test restore, with the result and the exceptions of {@link TestRestoreTask.TestRestore#run}. */
    boolean run(ManifestTable table) throws IOException, RejectedRequestException {
        recipients = table.recipients();
        series = table.series();
        maxRuns = table.shards().stream()
                .flatMap(shard -> shard.pieces().stream())
                .mapToInt(pieces -> pieces.groups().size())
                .max()
                .orElse(0);
        try {
            new ShardAssignments(members, table.name(), table.shardIds()).run(this, control);
            return opened;
        } catch (MemberFailedException e) {
            throw new RejectedRequestException(Reason.UNUSABLE, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        }
    }

    @Override
    public ShardBackupRequest request(List<Integer> shards, boolean again) {
        return new ShardBackupRequest(
                UUID.randomUUID().toString(),
                source.backup(),
                location.toString(),
                id.value(),
                attempt,
                members.now(),
                source.name(),
                shards,
                "",
                recipients,
                series,
                true,
                SnapshotAttempts.next(source.backup()),
                false,
                0);
    }

    @Override
    public int maxRuns() {
        return maxRuns;
    }

    @Override
    public boolean accept(ShardBackupRequest request, ShardBackupResult result) throws IOException {
        if (!result.notLed().isEmpty() && !restores.list().plans().isEmpty()) {
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
        }
        for (ShardBackupResult.WrittenShard shard : result.shards()) {
            finishedBytes += shard.entry().rawBytes();
            control.shardDone();
        }
        opened &= result.opened();
        return true;
    }

    @Override
    public void progress(MemberClient.Running others) {
        long done = finishedBytes + others.doneBytes();
        if (done > reportedBytes) {
            control.transferred(done - reportedBytes);
            reportedBytes = done;
        }
    }
}
