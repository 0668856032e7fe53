package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // The check sees the threads of all tests.
class DeadlockCheckTest {

    private final ManualClock clock = new ManualClock();
    private final DeadlockCheck check = new DeadlockCheck(clock);
    private final List<Cycle> cycles = new ArrayList<>();

    @AfterEach
    void endCycles() throws InterruptedException {
        for (Cycle cycle : cycles) {
            cycle.end();
        }
    }

    @Test
    void aCycleIsConfirmedAfterFiveSecondsAndShownWithItsStacks() {
        new Cycle("writer", 2);

        assertThat(after(0)).isEqualTo(HealthResult.healthy());
        assertThat(check.interval()).isEqualTo(DeadlockCheck.CONFIRMATION_DELAY);
        assertThat(after(4)).isEqualTo(HealthResult.healthy());
        HealthResult result = after(1);

        assertThat(result.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(result.message()).hasValue("2 threads are deadlocked: 'writer-0', 'writer-1'.");
        assertThat(result.action()).hasValue(BuiltInProblem.DEADLOCK.action());
        assertThat(check.reading()).hasValue(2);
        assertThat(result.details().get("deadlocked_threads"))
                .asInstanceOf(LIST)
                .hasSize(2)
                .first(MAP)
                .containsEntry("name", "writer-0")
                .containsEntry("lock_owner_name", "writer-1")
                .hasEntrySatisfying("lock", lock -> assertThat(lock).asString().contains("ReentrantLock"))
                .hasEntrySatisfying(
                        "stack", stack -> assertThat(stack).asString().contains("Cycle.takeBoth"));
    }

    @Test
    void theLogHasEachThreadOnce() {
        new Cycle("writer", 2);
        try (LogCapture log = LogCapture.of("outrigger.health", Level.WARN)) {
            after(0);
            after(5);
            after(45);

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("The thread 'writer-0' is in a deadlock with 'writer-1'."))
                    .hasSize(1);
            assertThat(log.text()).contains("Cycle.takeBoth");
        }
    }

    @Test
    void itSearchesEveryFortyFiveSecondsHoweverOftenItIsCalled() {
        after(0);
        assertThat(check.interval()).isEqualTo(DeadlockCheck.SEARCH_INTERVAL);
        new Cycle("writer", 2);

        for (int seconds = 1; seconds < 50; seconds++) {
            assertThat(after(1)).as("at %d s", seconds).isEqualTo(HealthResult.healthy());
        }
        assertThat(after(1).status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void aHostMayCallItRarely() {
        new Cycle("writer", 2);

        assertThat(after(600).status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(after(600).status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(after(600).status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void theSameThreadsInANewCycleConfirmNothing() {
        Cycle cycle = new Cycle("writer", 2);

        for (int seconds : List.of(0, 5, 40, 5, 600, 600)) {
            assertThat(after(seconds)).isEqualTo(HealthResult.healthy());
            cycle.giveUpAndTryAgain();
        }
    }

    @Test
    void aPassingCycleDoesNotHideALastingOne() {
        Cycle passing = new Cycle("reader", 2);
        new Cycle("writer", 2);
        after(0);
        passing.giveUpAndTryAgain();

        assertThat(after(5).message()).hasValue("2 threads are deadlocked: 'writer-0', 'writer-1'.");
    }

    @Test
    void theCheckClearsWhenTheCycleEnds() throws InterruptedException {
        Cycle cycle = new Cycle("writer", 2);
        after(0);
        assertThat(after(5).status()).isEqualTo(HealthStatus.UNHEALTHY);

        cycle.end();

        assertThat(after(5)).isEqualTo(HealthResult.healthy());
        assertThat(check.reading()).hasValue(0);
    }

    @Test
    void aLongCycleOfDeepStacksFitsIntoTheDetails() {
        new Cycle("writer", 30);
        after(0);

        HealthResult result = after(5);

        assertThat(result.message().orElseThrow())
                .startsWith("30 threads are deadlocked: ")
                .endsWith(" and 10 more.");
        assertThat(result.details().get("deadlocked_threads"))
                .asInstanceOf(LIST)
                .hasSize(DeadlockCheck.MAX_LISTED_THREADS)
                .last(MAP)
                .extractingByKey("stack", LIST)
                .hasSize(40);
    }

    private HealthResult after(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        return check.check();
    }

    /** Threads of which each holds a lock and waits for that of the next. An interrupt stands for the timeout of a lock. */
    private final class Cycle {

        private final List<ReentrantLock> locks;
        private final List<Thread> threads = new ArrayList<>();
        private final Phaser allLocked;
        private final Semaphore gaveUp = new Semaphore(0);
        private volatile boolean ended;

        Cycle(String name, int size) {
            locks = Stream.generate(ReentrantLock::new).limit(size).toList();
            allLocked = new Phaser(size);
            for (int i = 0; i < size; i++) {
                int own = i;
                threads.add(new Thread(() -> takeBoth(own, 100), name + "-" + i));
            }
            cycles.add(this);
            threads.forEach(Thread::start);
            awaitCycle();
        }

        void giveUpAndTryAgain() {
            threads.get(0).interrupt();
            gaveUp.acquireUninterruptibly();
            awaitCycle();
        }

        void end() throws InterruptedException {
            ended = true;
            threads.forEach(Thread::interrupt);
            for (Thread thread : threads) {
                thread.join();
            }
        }

        private void awaitCycle() {
            await().until(() -> locks.stream().allMatch(ReentrantLock::hasQueuedThreads)
                    && threads.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));
        }

        private void takeBoth(int own, int depth) {
            if (depth > 0) {
                takeBoth(own, depth - 1);
                return;
            }
            ReentrantLock next = locks.get((own + 1) % locks.size());
            locks.get(own).lock();
            try {
                allLocked.arriveAndAwaitAdvance();
                while (!ended) {
                    try {
                        next.lockInterruptibly();
                        next.unlock();
                    } catch (InterruptedException e) {
                        gaveUp.release();
                    }
                }
            } finally {
                locks.get(own).unlock();
            }
        }
    }
}
