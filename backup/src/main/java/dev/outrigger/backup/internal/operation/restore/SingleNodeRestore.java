package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A restore on a node that is not in a cluster: it has all shards, and decides alone.
 *
 * <pre>
 *   for each table:  staging ──► all shards downloaded and verified ──► staged ──► put in place by the host ──► live ──► old table dropped
 *                       └──────────────── any error ──────────────────► failed: staged files removed, old table unchanged
 * </pre>
 *
 * <p>Each step is stored in the plan before the next one starts, so that every attempt continues where the last one ended. Many small
 * tables take each step {@linkplain TableGroups together}. Used by one thread.
 */
public final class SingleNodeRestore {

    private static final Log LOG = Log.of("outrigger.backup");

    private final RestoreContext context;
    private final RestorePlans plans;
    private final BufferedPlans buffer;
    private final MemberRestore member;
    private final PlanMigration migration;
    private final RestoreId restore;
    private final Consumer<String> warnings;
    private final Consumer<RestorePlan> tableChanges;

    /** The tables whose old files this attempt has seen. */
    private final Set<TableName> replaced = new LinkedHashSet<>();

    /** Creates a restore whose plan is already stored, and ignores its warnings. */
    public SingleNodeRestore(RestoreContext context, RestoreId restore, BackupRepository.Opener repositories) {
        this(context, restore, repositories, System::nanoTime, warning -> {}, plan -> {});
    }

    /**
     * @param warnings receives what the result should say; a later attempt may repeat it
     * @param tableChanges receives the plan before tables are put in place, and when they are settled
     */
    public SingleNodeRestore(
            RestoreContext context,
            RestoreId restore,
            BackupRepository.Opener repositories,
            LongSupplier nanoTime,
            Consumer<String> warnings,
            Consumer<RestorePlan> tableChanges) {
        this.tableChanges = tableChanges;
        this.warnings = warnings;
        this.context = context;
        this.restore = restore;
        this.plans = new RestorePlans(context.plans());
        this.buffer = new BufferedPlans(plans, nanoTime);
        this.member =
                new MemberRestore(context, RestorePlan.SINGLE_NODE, "", buffer, repositories, PlannedTable::shards);
        this.migration = new PlanMigration(buffer, member, repositories);
    }

    private RestorePlan plan() throws IOException {
        return require(plans.read(restore));
    }

    private RestorePlan require(Optional<RestorePlan> plan) throws IOException {
        return plan.orElseThrow(() -> new ExplainedException(
                "The plan of restore " + restore + " is gone, or cannot be read. Request the restore again."));
    }

    /** Returns the tables that do not exist until this restore brings them back under their own names. */
    public MissingTables missingTables(BackupSource source) throws IOException {
        return new MissingTableFinder(context, RestorePlan.SINGLE_NODE, source::tables).find(plan());
    }

    /**
     * Runs or continues the restore.
     *
     * @return the outcome of each table, in the requested order
     * @throws JobStoppedException if the job is stopped. After {@code CANCELED}, staged files are removed and live tables stay live. After
     *     {@code CLOSING}, everything stays for the next attempt
     * @throws IOException if the store fails, or the plan cannot be written; everything stays for the next attempt
     */
    public List<TableRestoreOutcome> run(JobControl control) throws IOException {
        try {
            migration.addShards(plan());
            List<PlannedTable> tables = plan().tables();
            control.total(
                    tables.stream().mapToLong(PlannedTable::bytes).sum(),
                    tables.stream().mapToInt(table -> table.shards().size()).sum());
            for (List<PlannedTable> group : TableGroups.of(tables)) {
                restore(group, control);
            }
            control.phase("", 0, 0);
            return plan().outcome();
        } catch (JobStoppedException e) {
            if (e.reason() == JobStoppedException.Reason.CANCELED) {
                abort(TableRestoreOutcome.CANCELED);
            } else {
                flushAfter(e);
            }
            throw e;
        } catch (IOException e) {
            flushAfter(e);
            throw e;
        } finally {
            reportRemoved(replaced);
            member.forgetSettled(List.of());
        }
    }

    /** Stores what the attempt has done before it ends. */
    private void flushAfter(Exception end) {
        try {
            buffer.flush();
        } catch (IOException | RuntimeException e) {
            end.addSuppressed(e);
        }
    }

