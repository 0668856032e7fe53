package dev.outrigger.backup.internal.cluster;

import dev.outrigger.backup.internal.cluster.ShardAssignments.EndedAssignment;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.create.MemberFailedException;
import dev.outrigger.backup.internal.jobs.RehearsalTask;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.restore.BackupTable;
import dev.outrigger.backup.internal.restore.RestorePlans;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.Collectors;

/** Has each member of a cluster rehearse the restore of the shards that it leads. Safe for use by many threads. */
final class ClusterRehearsal implements RehearsalTask.Rehearsal {

    private final MemberClient members;
    private final RestorePlans restores;

    /** @param restores of the cluster, which rehearsals give way to */
    ClusterRehearsal(MemberClient members, RestorePlans restores) {
        this.members = members;
        this.restores = restores;
    }

    @Override
    public boolean run(
            RestoreId id, BackupTable source, ManifestTable table, BackupRepository repository, JobControl control)
            throws IOException, RejectedRequestException {
        ShardAssignments assignments = new ShardAssignments(
                members,
                table.name(),
                table.shards().stream().map(ManifestShard::id).collect(Collectors.toSet()));
        String attempt = UUID.randomUUID().toString();
        try {
            boolean opened = true;
            while (!assignments.isDone()) {
                control.throwIfStopped();
                for (EndedAssignment ended : assignments.poll()) {
                    opened &= end(ended, assignments, control);
                }
                assignments.assign((shards, again) -> new ShardBackupRequest(
                        UUID.randomUUID().toString(),
                        source.backup(),
                        repository.location().toString(),
                        id.value(),
                        attempt,
                        members.now(),
                        table.name(),
                        shards,
                        "",
                        true));
                if (!assignments.isDone()) {
                    members.pause();
                }
            }
            return opened;
        } catch (MemberFailedException e) {
            throw new RejectedRequestException(Reason.UNUSABLE, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        } finally {
            assignments.cancelAll();
        }
    }

    /** Returns false if the host of the member cannot open shards beside the live ones. */
    private boolean end(EndedAssignment ended, ShardAssignments assignments, JobControl control)
            throws IOException, MemberFailedException {
        if (ended.result().isEmpty()) {
            control.log("shards " + ended.request().shards() + ": " + ended.reason());
            assignments.fail(ended);
            return true;
        }
        ShardBackupResult result = ended.result().get();
        if (!result.notLed().isEmpty() && !restores.list().plans().isEmpty()) {
            throw new JobStoppedException(JobStoppedException.Reason.RESTORING);
        }
        assignments.complete(ended, result);
        for (ShardBackupResult.WrittenShard shard : result.shards()) {
            control.transferred(shard.entry().rawBytes());
            control.shardDone();
        }
        return result.opened();
    }
}
