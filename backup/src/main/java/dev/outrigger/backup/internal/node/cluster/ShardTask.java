package dev.outrigger.backup.internal.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ReplicaDigest;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobErrors;
import dev.outrigger.backup.internal.job.queue.JobHandler;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobSubject.Role;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the requested shards of a backup for its coordinator, which can be this member, or tests their restore. There is only one
 * attempt: the coordinator decides whether and where to try again, and removes the files of this attempt.
 */
public final class ShardTask implements JobHandler {

    public static final JobType<ShardBackupRequest> JOB = type("backup-shards", "backup");

    /** Test restores have a task type of their own, so that no backup waits for them. */
    public static final JobType<ShardBackupRequest> TEST_RESTORE_JOB = type("prove-shards", "test restore");

    private static final Log LOG = Log.of("outrigger.backup");

    private final JobServices services;
    private final ShardBackupHandler shardHandler;
    private final MemberTestRestore testRestore;
    private final ShardPlacement placement;
    private final SnapshotSpaceLimit space;

    ShardTask(
            JobServices services,
            ShardBackupHandler shardHandler,
            MemberTestRestore testRestore,
            ShardPlacement placement) {
        this.services = services;
        this.shardHandler = shardHandler;
        this.testRestore = testRestore;
        this.placement = placement;
        this.space = new SnapshotSpaceLimit(
                services.restore().target()::usableBytes, services.backup().ticker());
    }

    private static JobType<ShardBackupRequest> type(String name, String noun) {
        return new JobType<>(
                name,
                noun,
                JobType.Start.AT_ONCE,
                ShardBackupRequest.class,
                request -> new String(request.encode(), UTF_8),
                payload -> ShardBackupRequest.decode(payload.getBytes(UTF_8)),
                request -> new JobSubject(
                        Role.PART,
                        Optional.of(request.location()),
                        Optional.of(request.backup()),
                        Optional.of(request.table()),
                        false,
                        Optional.of(request.token())));
    }

    static JobType<ShardBackupRequest> typeOf(ShardBackupRequest request) {
        return request.testRestore() ? TEST_RESTORE_JOB : JOB;
    }

    @Override
    public TaskResult run(JobContext context) throws TaskFailure {
        ShardBackupRequest request = ShardBackupHandler.requestOf(context.task());
        services.replacement().backupOfOtherMember();
        // Stops the job when its coordinator does not renew the request.
        TaskJobControl control =
                new TaskJobControl(context, transfers(request), () -> shardHandler.isLeaseValid(request));
        control.retryDuring(services.outages());
        try (BackupRepository repository =
                RepositoryFactory.open(services.repositories(), request.location(), control)) {
            return result(
                    request.testRestore()
                            ? testRestore.run(new RestoreId(context.task().id().value()), request, repository, control)
                            : backUp(context, request, repository, control));
        } catch (JobStoppedException e) {
            throw stopped(e, control, request);
        } catch (TaskFailure e) {
            throw e;
        } catch (BackupConflictException | RejectedRequestException e) {
            throw TaskFailure.terminal(String.valueOf(e.getMessage()));
        } catch (StoreException | InterruptedIOException e) {
            requireRunning(control, request);
            // The coordinator reads the kind of the store's failure from the job, and adds its own first sentence.
            throw TaskFailure.terminal(
                    e instanceof StoreException store ? Sentences.join(store.reason()) : RepositoryFactory.describe(e),
                    e);
        } catch (Exception e) {
            throw TaskFailure.terminal(
                    JobErrors.describe(e, "The work on table " + request.table() + " has failed"), e);
        } finally {
            shardHandler.releaseLease(request);
        }
    }

    private ShardBackupResult backUp(
            JobContext context, ShardBackupRequest request, BackupRepository repository, TaskJobControl control)
            throws Exception {
        Optional<String> refusal = services.policies().restrictions().active().clearRefusal();
        if (refusal.isPresent()) {
            throw new BackupConflictException(refusal.get());
        }
        // Does not retry, because this call holds a lock that routes and health checks need.
        services.replacement()
                .beforeShards(repository.retrying(Retries.none(control)), request.table(), request.shards());
        AlreadyWrittenShards earlier = AlreadyWrittenShards.of(services.queue().tasks(JOB), request);
        AssignedShardBackup backup = new AssignedShardBackup(
                services.backup(), request, repository, control, earlier, shardHandler.lastLock());
        SnapshotSpaceLimit.Share share = space.newShare(() -> {});
        Retries.Condition limit = share.begin(context.task().id(), control);
        try (limit) {
            return backup.run(share)
                    .withEntries(shard -> withReplicas(request.table(), shard))
                    .withWarnings(warnings(share));
        } catch (Exception e) {
            save(context, request, backup.written());
            throw e;
        } finally {
            share.leave();
        }
    }

    /** Names what this member cannot remove. Called when the snapshot is closed, since it may be among that. */
    private List<String> warnings(SnapshotSpaceLimit.Share share) {
        return Stream.concat(share.closeWarning().stream(), services.leftoverWarning().stream())
                .map(warning -> "Member " + services.backup().nodeId() + ": " + warning)
                .toList();
    }

    /** Notes who has the shard, so that a member can later tell a lost shard from one that has moved. The backup is good without that. */
    private ManifestShard withReplicas(TableName table, ManifestShard shard) {
        try {
            return shard.withReplicas(
                    ReplicaDigest.of(HttpMemberClient.callHost(() -> placement.holders(table, shard.id()))));
        } catch (IOException e) {
            LOG.debug("The replicas of shard {} of table {} are unknown", shard.id(), table, e);
            return shard;
        }
    }

    /** Saves what was written for the next request of the same backup. */
    private static void save(JobContext context, ShardBackupRequest request, List<WrittenShard> written) {
        Set<Integer> missing = new TreeSet<>(request.shards());
        written.forEach(shard -> missing.remove(shard.entry().id()));
        try {
            context.save(AlreadyWrittenShards.encode(
                    new ShardBackupResult(TableDescription.NONE, written, List.copyOf(missing))));
        } catch (RuntimeException e) { // The queue has closed, or its store has failed.
            LOG.warn("Shards of {} that are at the location will be written again", request.table(), e);
        }
    }

    private TaskJobControl.Listener transfers(ShardBackupRequest request) {
        return request.testRestore()
                ? TaskJobControl.Listener.NONE
                : TaskJobControl.Listener.ofBackups(services.metrics());
    }

    /** Throws if the job was stopped. A job that is stopped while it waits for the store sees a store failure, which is not the real cause. */
    private void requireRunning(TaskJobControl control, ShardBackupRequest request) throws TaskFailure {
        try {
            control.throwIfStopped();
        } catch (JobStoppedException e) {
            throw stopped(e, control, request);
        }
    }

    /** Ends the task of a closing node as failed, so that the coordinator does not wait for its next start. */
    private TaskFailure stopped(JobStoppedException stop, TaskJobControl control, ShardBackupRequest request) {
        if (control.isCanceled()) {
            throw stop;
        }
        return TaskFailure.terminal(
                shardHandler.isLeaseValid(request)
                        ? "This member was shutting down. Repeat the request when it runs again."
                        : "This member has stopped its work, since it no longer heard from the coordinator."
                                + " Check that the coordinator is running and can reach this member.");
    }

    private static TaskResult result(ShardBackupResult result) throws TaskFailure {
        try {
            return TaskResult.of(result::writeTo);
        } catch (RuntimeException e) {
            throw TaskFailure.terminal(
                    "The metadata of the table and its shards is too large to be sent to the coordinator."
                            + " The host must return less of it in TableDescription and ShardDescription.");
        }
    }
}
