package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.job.BackupClaim.State;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.BackupRequest.Requester;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders the backups and restores of the same tables, so that no backup spans a restore.
 *
 * <p>A backup writes its {@link BackupClaim}, and then reads the plans of restores. A restore writes its plan, and then reads the claims. So
 * at least one of them sees the other. A restore waits for a backup that an operator has requested before it, and revokes the claim of any
 * other that has begun. A scheduled backup passes a restore that makes no {@linkplain RestoreProgress progress}. None of this
 * needs the store of the backups.
 *
 * <p>Safe for use by many threads. Holds no lock, since the plan store of a host may hang.
 */
public final class BackupRestoreOrder {

    private static final Log LOG = Log.of("outrigger.backup");

    private final TaskQueue queue;
    private final RestorePlans plans;
    private final BackupClaims claims;
    private final RestoreProgress progress;
    private final Supplier<Optional<NodeAddress>> self;

    /** The jobs of this node whose claims are revoked, or will be when the plan store answers. */
    private final Set<TaskId> revoked = ConcurrentHashMap.newKeySet();

    /** For each job, the restores in the first listing after its claim. Only the first counts, since a slower thread may see later restores. */
    private final Map<TaskId, Set<RestoreId>> firstSeen = new ConcurrentHashMap<>();

    /** @param self returns the address by which others know this node, if there are others */
    public BackupRestoreOrder(TaskQueue queue, PlanStore store, Supplier<Optional<NodeAddress>> self) {
        this.queue = queue;
        this.plans = new RestorePlans(store);
        this.claims = new BackupClaims(store);
        this.progress = new RestoreProgress(queue::nanoTime);
        this.self = self;
        // What ends a pause early is not stored, so these jobs look for themselves.
        unfinishedBackups().filter(BackupRestoreOrder::isBehindRestore).forEach(job -> queue.resume(job.id()));
    }

    /** Returns the backup jobs of this node that have not ended. */
    public Stream<Job> unfinishedBackups() {
        return queue.tasks(BackupTask.JOB).filter(job -> !job.state().isFinal());
    }

    /**
     * Revokes the backups that were requested before the tables were replaced or lost while the node was stopped. They will not commit. Called before
     * the node takes requests and runs jobs.
     *
     * @return whether the revocation is stored. If not, it still applies in this process, which stores it before a backup reads a table
     */
    public boolean tablesReplacedFor(Predicate<TaskId> isEarlier) {
        unfinishedBackups().map(Job::id).filter(isEarlier).forEach(revoked::add);
        return revoked.isEmpty() || tryUpdate();
    }

    /** Calls {@link #update}, and tells whether it has succeeded. */
    private boolean tryUpdate() {
        try {
            update();
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.warn("The plan store cannot record which backups are unfinished. The node tries again by itself.", e);
            return false;
        }
    }

    /** Makes the claims of this node agree with its jobs. */
    public void update() throws IOException {
        List<BackupClaim> found = claims.list();
        Set<TaskId> claimed = found.stream().map(BackupClaim::job).collect(Collectors.toSet());
        List<Job> unclaimed =
                unfinishedBackups().filter(job -> !claimed.contains(job.id())).toList();
        for (Job job : unclaimed) {
            claim(job);
        }
        List<BackupClaim> own = (unclaimed.isEmpty() ? found : claims.list())
                .stream().filter(this::isOwn).toList();
        // Read after the claims, or a backup that has just begun could be compared with the restore before it.
        List<RestorePlan> restores = own.isEmpty() ? List.of() : restores();
        for (BackupClaim claim : own) {
            update(claim, restores);
        }
    }

    private void update(BackupClaim claim, List<RestorePlan> restores) throws IOException {
        noteSeen(claim.job(), restores);
        Optional<Job> job = queue.find(claim.job());
        if (job.isEmpty() || job.get().state().isFinal()) {
            if (job.isPresent() && !isRevoked(claim.job()) && !job.get().cancelRequested()) {
                Predicate<TableName> failed = BackupResult.read(job.get().result())
                        .map(BackupResult::failedTables)
                        .orElse(table -> job.get().state() == TaskState.FAILED);
                spareUnsavedTables(claim, failed, restores());
            }
            remove(claim.job());
        } else if (claim.state() == State.REVOKED
                || isRevoked(claim.job())
                || (job.get().cancelRequested() && restores.stream().anyMatch(claim::holdsBack))) {
            revoked.add(claim.job());
            claims.revoke(claim.job());
        } else if (claim.isOvertaken(restores)) {
            revokeOvertaken(claim);
            revoked.add(claim.job());
        } else if (claim.state() == State.QUEUED && holdingUp(claim, restores).isPresent()) {
            noteBehindRestore(claim.job());
        }
    }

