package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreService;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Submits restores that all members of a cluster run, and manages their jobs on this member. Safe for use by many threads. */
public final class ClusterRestores implements RestoreService.Coordinator, Reconciler.Node {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestorePlanPublisher planner;
    private final ShardPlacement placement;
    private final Predicate<NodeAddress> answers;

    /** Restores whose plan is not stored or whose job is not recorded yet. */
    private final Set<RestoreId> submitting = ConcurrentHashMap.newKeySet();

    private final JobServices services;
    private final Predicate<RestoreId> isTestRestore;
    private final DeadBackupClaimExpiry leases;

    /** The restores that have waited for a backup at the last call of {@link #admit}. */
    private final Set<RestoreId> heldBack = ConcurrentHashMap.newKeySet();

    /** As of the last listing of the plans. */
    private volatile Optional<String> membersBehind = Optional.empty();

    /**
     * Creates the restores of a member.
     *
     * @param answers asks the sidecar of a member, and tells whether it has answered
     * @param isTestRestore tells whether a test restore with this id runs on this member now
     */
    public ClusterRestores(
            JobServices services,
            ShardPlacement placement,
            Predicate<NodeAddress> answers,
            Predicate<RestoreId> isTestRestore,
            DeadBackupClaimExpiry leases) {
        this.leases = leases;
        this.services = services;
        this.planner = new RestorePlanPublisher(services.restore(), placement);
        this.placement = placement;
        this.answers = answers;
        this.isTestRestore = isTestRestore;
    }

    @Override
    public boolean isHere(TableName table, int shard) throws Exception {
        return placement.replicas(table, shard).contains(placement.self());
    }

    @Override
    public Optional<String> whyWait(RestorePlan plan) throws IOException {
        AwaitedMembers obstacles = obstacles(plan);
        return obstacles.isEmpty() ? Optional.empty() : Optional.of(obstacles.describe("The restore would wait for"));
    }

    @Override
    public Optional<String> membersBehind() {
        return membersBehind;
    }

    /** Finds what a restore waits for. Blocks until the members that have work left have answered, or have timed out. */
    AwaitedMembers obstacles(RestorePlan plan) throws IOException {
        return AwaitedMembers.find(plan, placement, answers);
    }

    @Override
    public Job submit(RestorePlan plan) throws IOException, RejectedRequestException {
        submitting.add(plan.restore());
        try {
            return planner.publish(plan, () -> enqueue(plan.restore()));
        } finally {
            submitting.remove(plan.restore());
        }
    }

    private Job enqueue(RestoreId restore) {
        return RestoreTask.enqueue(services.queue(), restore);
    }

    @Override
    public BackupRepository open(String location) throws IOException, RejectedRequestException {
        return services.repositories().open(location);
    }

    @Override
    public Retries retries(JobControl work) {
        return services.outages().retries(work);
    }

    @Override
    public long nanoTime() {
        return services.nanoTime().getAsLong();
    }

    @Override
    public void transferred(long bytes) {
        services.metrics().restore().transferred(bytes);
    }

    @Override
    public void progress(long doneBytes, long totalBytes) {
        services.restoreGate().progress(doneBytes, totalBytes);
    }

    @Override
    public List<TableName> localTables() throws Exception {
        return services.backup().source().tables();
    }

    @Override
    public void setMissingTables(Map<RestoreId, MissingTables> tables) {
        services.restoreGate().replaceAll(tables, membersBehind.isPresent());
    }

    @Override
    public void maintainClaims(RestorePlans.Listing found) throws IOException {
        heldBack.retainAll(found.plans().stream().map(RestorePlan::restore).toList());
        found.plans().forEach(services.replacement()::restoring);
        services.order().observe(found);
        membersBehind = MembersBehindText.of(found.plans(), placement, services.order()::isStalled);
        leases.maintain(found);
    }

    @Override
    public boolean admit(RestorePlan plan) throws IOException {
        if (services.order().admit(plan).isPresent()) {
            heldBack.add(plan.restore());
            return false;
        }
        if (heldBack.remove(plan.restore())) {
            resumeJob(plan.restore());
        }
        return true;
    }

    @Override
    public JobPauses pauses() {
        return services.queue().pauses();
    }

    @Override
    public boolean isBeingSubmitted(RestoreId restore) {
        return submitting.contains(restore);
    }

    @Override
    public boolean hasActiveJob(RestoreId restore) {
        return jobs(restore).stream().anyMatch(job -> !job.state().isFinal());
    }

    @Override
    public boolean isCanceled(RestoreId restore) {
        List<Job> jobs = jobs(restore);
        return !jobs.isEmpty() && jobs.stream().allMatch(ClusterRestores::wasCanceled);
    }

    /** Only a job that has failed by itself leaves its restore running. A canceled job fails if it cannot cancel its plan. */
    private static boolean wasCanceled(Job job) {
        return job.state().isFinal() && (job.state() != TaskState.FAILED || job.cancelRequested());
    }

    @Override
    public void ensureJob(RestoreId restore) {
        if (isBeingSubmitted(restore) || !jobs(restore).isEmpty()) {
            return;
        }
        try {
            enqueue(restore);
        } catch (TaskRefusedException | TaskStoreException e) {
            LOG.warn("The job of restore {} could not be recorded yet", restore, e);
        }
    }

    @Override
    public void resumeJob(RestoreId restore) {
        jobs(restore).forEach(job -> services.queue().resume(job.id()));
    }

    @Override
    public boolean isTestRestore(RestoreId restore) {
        return isTestRestore.test(restore);
    }

    @Override
    public void endProtection(RestorePlan plan) {
        services.replacement().restoring(plan);
        services.protection().end(plan.location(), plan.backup(), plan.restore(), plan.outcome());
    }

    private List<Job> jobs(RestoreId restore) {
        return RestoreTask.jobs(services.queue(), restore);
    }
}
