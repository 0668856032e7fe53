package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.node.cluster.restore.RestoreWorkers.Kind;
import dev.outrigger.backup.internal.operation.restore.BufferedPlans;
import dev.outrigger.backup.internal.operation.restore.MemberRestore;
import dev.outrigger.backup.internal.operation.restore.MissingTableFinder;
import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.internal.operation.restore.OrphanedStaging;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Runs the restore plans of a cluster on one member. Every member has a reconciler, and none waits for another.
 *
 * <pre>
 *                     each member stages its shards,              one compare-and-set           each member swaps,
 *                     verifies and records them                   by any member                 drops the old, records that
 *   staging ────────────────────────────────────► staged ───────────────────────────► live ──────────────────────────► done
 *      │ ▲                                          │ │                                │
 *      │ └────────── replicas have moved ───────────┘ │                                ├─ canceled, and all give up ──► withdrawn
 *      └──── corrupt, refused, no space, canceled ────┴──► failed                      └─ canceled, and a member has ─► superseded
 *                                                                                         the table of a successor
 * </pre>
 *
 * <p>Each member removes the staged files of a table that has failed, or is withdrawn or superseded. The plan is removed when no remaining member has work to do. Its coordinator removes it
 * after recording the outcome in its job. If the coordinator has left the cluster, any member removes it, or takes over the job if there is
 * work left. A plan with withdrawn tables is retired instead, and stays until they are superseded.
 *
 * <p>A member that the store refuses fails all tables that are not live. After any other failure it tries again, and writes the reason to the
 * plan as its obstacle.
 *
 * <p>{@link #reconcile()} is called by one thread at a time.
 */
public final class Reconciler {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestoreContext context;
    private final ShardPlacement placement;
    private final RestorePlans plans;
    private final BufferedPlans buffer;
    private final Node node;
    private final PlanCleanup cleanup;
    private final RestoreWorkers workers;
    private final String errorPrefix;
    private final MemberRestore memberRestore;
    private final MissingTableFinder missingTableFinder;

    /** The restores that had a plan at the last call; empty before the first. */
    private Optional<Set<RestoreId>> lastPlanned = Optional.empty();

    /** The tables that had work before the last listing, which may therefore lack its outcome. */
    private Set<Staging> wasBusy = Set.of();

    private boolean orphanRemovalPending = true;
    private boolean failing;

    /**
     * Creates the reconciler.
     *
     * @param staging downloads shards, with one thread for each restore
     * @param others does all other work, for several tables at once; both executors may reject work when the node closes
     */
    public Reconciler(
            RestoreContext context,
            ShardPlacement placement,
            Node node,
            Executor staging,
            Executor others,
            InstantSource clock) {
        this.context = context;
        this.placement = placement;
        this.node = node;
        this.plans = new RestorePlans(context.plans());
        this.buffer = new BufferedPlans(plans, node::nanoTime);
        this.cleanup = new PlanCleanup(placement, plans, node, others);
        this.workers = new RestoreWorkers(staging, others, clock, node::nanoTime, node, node::retries);
        this.errorPrefix = "Member " + AwaitedMembers.names(Set.of(placement.self())) + " could not do its part. ";
        this.missingTableFinder = new MissingTableFinder(context, placement.self(), node::localTables);
        this.memberRestore = new MemberRestore(
                context,
                placement.self(),
                errorPrefix,
                buffer,
                node,
                table -> ReplicaPlacement.of(placement, table)
                        .map(replicas -> replicas.shardsOf(placement.self()))
                        .orElse(Set.of()));
    }

    /**
     * The services of the node that a reconciler needs. Called by the reconciling thread, except {@link #open}, {@link TaskJobControl.Listener} and
     * {@link #endProtection}.
     */
    public interface Node extends TaskJobControl.Listener, BackupRepository.Opener {

        /** Lists the tables that the host has on this node. */
        List<TableName> localTables() throws Exception;

        /** Sets which tables are missing on this node until a restore brings them back. */
        void setMissingTables(Map<RestoreId, MissingTables> tables);

        /** Returns how the requests of some work are retried during an outage. Called by the thread of that work. */
        default Retries retries(JobControl work) {
            return Retries.NONE;
        }

        /** Returns the monotonic time. Called by any thread. */
        default long nanoTime() {
            return System.nanoTime();
        }

        /** Keeps the claims of backups up to date. Called with each listing of the plans. */
        default void maintainClaims(RestorePlans.Listing found) throws IOException {}

        /** Stops the backups that a restore overtakes. Returns false while the restore must wait for a backup. */
        default boolean admit(RestorePlan plan) throws IOException {
            return true;
        }

        /** Returns where the work of this node records that it pauses the host. */
        JobPauses pauses();

        /** Tells whether this node is storing the plan or recording the job of a restore. */
        boolean isBeingSubmitted(RestoreId restore);

        /** Tells whether this node has a pending or running job of a restore. */
        boolean hasActiveJob(RestoreId restore);

        /** Tells whether this node's job of a restore was canceled. The plan may not be canceled yet. */
        boolean isCanceled(RestoreId restore);

        /** Creates the job of a restore that this node coordinates, if it does not exist. */
        void ensureJob(RestoreId restore);

        /** Ends the pause of the job of a restore, if it waits. Called when the restore is done. */
        void resumeJob(RestoreId restore);

        /** Tells whether this is a test restore that runs on this node now. It has no plan. */
        boolean isTestRestore(RestoreId restore);

        /** Called when the plan of a restore is removed: its backup can be deleted now. */
        void endProtection(RestorePlan plan);
    }

    /** Reads all plans, and starts the work of this member. Throws nothing: the next call retries. */
    public void reconcile() {
        try {
            wasBusy = workers.busy();
            tryFlush();
            RestorePlans.Listing found = plans.list();
            buffer.forgetReads();
            removeOrphans(found);
            memberRestore.forgetSettled(found.plans());
            node.maintainClaims(found);
            // Canceled plans come last, or their repeated commits could keep a successor from ever getting its turn.
            List<RestorePlan> inForce = found.plans().stream()
                    .filter(RestorePlan::isInForce)
                    .sorted(Comparator.comparing(RestorePlan::isCanceled))
                    .toList();
            for (RestorePlan plan : inForce) {
                // Canceled first: a table that is staged must not go live after its job has ended.
                boolean isCanceled = plan.coordinator().equals(placement.self()) && node.isCanceled(plan.restore());
                advance(isCanceled ? plans.cancel(plan.restore()).orElse(plan) : plan, found.plans());
                plans.supersedePredecessors(plan);
                reportObstacle(plan);
                if (workers.takeHeartbeat(plan.restore())) {
                    plans.update(plan.restore(), RestorePlan::withHeartbeat);
                }
            }
            node.setMissingTables(missingTables(found));
            cleanup.cleanUp(found);
            buffer.flush();
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("The plans of restores cannot be read or changed. The node tries again.", e);
            }
            failing = true;
        }
    }

    /** A store that refuses writes must not keep the member from learning of the plans. */
    private void tryFlush() {
        try {
            buffer.flush();
        } catch (IOException e) {
            LOG.debug("The progress of this member's restores cannot be recorded now", e);
        }
    }

    /** Stops work that can be stopped. The next start continues it. */
    public void stop() {
        workers.stop();
    }

    private void removeOrphans(RestorePlans.Listing found) {
        Set<RestoreId> planned = found.plans().stream()
                .filter(plan -> !plan.isRetired())
                .map(RestorePlan::restore)
                .collect(Collectors.toCollection(HashSet::new));
        orphanRemovalPending |= lastPlanned.filter(planned::containsAll).isEmpty();
        lastPlanned = Optional.of(Set.copyOf(planned));
        workers.stopUnless(key -> isStagedFor(found, key));
        planned.addAll(found.unreadable());
        if (orphanRemovalPending && workers.mayRemoveExcept(planned)) {
            workers.forgetExcept(planned);
            OrphanedStaging.remove(context, restore -> planned.contains(restore) || node.isTestRestore(restore));
            orphanRemovalPending = false;
        }
    }

    private static boolean isStagedFor(RestorePlans.Listing found, Staging key) {
        return found.plans().stream()
                .filter(plan -> plan.restore().equals(key.restore()))
                .flatMap(plan -> plan.table(key.table()).stream())
                .anyMatch(table -> switch (table.state()) {
                    case STAGING, STAGED, LIVE -> true;
                    case FAILED, SKIPPED, WITHDRAWN, SUPERSEDED -> false;
                });
    }

    private void advance(RestorePlan plan, List<RestorePlan> all) throws IOException {
        // Before the download, so that no table is staged while a backup holds the restore back.
        boolean isAdmitted = node.admit(plan);
        Map<TableName, ReplicaPlacement> advancing = new HashMap<>();
        List<PlannedTable> unswapped = new ArrayList<>();
        for (PlannedTable table : plan.tables()) {
            Staging key = new Staging(plan.restore(), table.target());
            switch (table.state()) {
                case STAGING, STAGED -> {
                    if (isAdmitted) {
                        stage(plan, table, key).ifPresent(replicas -> advancing.put(table.target(), replicas));
                    }
                }
                case LIVE -> {
                    if (table.hasPendingSwap(placement.self()) && !wasBusy.contains(key)) {
                        unswapped.add(table);
                    }
                }
                case FAILED, SKIPPED -> {
                    if (table.isAbandoned() && !workers.hasFinished(key, Kind.ABORT)) {
                        workers.start(key, Kind.ABORT, control -> memberRestore.abort(key));
                    }
                }
                case WITHDRAWN, SUPERSEDED -> {
                    // A swap has removed the files already, and those of a retired plan are orphans.
                    if (!table.progress(placement.self()).swapped()
                            && !plan.isRetired()
                            && !workers.hasFinished(key, Kind.ABORT)) {
                        workers.start(key, Kind.ABORT, control -> memberRestore.discard(key));
                    }
                }
            }
        }
        swapOrGiveUp(plan, unswapped, all);
        if (!advancing.isEmpty()) {
            // Any member may move a table to its next state; the first successful compare-and-set wins.
            buffer.update(
                    plan.restore(),
                    now -> now.withTables(table -> Optional.ofNullable(advancing.get(table.target()))
                            .map(replicas -> replicas.advance(table))
                            .orElse(table)));
        }
    }

    private void swapOrGiveUp(RestorePlan plan, List<PlannedTable> tables, List<RestorePlan> all) throws IOException {
        // Only this thread starts work, so no commit of these tables runs or begins while the member gives up.
        Set<TableName> givenUp = memberRestore.giveUp(
                plan.restore(), tables.stream().filter(plan::mayWithdraw).toList());
        for (PlannedTable table : tables) {
            if (!givenUp.contains(table.target()) && !plan.isSuspended(table.target(), placement.self(), all)) {
                Staging key = new Staging(plan.restore(), table.target());
                workers.start(key, Kind.SWAP, control -> swap(key, control));
            }
        }
    }

    /** Puts a table in place. Records the host's pause under the id of the restore, since only the coordinator has a job for it. */
    private void swap(Staging key, JobControl control) throws Exception {
        new HostPauseRecorder(
                        node.pauses(),
                        new JobPauses.Job("restore", key.restore().value()))
                .runJob(() -> {
                    memberRestore.swap(key, control);
                    return true;
                });
    }

    /** Starts the download if this member needs one. Returns the replicas if the table may move to its next state. */
    private Optional<ReplicaPlacement> stage(RestorePlan plan, PlannedTable table, Staging key) throws IOException {
        Optional<ReplicaPlacement> replicas = ReplicaPlacement.of(placement, table);
        if (replicas.isEmpty()) {
            return Optional.empty(); // The placement is unknown now.
        }
        Set<Integer> local = replicas.get().shardsOf(placement.self());
        // Each process checks the staged shards once, even if the plan lists them: the host may have lost them.
        boolean staged = local.isEmpty() || workers.hasFinished(key, Kind.STAGE);
        boolean mayAdvance = replicas.get().areStaged(table) || table.state() == TableState.STAGED;
        // Members in traffic may have created the table since they staged it, and a live table replaces it whatever the
        // mode.
        if (!staged
                || !table.progress(placement.self()).staged().containsAll(local)
                || (mayAdvance && !memberRestore.mayGoLive(plan, table))) {
            if (!wasBusy.contains(key)) { // Or the table could wait behind all others, only to find nothing to do.
                workers.start(key, Kind.STAGE, control -> stageOrAbort(key, local, control));
            }
            return Optional.empty();
        }
        return replicas.filter(any -> mayAdvance);
    }

    private void stageOrAbort(Staging key, Set<Integer> local, JobControl control) throws IOException {
        try {
            memberRestore.stage(key, local, control);
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                control.throwIfStopped(); // That ends a wait for the store.
                throw e;
            }
            LOG.warn("Restore {} ends, since the store refuses this member", key.restore(), e);
            String reason = errorPrefix + RepositoryFactory.describe(e);
            buffer.update(key.restore(), plan -> plan.aborted(any -> true, reason));
        }
    }

    private void reportObstacle(RestorePlan plan) throws IOException {
        Optional<String> obstacle = workers.obstacle(plan.restore());
        // A member that has given up meets its error no more, but the operator must still learn of it.
        boolean isKept = obstacle.isEmpty()
                && plan.tables().stream()
                        .anyMatch(table -> table.progress(placement.self()).gaveUp());
        if (!isKept && !obstacle.equals(plan.obstacle(placement.self()))) {
            plans.update(plan.restore(), now -> now.withObstacle(placement.self(), obstacle));
        }
    }

    private Map<RestoreId, MissingTables> missingTables(RestorePlans.Listing found) {
        Map<RestoreId, MissingTables> missing = new HashMap<>();
        for (RestorePlan plan : found.plans()) {
            missing.put(plan.restore(), plan.isDraft() ? MissingTables.NONE : missingTableFinder.find(plan));
        }
        return missing;
    }
}