    /** Covers a backup that makes no attempt during the restore, for example because it waits for its store or another backup. */
    private void noteBehindRestore(TaskId job) {
        try {
            amend(job, BackupRequest::behindRestore);
        } catch (TaskStoreException
                | UnknownTaskException
                | IllegalArgumentException e) { // No reason to stop a restore.
            LOG.debug("The record of job {} does not say yet that it follows a restore", job, e);
        }
    }

    /** Tells whether a claim belongs to this node, even if the node has lost the record of its job. */
    public boolean isOwn(BackupClaim claim) {
        return claim.member().equals(self.get())
                || self.get().isEmpty()
                || queue.find(claim.job()).isPresent();
    }

    /** Returns the claim of a backup that has not begun, and follows no restore. */
    public BackupClaim newClaim(Job job) {
        BackupRequest request = BackupTask.JOB.inputOf(job);
        return new BackupClaim(
                job.id(),
                PlanStore.ABSENT,
                self.get(),
                Set.copyOf(request.tables()),
                request.requester() != Requester.SCHEDULE,
                Set.of(),
                Set.of(),
                State.QUEUED);
    }

    private void claim(Job job) throws IOException {
        if (claims.create(newClaim(job).behind(BackupClaim.ids(restores())))) {
            // A restore that has come meanwhile may have missed the claim.
            Set<RestoreId> earlier = noteSeen(job.id(), restores());
            claims.update(job.id(), stored -> stored.behind(earlier));
        }
    }

    private Set<RestoreId> noteSeen(TaskId job, List<RestorePlan> restores) {
        return firstSeen.computeIfAbsent(job, any -> BackupClaim.ids(restores));
    }

    /** Revokes the claim of a backup that a restore has overtaken. Other restores may wait for that backup, which will save nothing. */
    void revokeOvertaken(BackupClaim claim) throws IOException {
        spareUnsavedTables(
                claim,
                any -> true,
                restores().stream().filter(plan -> !claim.isOvertakenBy(plan)).toList());
        claims.revoke(claim.job());
    }

    /** Keeps waiting restores from replacing tables that a backup has failed to save. Must run while the claim still holds them back. */
    private void spareUnsavedTables(BackupClaim claim, Predicate<TableName> isUnsaved, List<RestorePlan> restores)
            throws IOException {
        String reason = "The table was not restored, since " + claim.describe() + " has failed to back it up."
                + " To replace it without that backup, repeat the request.";
        for (RestorePlan plan : restores) {
            if (plan.replaces() && claim.holdsBack(plan)) {
                Set<TableName> spared = claim.shared(plan)
                        .map(PlannedTable::target)
                        .filter(isUnsaved)
                        .collect(Collectors.toSet());
                plans.update(plan.restore(), current -> current.aborted(spared::contains, reason));
            }
        }
    }

    private void remove(TaskId job) throws IOException {
        claims.remove(job);
        firstSeen.remove(job);
        revoked.remove(job);
    }

    /** Returns the restores that may change a table without first reading the claims again. On a single node, only a job does that. */
    List<RestorePlan> restores() throws IOException {
        List<RestorePlan> found = unfinished(plans.list());
        progress.observeAll(found);
        return found;
    }

    private List<RestorePlan> unfinished(RestorePlans.Listing found) {
        return found.plans().stream()
                .filter(plan -> plan.isInForce() && !(plan.isLocal() && hasEnded(plan)))
                .toList();
    }

    private boolean hasEnded(RestorePlan plan) {
        List<Job> jobs = RestoreTask.jobs(queue, plan.restore());
        return !jobs.isEmpty() && jobs.stream().allMatch(job -> job.state().isFinal());
    }

