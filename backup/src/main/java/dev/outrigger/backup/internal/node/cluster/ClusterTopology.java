package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreService;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.ScheduleTable;
import dev.outrigger.backup.internal.job.schedule.SharedSchedule;
import dev.outrigger.backup.internal.node.Topology;
import dev.outrigger.backup.internal.node.cluster.restore.ClusterRestores;
import dev.outrigger.backup.internal.node.cluster.restore.DeadBackupClaimExpiry;
import dev.outrigger.backup.internal.node.cluster.restore.FollowRestoreTask;
import dev.outrigger.backup.internal.node.cluster.restore.Reconciler;
import dev.outrigger.backup.internal.node.cluster.restore.ReconcilerThread;
import dev.outrigger.backup.internal.node.http.JobResponse;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.operation.replacement.NewClusterQuery;
import dev.outrigger.backup.internal.operation.replacement.NewMemberQuery;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.task.TaskOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** A member of a cluster: creates and connects the parts of backup and restore that only a member needs. */
public final class ClusterTopology implements Topology {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The number of restores that are followed at the same time, each by a waiting thread. More restores can run. */
    private static final int MAX_FOLLOWED_RESTORES = 4;

    /** The members exchange their latest backups once in so many poll intervals: every 5 s. */
    private static final int POLLS_PER_SHARING = 10;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final JobServices services;
    private final ShardPlacement placement;
    private final Duration pollInterval;
    private final InstantSource clock;
    private final boolean hasRecipients;
    private final MemberTestRestore testRestore;
    private final ClusterRestores restores;
    private final ShardBackupHandler shardHandler;
    private final HttpMemberClient members;
    private final ReplacementQuery replacementQuery;
    private final ReconcilerThread reconcilerThread;
    private final SharedSchedule schedule;
    private final RepeatingThread latestSharing;

    private ClusterTopology(ClusterContext cluster, JobServices services, ScheduleTable schedules) {
        this.services = services;
        this.placement = cluster.placement();
        this.pollInterval = cluster.pollInterval();
        this.clock = cluster.clock();
        this.hasRecipients = cluster.hasRecipients();
        this.testRestore = new MemberTestRestore(services.restore(), placement);
        this.shardHandler = new ShardBackupHandler(
                services, cluster.clock(), cluster.peers().memberTimeout().dividedBy(2));
        this.members = new HttpMemberClient(cluster, services.queue(), shardHandler);
        this.replacementQuery = new ReplacementQuery(cluster);
        this.restores = new ClusterRestores(
                services,
                placement,
                members::answers,
                testRestore::isRunning,
                new DeadBackupClaimExpiry(services, placement, cluster.peers().memberTimeout(), clock));
        this.reconcilerThread = new ReconcilerThread(
                pollInterval.multipliedBy(2),
                (staging, others) ->
                        new Reconciler(services.restore(), placement, restores, staging, others, cluster.clock()));
        this.schedule = schedules.shareIn(services.restore().plans(), placement.self());
        Duration interval = pollInterval.multipliedBy(POLLS_PER_SHARING);
        this.latestSharing = new RepeatingThread("outrigger-backup-latest", LOG, interval, () -> {
            schedule.exchange();
            services.missing().share();
            return interval.toNanos();
        });
    }

    /** Creates the topology of a member. */
    public record Factory(ClusterContext cluster) implements Topology.Factory {

        /** One task at a time writes shards for coordinators, and one tests their restore. */
        @Override
        public int workers() {
            return 2 + MAX_FOLLOWED_RESTORES;
        }

        @Override
        public Optional<NodeAddress> address() {
            return Optional.of(cluster.placement().self());
        }

        @Override
        public Topology create(JobServices services, ScheduleTable schedules) {
            return new ClusterTopology(cluster, services, schedules);
        }
    }

    @Override
    public TableWriter tableWriter() {
        return ClusterTableBackup.writer(members);
    }

    /** Counts nothing, because each member counts what it transfers in its own metrics. */
    @Override
    public TaskJobControl.Listener backupTransfers() {
        return TaskJobControl.Listener.NONE;
    }

    @Override
    public TestRestoreTask.TestRestore testRestore() {
        return (id, source, table, repository, control) -> new ClusterTestRestore(
                        members, services.plans(), id, source, repository.location(), control)
                .run(table);
    }

    @Override
    public RestorePlanner.LocalShards testedShards() {
        return (table, shard) -> placement.leader(table, shard).equals(Optional.of(placement.self()));
    }

    @Override
    public RestoreService.Coordinator restores() {
        return restores;
    }

    @Override
    public BackupScheduler.Claims runClaims() {
        return schedule;
    }

    @Override
    public NewClusterQuery otherMembers() {
        return replacementQuery::states;
    }

    @Override
    public NewMemberQuery newMembers() {
        return replacementQuery;
    }

    @Override
    public Optional<Location> writesTo(Job job) {
        return ShardTask.JOB
                .findInput(job)
                .map(request -> Location.parse(request.location()))
                .or(() -> Topology.super.writesTo(job));
    }

    /** Restore tasks only follow a restore. Several run at a time, so that none delays another. */
    @Override
    public void open(TaskOptions options) {
        ShardTask shardTask = new ShardTask(services, shardHandler, testRestore, placement);
        services.queue().addType(ShardTask.JOB, options, shardTask);
        services.queue().addType(ShardTask.TEST_RESTORE_JOB, options, shardTask);
        services.queue()
                .addType(
                        RestoreTask.JOB,
                        options.withCleanupOnCancel().concurrency(MAX_FOLLOWED_RESTORES),
                        task -> new FollowRestoreTask(services, task, restores, placement, pollInterval, clock).run());
        services.restoreGate().closeUntilKnown();
    }

    @Override
    public List<Route> routes(JobResponse jobResponse, SidecarContext sidecar) {
        members.adminPrefix(sidecar.adminPrefix());
        replacementQuery.adminPrefix(sidecar.adminPrefix());
        return List.of(
                ShardBackupRoutes.of(
                        () -> EncryptionQuery.answer(wantsEncryption(), services.queue()),
                        shardHandler,
                        jobResponse,
                        sidecar),
                ShardBackupRoutes.prepareCut(services.backup().source(), sidecar));
    }

    @Override
    public List<Route> served(List<Route> routes) {
        return routes.stream().map(MemberProtocol::serve).toList();
    }

    /** Also true if only the sidecar was given recipients, so that the other members write no unencrypted backup in that case either. */
    private boolean wantsEncryption() {
        return hasRecipients
                || services.policies().restrictions().active().clearRefusal().isPresent();
    }

    @Override
    public void start() {
        reconcilerThread.start();
        latestSharing.start();
    }

    @Override
    public void close() {
        reconcilerThread.close();
        latestSharing.stop(CLOSE_TIMEOUT);
        shardHandler.lastLock().bases().close();
    }
}
