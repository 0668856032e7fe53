package dev.outrigger.backup.internal.cluster;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.create.TableWriter;
import dev.outrigger.backup.internal.jobs.BackupMetrics;
import dev.outrigger.backup.internal.jobs.JobResponse;
import dev.outrigger.backup.internal.jobs.RehearsalTask;
import dev.outrigger.backup.internal.jobs.RestoreGate;
import dev.outrigger.backup.internal.jobs.RestoreProtection;
import dev.outrigger.backup.internal.jobs.RestoreService;
import dev.outrigger.backup.internal.jobs.RestoreTask;
import dev.outrigger.backup.internal.jobs.StoreAccess;
import dev.outrigger.backup.internal.restore.RestorePlanner;
import dev.outrigger.backup.internal.restore.RestorePlans;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.internal.task.TaskQueueBuilder;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Route;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.task.TaskOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The parts of backup and restore that only a member of a cluster needs. */
public final class ClusterBackups {

    /** The number of restores that are followed at the same time, each by a waiting thread. More restores can run. */
    private static final int MAX_FOLLOWED_RESTORES = 4;

    /** The workers for the tasks of a member. One task at a time writes shards for coordinators, and one rehearses their restore. */
    public static final int WORKERS = 2 + MAX_FOLLOWED_RESTORES;

    /**
     * The cluster that the node belongs to.
     *
     * @param peerClient sends requests to the other members
     * @param pollInterval the time between two requests for the state of another member
     * @param clock for leases, deadlines and backoffs; nobody can set it
     */
    public record Membership(
            ShardPlacement placement,
            PeerAccess peers,
            PeerClient peerClient,
            Duration pollInterval,
            InstantSource clock) {}

    private final ShardPlacement placement;
    private final RestorePlans restorePlans;
    private final ShardBackupHandler shardHandler;
    private final HttpMemberClient members;
    private final ShardTask shardTask;
    private final ClusterRestores restores;
    private final ReconcilerThread reconcilerThread;
    private final FollowRestoreTask followRestoreTask;

    /** Set once, before the queue starts, because the queue and its tasks need each other. */
    private volatile Optional<TaskQueue> queue = Optional.empty();

    public ClusterBackups(
            Membership cluster,
            BackupContext context,
            RestoreContext restoreContext,
            StoreAccess storeAccess,
            RestoreProtection protection,
            RestoreGate restoreGate,
            BackupMetrics metrics) {
        this.placement = cluster.placement();
        this.restorePlans = new RestorePlans(restoreContext.plans());
        MemberRehearsal rehearsal = new MemberRehearsal(restoreContext, cluster.placement());
        this.restores = new ClusterRestores(
                restoreContext,
                cluster.placement(),
                storeAccess,
                protection,
                restoreGate,
                rehearsal,
                metrics,
                this::queue);
        this.reconcilerThread = new ReconcilerThread(
                cluster.pollInterval().multipliedBy(2),
                (staging, others) -> new Reconciler(
                        restoreContext, cluster.placement(), restores, staging, others, cluster.clock()));
        this.shardHandler = new ShardBackupHandler(
                storeAccess, cluster.clock(), cluster.peers().memberTimeout().dividedBy(2));
        this.members = new HttpMemberClient(
                cluster.placement(),
                cluster.peers(),
                cluster.peerClient(),
                this::queue,
                shardHandler,
                cluster.clock(),
                cluster.pollInterval());
        this.followRestoreTask =
                new FollowRestoreTask(restorePlans, cluster.placement(), protection, metrics, cluster.pollInterval());
        this.shardTask = new ShardTask(context, storeAccess, shardHandler, rehearsal, metrics, this::queue);
    }

    /** Returns a writer of tables that asks the members of the cluster for their shards. */
    public TableWriter tableWriter() {
        return ClusterTableBackup.writer(members);
    }

    /** Returns a rehearsal that asks the members of the cluster for their shards. */
    public RehearsalTask.Rehearsal rehearsal() {
        return new ClusterRehearsal(members, restorePlans);
    }

    /** Tells which shards this member leads. */
    public RestorePlanner.LocalShards ledShards() {
        return (table, shard) -> placement.leader(table, shard).equals(Optional.of(placement.self()));
    }

    /** Lists the tables of the cluster. */
    public List<TableName> tables() throws IOException {
        return members.tables();
    }

    /** Registers the tasks of a member. Its restore tasks only follow a restore. Several run at a time, so that none delays another. */
    public void registerTasks(TaskQueueBuilder tasks) {
        TaskOptions defaults = TaskOptions.defaults();
        tasks.type(ShardTask.TYPE, defaults, shardTask)
                .type(ShardTask.REHEARSAL_TYPE, defaults, shardTask)
                .type(
                        RestoreTask.TYPE,
                        defaults.withCleanupOnCancel().concurrency(MAX_FOLLOWED_RESTORES),
                        followRestoreTask);
    }

    public RestoreService.Coordinator restores() {
        return restores;
    }

    public void connect(TaskQueue newQueue) {
        queue = Optional.of(newQueue);
    }

    private TaskQueue queue() {
        return queue.orElseThrow();
    }

    public void start() {
        reconcilerThread.start();
    }

    public void close() {
        reconcilerThread.close();
    }

    public List<Route> routes(JobResponse jobResponse, SidecarContext sidecar) {
        members.adminPrefix(sidecar.adminPrefix());
        return ShardRoutes.of(shardHandler, queue(), jobResponse, sidecar);
    }
}
