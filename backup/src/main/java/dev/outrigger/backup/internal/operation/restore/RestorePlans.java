package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.PlanStore.StoredPlan;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The stored plans of restores. The members of a cluster share them, so every change is a compare-and-set. Safe for use by many threads. */
public final class RestorePlans {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Ends the loop if the store rejects every change without an error. */
    private static final int MAX_ATTEMPTS = 100;

    private final PlanStore store;
    private final ParsedPlanCache parsed;

    public RestorePlans(PlanStore store) {
        this.store = store;
        this.parsed = ParsedPlanCache.of(store);
    }

    /**
     * The content of the store.
     *
     * @param plans the readable plans, in any order
     * @param unreadable ids of documents that are not plans or cannot be parsed; they are not changed
     */
    public record Listing(List<RestorePlan> plans, List<RestoreId> unreadable) {}

    public Listing list() throws IOException {
        List<RestorePlan> plans = new ArrayList<>();
        List<RestoreId> others = new ArrayList<>();
        for (StoredPlan stored : store.list()) {
            Optional<RestorePlan> plan = decode(stored);
            plan.ifPresent(plans::add);
            if (plan.isEmpty()) {
                others.add(stored.restore());
            }
        }
        return new Listing(plans, others);
    }

    /** Reads a plan; empty if it does not exist or is malformed. */
    public Optional<RestorePlan> read(RestoreId restore) throws IOException {
        return store.read(restore).flatMap(this::decode);
    }

    private Optional<RestorePlan> decode(StoredPlan stored) {
        if (!RestorePlan.isPlan(stored.restore())) {
            return Optional.empty();
        }
        try {
            return Optional.of(parsed.parse(stored.content()));
        } catch (RuntimeException e) {
            LOG.error(
                    "The plan of restore {} is damaged or from a later version, so that restore does not continue."
                            + " Request the restore again if a table is missing, and then delete the old plan.",
                    stored.restore(),
                    e);
            return Optional.empty();
        }
    }

    /** Stores a new plan, so that the restore continues after a restart. */
    public void create(RestorePlan plan) throws IOException {
        if (store.write(plan.restore(), PlanStore.ABSENT, plan.encode()).isEmpty()) {
            throw new ExplainedException(
                    "The plan store already has a plan with the id of this new restore. Repeat the request.");
        }
    }

    /**
     * Changes a plan. Repeats the change if another member changes the plan at the same time. Writes nothing if the step returns an equal
     * plan.
     *
     * @param step changes the current plan; may be called several times
     * @return the changed plan; empty if it does not exist
     * @throws StoreException if it is unknown whether the plan was changed
     */
    public Optional<RestorePlan> update(RestoreId restore, UnaryOperator<RestorePlan> step) throws IOException {
        try {
            return compareAndSet(restore, step);
        } catch (IOException e) {
            throw StoreException.of("the plan store", e);
        }
    }

    private Optional<RestorePlan> compareAndSet(RestoreId restore, UnaryOperator<RestorePlan> step) throws IOException {
        for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
            Optional<StoredPlan> stored = store.read(restore);
            Optional<RestorePlan> plan = stored.flatMap(this::decode);
            if (plan.isEmpty()) {
                return Optional.empty();
            }
            RestorePlan next = step.apply(plan.get());
            if (next.equals(plan.get())) {
                return plan;
            }
            byte[] content = next.encode();
            parsed.remember(content, next);
            OptionalLong version = store.write(restore, stored.orElseThrow().version(), content);
            if (version.isPresent()) {
                return Optional.of(next);
            }
        }
        throw new ExplainedException("The plan store has rejected " + MAX_ATTEMPTS + " changes of restore " + restore
                + " in a row. If this goes on, the application's developer must check the versions in its PlanStore.");
    }

    /**
     * Settles all tables that are not live as failed. Live tables stay live.
     *
     * @param reason the error that these tables get
     */
    public Optional<RestorePlan> abort(RestoreId restore, String reason) throws IOException {
        return update(restore, plan -> plan.aborted(reason));
    }

    /** Cancels the restore of a cluster at the request of an operator. */
    public Optional<RestorePlan> cancel(RestoreId restore) throws IOException {
        return cancel(restore, TableRestoreOutcome.CANCELED);
    }

    /**
     * Settles all tables of a cluster's restore that are not live as failed, and lets the members give up on the live ones.
     *
     * @param reason the error that the failed tables get
     */
    public Optional<RestorePlan> cancel(RestoreId restore, String reason) throws IOException {
        return update(restore, plan -> plan.canceled(reason));
    }

    /**
     * Frees the predecessors of a plan from each table that a member has put in place for it. Until then the plan could be withdrawn, and
     * would leave the members as its predecessors have left them.
     */
    public void supersedePredecessors(RestorePlan plan) throws IOException {
        for (RestoreId predecessor : plan.predecessors()) {
            Set<TableName> replaced = plan.outcome().stream()
                    .filter(TableRestoreOutcome::isLive)
                    .map(TableRestoreOutcome::name)
                    .collect(Collectors.toSet());
            update(
                    predecessor,
                    old -> old.withTables(table -> replaced.contains(table.target()) ? table.superseded() : table));
        }
    }

    /** Removes a plan that is done, or retires it if it has withdrawn tables. */
    public void end(RestorePlan plan) throws IOException {
        supersedePredecessors(plan); // First, or their members would go on to put older data in place.
        if (plan.retired().tables().isEmpty()) {
            remove(plan.restore());
        } else {
            update(plan.restore(), RestorePlan::retired);
        }
    }

    /** Tells whether a restore may still need its backup: it has a plan that is not retired, or that cannot be parsed. */
    public boolean isUnfinished(RestoreId restore) throws IOException {
        return store.read(restore)
                .filter(stored -> decode(stored).filter(RestorePlan::isRetired).isEmpty())
                .isPresent();
    }

    /** Removes the plan of a restore whose request fails: it must not run after the next start. A failure is added to the reason. */
    public void remove(RestoreId restore, Exception reason) {
        try {
            remove(restore);
        } catch (IOException | RuntimeException e) {
            reason.addSuppressed(e);
        }
    }

    /** Removes a plan, if it exists. */
    public void remove(RestoreId restore) throws IOException {
        store.remove(restore);
    }
}
