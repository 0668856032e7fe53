package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process of a backup dies after each step in turn. */
@Tag("integration")
class BackupCrashTest {

    @TempDir
    Path directory;

    private BackupFixture newFixture() throws IOException {
        return new BackupFixture(Files.createTempDirectory(directory, "fixture"));
    }

    /** Returns the number of steps of a backup without faults. */
    private int steps() throws Exception {
        FaultInjector injector = FaultInjector.none();
        BackupFixture fixture = newFixture();
        assertThat(fixture.newProcess(injector).run().status()).isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("without a fault");
        assertThat(fixture.tables.leftovers()).isEmpty();
        return injector.startedSteps().size();
    }

    private static String crash(BackupFixture fixture, int after) {
        FaultInjector injector = FaultInjector.crashAfter(after);
        assertThatThrownBy(() -> fixture.newProcess(injector).run()).isInstanceOf(FaultInjector.SimulatedCrash.class);
        fixture.clearFaults();
        return "after " + after + ": "
                + (after == 0 ? "nothing" : injector.startedSteps().get(after - 1));
    }

    @Test
    void afterACrashThereIsNoBackupOrACompleteOne() throws Exception {
        boolean seen = false;
        int steps = steps();
        for (int after = 0; after <= steps - 1; after++) {
            BackupFixture fixture = newFixture();
            String when = crash(fixture, after);
            boolean there = fixture.backup.manifest().isPresent();
            assertThat(there || !seen).as(when).isTrue();
            seen = there;
            if (there) {
                assertThat(fixture.backup.contents()).as(when).isEqualTo(BackupFixture.ALL);
            }
        }
        assertThat(seen).isTrue();
    }

    @Test
    void afterACrashTheNextAttemptCompletesTheBackup() throws Exception {
        int steps = steps();
        for (int after = 0; after < steps; after++) {
            BackupFixture fixture = newFixture();
            String when = crash(fixture, after);
            BackupOutcome outcome = fixture.newProcess(FaultInjector.none()).run();
            assertThat(outcome.status()).as(when).isEqualTo("completed");
            fixture.assertCompleteWithoutLeftovers(when);
        }
    }

    @Test
    void theLeftoversOfALockThatWasNeverAcquiredAreRemoved() throws Exception {
        BackupFixture fixture = newFixture();
        fixture.sharedStore
                .newClient()
                .create(new BackupNames(fixture.request().id()).lock(), 1); // neither committed nor closed

        fixture.newProcess(FaultInjector.none()).run();

        fixture.assertCompleteWithoutLeftovers("died before it had the lock");
    }

    @Test
    void afterTwoCrashesTheThirdAttemptCompletesTheBackup() throws Exception {
        int steps = steps();
        for (int first = 0; first < steps; first += 2) {
            for (int second = first % 7; second < steps; second += 7) {
                BackupFixture fixture = newFixture();
                String when = crash(fixture, first);
                try {
                    fixture.newProcess(FaultInjector.crashAfter(second)).run();
                } catch (FaultInjector.SimulatedCrash e) {
                    when += ", then " + e.getMessage();
                }
                fixture.newProcess(FaultInjector.none()).run();
                fixture.assertCompleteWithoutLeftovers(when);
            }
        }
    }

    @Test
    void anAbortAfterACrashLeavesTheBackupOrNothing() throws Exception {
        int steps = steps();
        for (int after = 0; after < steps; after++) {
            BackupFixture fixture = newFixture();
            String when = crash(fixture, after);
            boolean there = fixture.backup.manifest().isPresent();
            fixture.newProcess(FaultInjector.none()).abort();
            if (there) {
                fixture.assertCompleteWithoutLeftovers(when);
            } else {
                fixture.assertEmpty(when);
            }
        }
    }

    @Test
    void afterACrashDuringAnAbortTheNextAbortSucceeds() throws Exception {
        int steps = steps();
        for (int after = 0; after < steps; after++) {
            for (int later = after % 4; later < 14; later += 4) {
                BackupFixture fixture = newFixture();
                String when = crash(fixture, after) + ", then after " + later;
                boolean there = fixture.backup.manifest().isPresent();
                try {
                    fixture.newProcess(FaultInjector.crashAfter(later)).abort();
                } catch (FaultInjector.SimulatedCrash e) {
                    fixture.newProcess(FaultInjector.none()).abort();
                }
                if (there) {
                    fixture.assertCompleteWithoutLeftovers(when);
                } else {
                    fixture.assertEmpty(when);
                }
            }
        }
    }

    @Test
    void completeTablesAreKeptAndTheOthersAreWrittenAgain() throws Exception {
        int steps = steps();
        Set<Integer> kept = new HashSet<>();
        for (int after = 0; after < steps; after++) {
            BackupFixture fixture = newFixture();
            crash(fixture, after);
            Set<StoredObject> before = fixture.backup.objects();
            fixture.newProcess(FaultInjector.none()).run();
            Set<StoredObject> same = fixture.backup.objects().stream()
                    .filter(object ->
                            before.contains(object) && !object.name().value().contains("cluster"))
                    .collect(Collectors.toSet());
            kept.add(same.size());
        }
        assertThat(kept).containsExactlyInAnyOrder(0, 3, 5); // no table, orders, both
    }

    @Test
    void aTableThatIsDroppedBeforeTheNextAttemptLeavesNothing() throws Exception {
        int steps = steps();
        for (int after = 0; after < steps; after++) {
            BackupFixture fixture = newFixture();
            String when = crash(fixture, after);
            if (fixture.backup.manifest().isEmpty()) {
                fixture.tables.remove(new TableName("orders"));
                assertThat(fixture.newProcess(FaultInjector.none()).run().status())
                        .isEqualTo("completed");
                assertThat(fixture.backup.names())
                        .as(when)
                        .containsExactlyInAnyOrder(
                                "b1-cluster-metadata.json", "users-b1-metadata.json", "shard-0-users-b1.tar.zst");
                assertThat(fixture.backup.unfinished()).as(when).isZero();
            }
        }
    }

    @Test
    void theFilesOfADeadProcessAreVerifiedBeforeTheyAreKept() throws Exception {
        BackupFixture fixture = newFixture();
        int steps = steps();
        crash(fixture, steps - 8);
        assertThat(fixture.backup.manifest()).isEmpty();
        ObjectName archive = new ObjectName("shard-0-orders-b1.tar.zst");
        byte[] content = fixture.sharedStore.read(archive).orElseThrow().readAllBytes();
        content[content.length / 2] ^= 1;
        fixture.sharedStore.replace(archive, content);
        RecordingControl control = new RecordingControl();
        fixture.newProcess(FaultInjector.none(), fixture.request(), control).run();
        fixture.assertCompleteWithoutLeftovers("damaged meanwhile");
        assertThat(control.messages()).anyMatch(line -> line.startsWith("verifying table orders: "));
    }
}