    /**
     * Revokes the claims that a restore overtakes. Called after its plan is stored, and before this node works on it.
     *
     * @return the backup that the restore must wait for; empty if it may go on
     */
    public Optional<BackupClaim> admit(RestorePlan plan) throws IOException {
        if (plan.isLocal()) { // A member has observed its listing, and a later one may be known by now.
            progress.observe(plan);
        }
        for (BackupClaim claim : claims.list()) {
            // The caller's plan may be older than the claim.
            if (claim.state() != State.REVOKED
                    && claim.isOvertakenBy(plan)
                    && plans.read(plan.restore()).filter(claim::isOvertakenBy).isPresent()) {
                revokeOvertaken(claim);
            }
        }
        Optional<BackupClaim> awaited = awaitedBy(plan);
        progress.setHeldBack(plan.restore(), awaited.isPresent());
        return awaited;
    }

    /** Returns the oldest backup that a restore waits for, or would wait for. Changes nothing. */
    public Optional<BackupClaim> awaitedBy(RestorePlan plan) throws IOException {
        return claims.list().stream().filter(claim -> claim.holdsBack(plan)).findFirst();
    }

    /** Returns a restore that keeps a backup from beginning now, and records the wait with its job. */
    Optional<RestorePlan> awaitedBy(BackupClaim queued, List<RestorePlan> restores) throws IOException {
        for (RestorePlan plan : restores) {
            progress.setHeldBack(plan.restore(), awaitedBy(plan).isPresent());
        }
        Optional<RestorePlan> awaited = holdingUp(queued, restores);
        if (awaited.isPresent()) {
            amend(queued.job(), BackupRequest::behindRestore);
        }
        return awaited;
    }

    /** Tells whether a backup may begin, as far as this node has seen the restores. Does not block. */
    boolean seemsFree(BackupClaim queued) {
        return holdingUp(queued, progress.plans()).isEmpty();
    }

    private Optional<RestorePlan> holdingUp(BackupClaim queued, List<RestorePlan> restores) {
        return restores.stream().filter(plan -> holdsUp(plan, queued)).findFirst();
    }

    private boolean holdsUp(RestorePlan plan, BackupClaim queued) {
        boolean isStalled = progress.isStalled(plan.restore());
        if (queued.yieldsTo(plan)) {
            return !(isStalled && queued.mayPass(plan));
        }
        // The restore still records its outcome. A backup that began before that would not count as one after the
        // restore.
        return !isStalled && plan.isDone(any -> true) && queued.mayBeChangedBy(plan);
    }

    private static boolean isBehindRestore(Job backup) {
        return BackupTask.JOB.inputOf(backup).isBehindRestore();
    }

    /** Changes the request in the record of a backup job, and returns it as it is stored. */
    BackupRequest amend(TaskId job, UnaryOperator<BackupRequest> change) {
        return queue.amend(job, BackupTask.JOB, change);
    }

    /** Follows the progress of a cluster's restores. Called with each listing of the plans. */
    public void observe(RestorePlans.Listing found) {
        progress.observeAll(unfinished(found));
    }

    /** Tells whether a restore makes no {@linkplain RestoreProgress progress}. Does not block. */
    public boolean isStalled(RestoreId restore) {
        return progress.isStalled(restore);
    }

    /** Follows the restore of a single node. Called before and after it replaces a table, so that a backup that has passed it stops in time. */
    public void tableChanged(RestorePlan plan) {
        progress.observe(plan);
        if (unfinishedBackups().findAny().isPresent()) {
            tryUpdate();
        }
    }

    /** Records how many bytes the restore of a single node has done in all. Does not block. */
    public void downloaded(RestoreId restore, long bytes) {
        progress.downloaded(restore, bytes);
    }

    /** Called when the last attempt at the restore of a single node ends. */
    public void restoreEnded(RestoreId restore) {
        progress.forget(restore);
    }

    /** Tells whether this node knows that the claim of one of its jobs is revoked. Does not block. */
    boolean isRevoked(TaskId job) {
        return revoked.contains(job);
    }

    /** Removes the claim when the last attempt of a backup ends. If it is revoked or a restore waits, {@link #update} removes it later. */
    void release(TaskId job) {
        try {
            Optional<BackupClaim> claim = claims.read(job).filter(found -> found.state() != State.REVOKED);
            if (claim.isPresent() && restores().stream().noneMatch(claim.get()::holdsBack)) {
                remove(job);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("The plan store lists job {} as an unfinished backup until the next backup or restore", job, e);
        }
    }
}