    private void restore(List<PlannedTable> group, JobControl control) throws IOException {
        for (int i = 0; i < group.size(); i++) {
            PlannedTable table = group.get(i);
            control.phase(
                    "table " + table.target(), table.bytes(), table.shards().size());
            try {
                if (table.state() == TableState.STAGING) {
                    member.stage(new Staging(restore, table.target()), table.shards(), control);
                }
            } catch (IOException e) {
                if (i > 0) { // The failure may last, and must not cost the tables before this one.
                    control.throwIfStopped(); // A cancel ends the wait for the store with the store's failure.
                    settle(group.subList(0, i), control);
                }
                throw e;
            }
        }
        if (group.size() > 1 && group.stream().anyMatch(table -> table.state() == TableState.STAGING)) {
            control.throwIfStopped(); // A staged table has waited for the others.
        }
        settle(group, control);
    }

    private void settle(List<PlannedTable> group, JobControl control) throws IOException {
        List<TableName> names = group.stream().map(PlannedTable::target).toList();
        RestorePlan plan = require(member.markStaged(restore, Set.copyOf(names)));
        List<PlannedTable> staged = names.stream()
                .map(name -> plan.table(name).orElseThrow())
                .filter(table -> table.state() == TableState.STAGED)
                .toList();
        if (!staged.isEmpty()) {
            tableChanges.accept(plan);
            member.commitAlone(plan, staged.getFirst(), control);
            for (PlannedTable table : staged.subList(1, staged.size())) {
                control.throwIfStopped();
                member.commitAlone(plan, table, control);
            }
        }
        RestorePlan settled = require(buffer.update(restore, current -> current));
        tableChanges.accept(settled);
        names.forEach(name -> cleanUp(settled.table(name).orElseThrow(), control));
    }

    private void cleanUp(PlannedTable settled, JobControl control) {
        Staging key = new Staging(restore, settled.target());
        switch (settled.state()) {
            case LIVE -> {
                control.log("table " + key.table() + " is restored");
                drop(key);
            }
            case FAILED -> {
                control.log(Sentences.join(
                        "Table " + key.table() + " failed", settled.error().orElse("")));
            }
            case STAGING, STAGED, SKIPPED, WITHDRAWN, SUPERSEDED -> {}
        }
        if (settled.isAbandoned()) {
            member.abort(key);
        }
    }

    private void drop(Staging key) {
        boolean hasReplaced = context.setAside().hasReplaced(restore, key.table());
        new StagedFiles(context, key).drop();
        if (hasReplaced) {
            replaced.add(key.table());
            reportRemoved(List.of(key.table()));
        }
    }

    /** Warns of the replaced tables that have gone already, since the volume is short of space or a later table has needed the room. */
    private void reportRemoved(Collection<TableName> tables) {
        for (TableName table : tables) {
            if (!context.setAside().hasReplaced(restore, table)) {
                try {
                    warnings.accept("The replaced table " + table + " is already removed, as happens when the volume is"
                            + " short of space. What no backup has of it is lost.");
                } catch (RuntimeException e) {
                    LOG.warn(
                            "Restore {}: the removal of the replaced table {} could not be recorded",
                            restore,
                            table,
                            e);
                }
            }
        }
    }

    /**
     * Settles all tables that are not live as failed, and removes their staged files. No attempt follows.
     *
     * @param reason the error that these tables get
     * @return the outcome of each table, in the requested order
     * @throws TableExistenceUnknownException if the host cannot tell whether a staged table is in place; nothing is removed
     */
    public List<TableRestoreOutcome> abort(String reason) throws IOException {
        return abortPlan(reason).outcome();
    }

    /** Settles the tables as {@link #abort} does, and returns the plan. */
    public RestorePlan abortPlan(String reason) throws IOException {
        buffer.flush();
        RestorePlan plan = plan();
        for (PlannedTable table : plan.tables()) {
            member.recordCommitted(plan, table);
        }
        // The plan comes first: no attempt may continue from shards that are removed.
        RestorePlan aborted = require(buffer.update(restore, current -> current.aborted(reason)));
        for (PlannedTable table : aborted.tables()) {
            Staging key = new Staging(restore, table.target());
            if (table.state() == TableState.LIVE) {
                drop(key);
            } else if (table.isAbandoned()) {
                member.abort(key);
            }
        }
        return aborted;
    }
}
