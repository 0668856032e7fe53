package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ParallelHook;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup is stopped at each check for cancellation in turn. */
class StoppedBackupTest {

    @TempDir
    Path directory;

    private BackupFixture newFixture() throws IOException {
        return new BackupFixture(Files.createTempDirectory(directory, "fixture"));
    }

    private static BackupAttempt attempt(BackupFixture fixture, RecordingControl control, int parallelShards) {
        return attempt(fixture, control, parallelShards, fixture.sharedStore.newClient());
    }

    private static BackupAttempt attempt(
            BackupFixture fixture, RecordingControl control, int parallelShards, ObjectStore store) {
        return new BackupAttempt(
                BackupFixture.context(fixture.tables, parallelShards, "boot-1"),
                new LocalTableWriter(),
                fixture.request(),
                repository(store),
                new StoreCapabilities(true, true),
                "job-1",
                control,
                AttemptGuards.NONE);
    }

    private int checks() throws Exception {
        RecordingControl control = new RecordingControl();
        attempt(newFixture(), control, 1).run();
        return control.checks();
    }

    @Test
    void aCanceledBackupLeavesNothing() throws Exception {
        int checks = checks();
        for (int parallelShards = 1; parallelShards <= 2; parallelShards++) {
            for (int at = 1; at <= checks; at++) {
                BackupFixture fixture = newFixture();
                RecordingControl control = new RecordingControl(at, Reason.CANCELED);
                assertThatThrownBy(attempt(fixture, control, parallelShards)::run)
                        .as("check %d, %d shards at once", at, parallelShards)
                        .isInstanceOfSatisfying(
                                JobStoppedException.class,
                                e -> assertThat(e.reason()).isEqualTo(Reason.CANCELED));
                fixture.assertEmpty("canceled at check " + at);
                assertThat(fixture.tables.leftovers()).isEmpty();
            }
        }
    }

    /** A directory is read as a whole for that, and may have a million files. */
    @Test
    void aCanceledBackupDoesNotSearchTheLocationForEachShard() throws Exception {
        BackupFixture fixture = newFixture();
        Map<String, String> files = new HashMap<>();
        for (int shard = 0; shard < 100; shard++) {
            files.put(shard + "/log", "");
        }
        fixture.tables.put("orders", files);
        MemoryStore store = fixture.sharedStore.newClient();
        AtomicInteger searches = new AtomicInteger();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == Operation.LIST || operation == Operation.REMOVE_UNFINISHED) {
                    searches.incrementAndGet();
                }
            }
        });
        assertThatThrownBy(attempt(fixture, new RecordingControl(100, Reason.CANCELED), 1, store)::run)
                .isInstanceOf(JobStoppedException.class);
        fixture.assertEmpty("canceled");
        assertThat(searches).hasValueLessThan(20);
    }

    @Test
    void aBackupThatIsCanceledBeforeItBeginsTakesNoSnapshot() throws Exception {
        BackupFixture fixture = newFixture();
        List<String> steps = new ArrayList<>();
        fixture.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                steps.add(step);
            }
        });
        assertThatThrownBy(attempt(fixture, new RecordingControl(1, Reason.CANCELED), 1)::run)
                .isInstanceOf(JobStoppedException.class);
        assertThat(steps).isEmpty();
    }

    @Test
    void aBackupContinuesAfterItsProcessHasClosed() throws Exception {
        int checks = checks();
        for (int at = 1; at <= checks; at++) {
            BackupFixture fixture = newFixture();
            assertThatThrownBy(attempt(fixture, new RecordingControl(at, Reason.CLOSING), 1)::run)
                    .isInstanceOf(JobStoppedException.class);
            assertThat(fixture.backup.isLocked()).isTrue();
            assertThat(fixture.tables.leftovers()).isEmpty();
            attempt(fixture, new RecordingControl(), 1).run();
            fixture.assertCompleteWithoutLeftovers("closed at check " + at);
        }
    }

    @Test
    void theShardsOfACompleteTableAreReadAtOnceAfterARestart() throws Exception {
        BackupFixture fixture = newFixture();
        assertThatThrownBy(attempt(fixture, new RecordingControl(checks(), Reason.CLOSING), 1)::run)
                .isInstanceOf(JobStoppedException.class);
        MemoryStore store = fixture.sharedStore.newClient();
        ParallelHook hook = new ParallelHook(Operation.READ, fixture.sharedStore, true);
        store.setHook(hook);
        attempt(fixture, new RecordingControl(), 2, store).run();
        assertThat(hook.hasSeenTwoAtOnce()).isTrue();
        fixture.assertCompleteWithoutLeftovers("closed before the commit");
    }

    @Test
    void aResumedBackupCanBeCanceledAndLeavesNothing() throws Exception {
        int checks = checks();
        for (int at = 2; at <= checks; at += 3) {
            BackupFixture fixture = newFixture();
            assertThatThrownBy(attempt(fixture, new RecordingControl(checks, Reason.CLOSING), 1)::run)
                    .isInstanceOf(JobStoppedException.class);
            try {
                attempt(fixture, new RecordingControl(at, Reason.CANCELED), 1).run();
            } catch (JobStoppedException e) {
                fixture.assertEmpty("canceled at check " + at);
                continue;
            }
            fixture.assertCompleteWithoutLeftovers("not asked a " + at + ". time");
        }
    }

    @Test
    void aCancellationAfterTheCommitHasNoEffect() throws Exception {
        BackupFixture fixture = newFixture();
        attempt(fixture, new RecordingControl(), 1).run();
        assertThat(attempt(fixture, new RecordingControl(1, Reason.CANCELED), 1)
                        .run()
                        .status())
                .isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("canceled too late");
    }

    @Test
    void anInterruptFailsNoTable() throws Exception {
        BackupFixture fixture = newFixture();
        RecordingControl control = new RecordingControl() {
            @Override
            public synchronized void phase(String name, long totalBytes, int totalShards) {
                Thread.currentThread().interrupt();
            }
        };
        assertThatThrownBy(attempt(fixture, control, 1)::run).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(fixture.backup.manifest()).isEmpty();
        fixture.newProcess(FaultInjector.none()).run();
        fixture.assertCompleteWithoutLeftovers("interrupted before");
    }
}
