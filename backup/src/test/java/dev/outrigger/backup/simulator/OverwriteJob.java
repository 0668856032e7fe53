package dev.outrigger.backup.simulator;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.OrphanedStaging;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.RestoreRequest;
import dev.outrigger.backup.internal.operation.restore.SingleNodeRestore;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Restores a backup over live tables, which are on a volume that no other job uses. Each call of the host and of the plan store is an
 * operation of the process. At the end, each table must be what the outcome says.
 */
final class OverwriteJob extends SimulatedJob {

    private static final TableName OLD = new TableName("t1");
    private static final String FILE = "0/" + SimulatedTables.FILE;
    private static final String LIVE = "live";

    private final Manifest backup;
    private final RestoreId restore;
    private final Simulation simulation;
    private final int outage;
    private final MemoryPlanStore plans = new MemoryPlanStore();
    private final Path volume = TestFiles.directoryInMemory("simulator");

    /** The number of calls that the host still refuses. */
    private int failingFor;

    /** @param outage how many calls the host refuses after one has failed */
    OverwriteJob(SimulatedNode node, Manifest backup, int outage, Simulation simulation) throws IOException {
        super(node, "overwrite-" + node.newProcess().newToken());
        this.backup = backup;
        this.restore = new RestoreId(id);
        this.outage = outage;
        this.simulation = simulation;
    }

    /** Creates the live tables, and stores the plan. Returns false if the request is rejected, and the job has ended. */
    boolean submit(MemoryStore place) throws IOException {
        TestTables tables = new TestTables(volume);
        tables.put(OLD.value(), Map.of(FILE, LIVE));
        RestoreContext context = context(tables, plans);
        RestoreRequest request = new RestoreRequest(
                backup.id(), Location.parse(backup.location()), List.of(), RestoreMode.OVERWRITE, Map.of());
        try {
            new RestorePlans(plans)
                    .create(new RestorePlanner(context, keys.repository(place), (table, shard) -> true)
                            .plan(restore, request, DryRunDepth.METADATA));
            keys.requireKey(backup);
            return true;
        } catch (RejectedRequestException e) {
            keys.requireExplained(backup, e);
            end();
            return false;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private RestoreContext context(TestTables tables, MemoryPlanStore store) {
        return new RestoreContext(
                backup.product().name(),
                tables,
                store,
                Throttle.NONE,
                Throttle.NONE,
                1,
                (location, damaged, file, damage) ->
                        simulation.reportDamage(node, damaged, new DamagedFile(file.name(), damage)),
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
    }

    @Override
    SimulatedProcess.Work attempt(MemoryStore store, boolean last) {
        TestTables tables = new TestTables(volume);
        tables.setListener(new Steps(true));
        MemoryPlanStore client = plans.newClient();
        client.setListener(new Steps(false));
        SingleNodeRestore job = new SingleNodeRestore(context(tables, client), restore, location -> repository(store));
        return () -> {
            if (plans.read(restore).isPresent()) {
                if (isCanceled() && inNewProcess && isUnrecorded()) {
                    simulation.note(
                            this + " is canceled after a crash, with a table in place that its plan has as staged");
                }
                requireTables(run(job, last));
                client.remove(restore);
            }
        };
    }

    private boolean isUnrecorded() throws IOException {
        for (PlannedTable table :
                new RestorePlans(plans).read(restore).orElseThrow().tables()) {
            if (table.state() == TableState.STAGED && new TestTables(volume).isInPlace(restore, table.target())) {
                return true;
            }
        }
        return false;
    }

    /** Runs an attempt as the task of a restore does. */
    private List<TableRestoreOutcome> run(SingleNodeRestore job, boolean last) throws IOException {
        try {
            control().throwIfStopped();
            return job.run(control());
        } catch (JobStoppedException | IOException e) {
            if (!isCanceled() && !last) {
                throw e;
            }
            return job.abort("canceled, or the last attempt");
        }
    }

    private void requireTables(List<TableRestoreOutcome> outcome) throws IOException {
        for (TableRestoreOutcome table : outcome) {
            Optional<String> content = content(table.name());
            boolean isRestored = content.filter(found -> !found.equals(LIVE)).isPresent();
            if (table.isLive() != isRestored) {
                throw new Violation("a table is not what its restore says", table + ": " + content);
            }
        }
        if (content(OLD).isEmpty()) {
            throw new Violation("a restore loses a table", OLD);
        }
    }

    private Optional<String> content(TableName table) throws IOException {
        return new TestTables(volume).contents(table).map(files -> files.get("shards/" + FILE));
    }

    /** Makes each call an operation of the active process. */
    private final class Steps implements StepListener {

        private final boolean ofHost;

        private Steps(boolean ofHost) {
            this.ofHost = ofHost;
        }

        @Override
        public <T> T call(String step, IoSupplier<T> action) throws IOException {
            if (!ofHost) {
                return simulation.call(step, action::get);
            }
            before(step);
            try {
                return simulation.call(step, action::get);
            } catch (IOException e) {
                failingFor = outage;
                throw new IOException("the host fails at " + step, e); // Not a failure of the store.
            }
        }

        @Override
        public void run(String step, IoAction action) throws IOException {
            call(step, () -> {
                action.run();
                return true;
            });
            if (step.strip().equals("switch")) { // The table is in place, and the plan does not say so yet.
                simulation.mayKill();
            }
        }

        @Override
        public void before(String step) throws IOException {
            if (failingFor > 0) {
                failingFor--;
                throw new IOException("the host still fails at " + step);
            }
        }
    }

    @Override
    boolean isFinal(Throwable failure) {
        return false;
    }

    /** Checks the volume as it is after the next start of the node, which aborts a restore whose job has ended. */
    @Override
    void end() {
        super.end();
        try {
            TestTables tables = new TestTables(volume);
            if (plans.read(restore).isPresent()) {
                requireTables(new SingleNodeRestore(
                                context(tables, plans), restore, location -> keys.repository(new MemoryStore()))
                        .abort("the job has ended"));
            }
            Map<?, ?> settled = tables.contents();
            OrphanedStaging.remove(RestoreFixture.context(tables), any -> false);
            if (!tables.contents().equals(settled)) {
                throw new Violation("a cleanup changes live tables", tables.contents());
            }
            TestFiles.remove(volume);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "overwrite tables with " + backup.id();
    }
}
