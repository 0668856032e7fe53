package dev.outrigger.backup.internal.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore whose process dies or fails at every single step of store, plan and host. */
@Tag("integration")
class RestoreCrashTest {

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private Map<TableName, Map<String, String>> backup;

    @BeforeEach
    void backUp() throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), ManifestSigner.NONE);
    }

    private RestoreFixture newFixture() throws IOException {
        return new RestoreFixture(sharedStore, Files.createTempDirectory(directory, "bench"));
    }

    private List<String> steps() throws Exception {
        FaultInjector faults = FaultInjector.none();
        RestoreFixture fixture = newFixture();
        assertThat(fixture.run(faults)).extracting(TableRestoreOutcome::status).containsOnly("completed");
        fixture.assertRestored("without a fault", backup);
        return faults.startedSteps();
    }

    @Test
    void afterACrashAtAnyStepEachTableIsOldOrNewAndTheNextAttemptContinues() throws Exception {
        List<String> steps = steps();
        for (int after = 0; after < steps.size(); after++) {
            RestoreFixture fixture = newFixture();
            FaultInjector faults = FaultInjector.crashAfter(after);
            assertThatThrownBy(() -> fixture.run(faults)).isInstanceOf(FaultInjector.SimulatedCrash.class);
            String when = faults + ": " + (after == 0 ? "" : steps.get(after - 1));
            fixture.assertOldOrNew(when, backup);
            assertThat(fixture.run(FaultInjector.none()))
                    .extracting(TableRestoreOutcome::status)
                    .containsOnly("completed");
            fixture.assertRestored(when, backup);
        }
    }

    @Test
    void aSwappedTableIsLiveEvenIfItsBackupDisappearsBeforeThePlanIsUpdated() throws Exception {
        int steps = steps().size();
        int seen = 0;
        for (int after = 1; after < steps; after++) {
            int dead = after;
            MemoryStore vanishing = new MemoryStore();
            RestoreFixture.backUp(vanishing, Files.createTempDirectory(directory, "source"), ManifestSigner.NONE);
            RestoreFixture fixture = new RestoreFixture(vanishing, Files.createTempDirectory(directory, "bench"));
            assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(dead)))
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            fixture.clearFaults();
            if (fixture.tables.isInPlace(RestoreFixture.RESTORE, RestoreFixture.ORDERS)
                    && fixture.plannedTable(RestoreFixture.ORDERS).state() == TableState.STAGED) {
                seen++;
                vanishing.delete(new ObjectName("b1-cluster-metadata.json"));
                assertThat(fixture.run(FaultInjector.none()))
                        .extracting(TableRestoreOutcome::status)
                        .containsExactly("completed", "failed");
                fixture.assertSettled("after " + after);
                assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(backup.get(RestoreFixture.ORDERS));
            }
        }
        assertThat(seen).isPositive();
    }

    @Test
    void afterTwoCrashesAtAnyStepTheThirdAttemptContinues() throws Exception {
        int steps = steps().size();
        for (int first = 0; first < steps; first += 3) {
            for (int second = first % 7; second < steps; second += 7) {
                RestoreFixture fixture = newFixture();
                String when = "after " + first + ", then after " + second;
                int dead = first;
                assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(dead)))
                        .isInstanceOf(FaultInjector.SimulatedCrash.class);
                try {
                    fixture.run(FaultInjector.crashAfter(second));
                } catch (FaultInjector.SimulatedCrash e) {
                    fixture.assertOldOrNew(when, backup);
                }
                fixture.run(FaultInjector.none());
                fixture.assertRestored(when, backup);
            }
        }
    }

    @Test
    void aFailedStepIsRepeatedOrFailsOneTable() throws Exception {
        everyStep(FaultInjector::failAt);
    }

    @Test
    void aStepWithALostResponseIsRepeatedOrFailsOneTable() throws Exception {
        everyStep(FaultInjector::failAfter);
    }

    private void everyStep(IntFunction<FaultInjector> allFaults) throws Exception {
        List<String> steps = steps();
        for (int at = 1; at <= steps.size(); at++) {
            RestoreFixture fixture = newFixture();
            String step = steps.get(at - 1);
            String when = allFaults.apply(at) + ": " + step;
            List<String> status = statuses(fixture, allFaults.apply(at));
            fixture.assertOldOrNew(when, backup);
            if (step.equals("stage")) {
                assertThat(status).as(when).containsOnlyOnce("failed").contains("completed");
                fixture.assertSettled(when);
            } else {
                assertThat(status).as(when).isIn(List.of(), List.of("completed", "completed"));
                assertThat(fixture.run(FaultInjector.none()))
                        .extracting(TableRestoreOutcome::status)
                        .containsOnly("completed");
                fixture.assertRestored(when, backup);
            }
        }
    }

    private static List<String> statuses(RestoreFixture fixture, FaultInjector faults) throws Exception {
        try {
            return fixture.run(faults).stream().map(TableRestoreOutcome::status).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    @Test
    void afterACrashAtAnyStepADamagedShardLeavesTheOldTable() throws Exception {
        ObjectName archive = new ObjectName("shard-1-orders-b1.tar.zst");
        byte[] content = sharedStore.read(archive).orElseThrow().readAllBytes();
        content[content.length / 2] ^= 1;
        sharedStore.replace(archive, content);
        FaultInjector counting = FaultInjector.none();
        assertHalf(newFixture(), counting, "without a fault");
        for (int after = 0; after < counting.startedSteps().size(); after++) {
            RestoreFixture fixture = newFixture();
            FaultInjector faults = FaultInjector.crashAfter(after);
            assertThatThrownBy(() -> fixture.run(faults)).isInstanceOf(FaultInjector.SimulatedCrash.class);
            fixture.assertOldOrNew(faults.toString(), backup);
            assertHalf(fixture, FaultInjector.none(), faults.toString());
        }
    }

    private void assertHalf(RestoreFixture fixture, FaultInjector faults, String when) throws Exception {
        assertThat(fixture.run(faults)).extracting(TableRestoreOutcome::status).containsExactly("failed", "completed");
        fixture.assertOldOrNew(when, backup);
        assertThat(fixture.contents(RestoreFixture.ORDERS))
                .as(when)
                .isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
        assertThat(fixture.contents(RestoreFixture.USERS)).as(when).isEqualTo(backup.get(RestoreFixture.USERS));
        fixture.assertSettled(when);
    }

    @Test
    void afterACancelAtAnyStepEachTableIsOldOrNewAndNothingIsStaged() throws Exception {
        int checks = checks();
        for (int at = 1; at <= checks; at++) {
            RestoreFixture fixture = newFixture();
            RecordingControl control = new RecordingControl(at, Reason.CANCELED);
            assertThatThrownBy(() ->
                            fixture.run(FaultInjector.none(), RestoreFixture.request(RestoreMode.OVERWRITE), control))
                    .isInstanceOf(JobStoppedException.class);
            fixture.assertOldOrNew("check " + at, backup);
            fixture.assertSettled("check " + at);
            for (TableRestoreOutcome table : fixture.run(FaultInjector.none())) {
                boolean isNew = fixture.contents(table.name()).equals(backup.get(table.name()));
                assertThat(table.status()).isEqualTo(isNew ? "completed" : "failed");
            }
        }
    }

    @Test
    void afterACloseAtAnyStepTheNextProcessContinues() throws Exception {
        int checks = checks();
        for (int at = 1; at <= checks; at++) {
            RestoreFixture fixture = newFixture();
            RecordingControl control = new RecordingControl(at, Reason.CLOSING);
            assertThatThrownBy(() ->
                            fixture.run(FaultInjector.none(), RestoreFixture.request(RestoreMode.OVERWRITE), control))
                    .isInstanceOf(JobStoppedException.class);
            fixture.assertOldOrNew("check " + at, backup);
            fixture.run(FaultInjector.none());
            fixture.assertRestored("check " + at, backup);
        }
    }

    private int checks() throws Exception {
        RecordingControl control = new RecordingControl();
        newFixture().run(FaultInjector.none(), RestoreFixture.request(RestoreMode.OVERWRITE), control);
        return control.checks();
    }

    @Test
    void afterACrashAndACancelEachTableIsOldOrNewAsReported() throws Exception {
        int steps = steps().size();
        for (int after = 12; after < steps; after++) {
            RestoreFixture fixture = newFixture();
            int dead = after;
            assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(dead)))
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            fixture.clearFaults();
            try {
                fixture.run(
                        FaultInjector.none(),
                        RestoreFixture.request(RestoreMode.OVERWRITE),
                        new RecordingControl(1, Reason.CANCELED));
            } catch (JobStoppedException e) {
                assertThat(e.reason()).isEqualTo(Reason.CANCELED);
            }
            fixture.assertSettled("after " + after);
            assertAsReported("after " + after, fixture, fixture.run(FaultInjector.none()));
        }
    }

    @Test
    void afterACrashAndTheEndOfTheJobEachTableIsOldOrNewAsReported() throws Exception {
        int steps = steps().size();
        for (int after = 12; after < steps; after++) {
            RestoreFixture fixture = newFixture();
            int dead = after;
            assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(dead)))
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            List<TableRestoreOutcome> outcome = fixture.abort();
            fixture.assertSettled("after " + after);
            fixture.assertOldOrNew("after " + after, backup);
            assertAsReported("after " + after, fixture, outcome);
        }
    }

    /** Checks that each table is the new one if it was reported as completed, and the old one otherwise. */
    private void assertAsReported(String when, RestoreFixture fixture, List<TableRestoreOutcome> outcome)
            throws Exception {
        for (TableRestoreOutcome table : outcome) {
            boolean isNew = fixture.contents(table.name()).equals(backup.get(table.name()));
            assertThat(table.status()).as("%s: %s", when, table.name()).isEqualTo(isNew ? "completed" : "failed");
        }
    }
}
