package dev.outrigger.backup.simulator;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.restore.BackupTable;
import dev.outrigger.backup.internal.operation.restore.OrphanedStaging;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.TableTestRestore;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Tests the restore of a backup beside live tables, which are on a volume that no other job uses. */
final class TestRestoreJob extends RestoreJob {

    private static final Map<String, String> LIVE = Map.of("0/" + SimulatedTables.FILE, "live");

    private final RestoreId id;
    private final Simulation simulation;
    private final Checks checks;
    private final Path volume;
    private final Map<?, ?> live;

    /** Whether a fault prevented that the files of a table were removed. */
    private boolean removalFailed;

    /** @param key names the job, like no other */
    TestRestoreJob(SimulatedNode node, BackupId backup, String key, Simulation simulation, Checks checks)
            throws IOException {
        super(node, backup, key);
        this.id = new RestoreId(key);
        this.simulation = simulation;
        this.checks = checks;
        this.volume = TestFiles.directoryInMemory("simulator");
        TestTables tables = new TestTables(volume);
        tables.put("t1", LIVE);
        tables.put("t2", LIVE);
        this.live = tables.contents();
    }

    @Override
    SimulatedProcess.Work attempt(MemoryStore store, boolean last) {
        // A node removes what a dead process has staged when it starts, whatever becomes of the job.
        if (inNewProcess) {
            OrphanedStaging.remove(RestoreFixture.context(new TestTables(volume)), restore -> false);
        }
        beginAgain(node.newProcess().newToken());
        return super.attempt(store, last);
    }

    @Override
    void read(Manifest backup, MemoryStore store) throws IOException, RejectedRequestException {
        TestTables tables = new TestTables(volume);
        tables.allowTestRestores();
        tables.setListener(new HostSteps());
        RestoreContext context = new RestoreContext(
                backup.product().name(),
                tables,
                new MemoryPlanStore(),
                Throttle.NONE,
                Throttle.NONE,
                1,
                (location, damaged, file, damage) ->
                        simulation.reportDamage(node, damaged, new DamagedFile(file.name(), damage)),
                new TestRestorePreemption(),
                new KnownFiles(),
                SetAsideTables.NONE,
                new Leftovers());
        for (ManifestTable table : backup.tables()) {
            if (table.status() == TableStatus.COMPLETED) {
                BackupTable source = new BackupTable(backup.id(), table.name());
                rehearse(backup, table, new TableTestRestore(context, id, source, repository(store), JobControl.NONE));
            }
        }
    }

    private void rehearse(Manifest backup, ManifestTable table, TableTestRestore testRestore)
            throws IOException, RejectedRequestException {
        try {
            testRestore.run(table, table.shards());
        } catch (RejectedRequestException e) {
            keys.requireExplained(backup, e);
            if (keys.canRead(backup)
                    && checks.undamagedTables(backup).contains(table.name())
                    && !checks.contents().isOutdated(table)) {
                throw new Violation("the rehearsal of a good table fails", backup.id() + ": " + e.getMessage());
            }
            throw e;
        }
        keys.requireKey(backup);
        if (!removalFailed) {
            requireNoLeftovers();
        }
    }

    private void requireNoLeftovers() throws IOException {
        List<String> files = new TestTables(volume).leftovers();
        if (!files.isEmpty()) {
            throw new Violation("a rehearsal leaves files", files);
        }
    }

    /** Each call of the host is an operation of the process, which can die, fail or be paused there. */
    private final class HostSteps implements StepListener {

        @Override
        public <T> T call(String step, IoSupplier<T> action) throws IOException {
            try {
                return simulation.call(step, action::get);
            } catch (IOException e) {
                removalFailed |= step.equals("abort");
                throw e;
            }
        }

        @Override
        public void run(String step, IoAction action) throws IOException {
            call(step, () -> {
                action.run();
                return true;
            });
        }
    }

    /** Checks the volume as it is after the next start of the node. */
    @Override
    void end() {
        super.end();
        try {
            TestTables tables = new TestTables(volume);
            OrphanedStaging.remove(RestoreFixture.context(tables), restore -> false);
            if (!tables.contents().equals(live)) {
                throw new Violation("a rehearsal changes live tables", tables.contents());
            }
            requireNoLeftovers();
            TestFiles.remove(volume);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "rehearse the " + super.toString();
    }
}
