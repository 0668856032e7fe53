package dev.outrigger.backup.internal.node.cluster;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.LOWER;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.UPPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that was declared dead during its work, and continues after another member has done the same work. */
@Tag("slow")
class SleepingMemberTest {

    /** Blocks a process at one of its steps, until it is released. */
    private static final class Sleep implements MemoryStore.Hook {

        private final int at;
        private final CountDownLatch asleep = new CountDownLatch(1);
        private final CountDownLatch awake = new CountDownLatch(1);
        private int seen; // used only by the thread of the job

        private Sleep(int at) {
            this.at = at;
        }

        private boolean isReached() {
            try {
                return asleep.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void before(MemoryStore.Operation operation, String name) throws IOException {
            if (++seen == at) {
                asleep.countDown();
                try {
                    if (!awake.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)) {
                        throw new IOException("nobody woke it");
                    }
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        }
    }

    /** The work of a blocked member, on its own thread. */
    private static final class Sleeper {

        private final Sleep sleep;
        private final CompletableFuture<String> end = new CompletableFuture<>();

        private Sleeper(ClusterBackupFixture fixture, ShardBackupRequest request, int at) {
            sleep = new Sleep(at);
            MemoryStore store = fixture.sharedStore.newClient();
            store.setHook(sleep);
            Thread thread = new Thread(
                    () -> {
                        try {
                            new AssignedShardBackup(
                                            fixture.staleContext(N2),
                                            request,
                                            repository(store),
                                            new RecordingControl(),
                                            AlreadyWrittenShards.of(List.of()),
                                            new LastReadLock())
                                    .run(SnapshotSpaceLimit.unlimited());
                            end.complete("done");
                        } catch (Exception e) {
                            end.complete(e.getClass().getSimpleName());
                        }
                    },
                    "late-member");
            thread.setDaemon(true);
            thread.start();
            end.whenComplete((result, failure) -> sleep.asleep.countDown()); // It may never reach the step.
            assertThat(sleep.isReached()).isTrue();
        }

        private String wake() {
            sleep.awake.countDown();
            return end.orTimeout(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS).join();
        }
    }

    private static int stepsOfMember() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        FaultInjector counting = FaultInjector.none();
        fixture.members.setFaults(N2, counting);
        fixture.coordinator(FaultInjector.none()).run();
        return counting.startedSteps().size() / 2; // The member has two jobs.
    }

    /** Blocks the second member at a step while the third does its work. The second continues when the coordinator reaches another step. */
    private static String wakes(int sleepsAt, int wakesAt) throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.leaders.put(3, N3);
        Sleeper[] sleeper = new Sleeper[1];
        fixture.members.handleFirstRequest(N2, request -> {
            sleeper[0] = new Sleeper(fixture, request, sleepsAt);
            fixture.leaders.put(1, N3);
        });
        int[] steps = new int[1];
        fixture.members.onStep(() -> {
            if (sleeper[0] != null && steps[0]++ == wakesAt) {
                sleeper[0].wake();
            }
        });
        BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
        String when = "sleeps at " + sleepsAt + ", wakes at " + wakesAt;
        assertThat(outcome.status()).as(when).isEqualTo("completed");
        String end = sleeper[0].wake();
        fixture.assertCompleteWithoutLeftovers(when, LOWER, UPPER);
        return end;
    }

    @Test
    void aPausedMemberNeverMixesFilesOfTwoMembers() throws Exception {
        int steps = stepsOfMember();
        assertThat(steps).isGreaterThan(5);
        for (int sleeps = 1; sleeps <= steps; sleeps++) {
            for (int wakes = 0; wakes < 60; wakes++) {
                wakes(sleeps, wakes);
            }
        }
    }

    @Test
    void aMemberThatContinuesAfterTheCommitWritesNothing() throws Exception {
        int steps = stepsOfMember();
        for (int sleeps = 1; sleeps <= steps; sleeps++) {
            assertThat(wakes(sleeps, Integer.MAX_VALUE))
                    .as("sleeps at " + sleeps)
                    .isNotEqualTo("done");
        }
    }

    @Test
    void aMemberThatContinuesAfterTheBackupWasAbortedLeavesNothing() throws Exception {
        int steps = stepsOfMember();
        for (int sleeps = 1; sleeps <= steps; sleeps++) {
            ClusterBackupFixture fixture = new ClusterBackupFixture();
            int at = sleeps;
            Sleeper[] sleeper = new Sleeper[1];
            fixture.members.handleFirstRequest(N2, request -> sleeper[0] = new Sleeper(fixture, request, at));
            fixture.members.onPause(() -> {
                throw FakeMemberClient.canceled();
            });
            BackupAttempt attempt = fixture.coordinator(FaultInjector.none());
            assertThat(catchThrowable(attempt::run)).isInstanceOf(JobStoppedException.class);
            sleeper[0].wake();
            fixture.assertEmpty("sleeps at " + sleeps);
        }
    }
}
