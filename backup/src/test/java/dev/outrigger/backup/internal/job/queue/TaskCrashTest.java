package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import dev.outrigger.task.TaskStopException;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tasks after a crash. The test drops a queue without closing it, and opens another queue with the same store. */
class TaskCrashTest {

    private static final TaskOptions ANY = TaskOptions.defaults();

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.task", Level.WARN);

    /** Configures a queue that claims tasks but never runs them, as if the process crashed at that moment. */
    private static TaskQueueBuilder crashing(TaskQueueBuilder builder) {
        return builder.type("long", ANY, context -> TaskResult.none()).manualTicks(attempt -> {});
    }

    private static TaskQueueBuilder working(TaskQueueBuilder builder) {
        return builder.type("long", ANY, context -> TaskResult.of(json -> json.field("by", "the next")));
    }

    @Test
    void aRunningTaskContinuesAfterACrash() {
        ManualTaskQueue first = ManualTaskQueue.of(TaskCrashTest::crashing);
        Job task = first.enqueue("long", "work");
        first.tick();
        assertThat(first.current(task).state()).isEqualTo(TaskState.RUNNING);

        ManualTaskQueue next = first.reopen(TaskCrashTest::working);
        next.tick();

        assertThat(next.current(task).state()).isEqualTo(TaskState.COMPLETED);
        assertThat(next.current(task).attempts()).isEqualTo(2);
    }

    @Test
    void tasksInFilesContinueAfterACrash(@TempDir Path directory) {
        ManualClock time = new ManualClock();
        FileTaskStore old = FileTaskStore.open(directory);
        ManualTaskQueue first = ManualTaskQueue.withStore(old, time, TaskCrashTest::crashing);
        Job running = first.enqueue("long", "work");
        first.tick();
        Job waiting = first.enqueue("long", "more");
        old.close(); // Releases the lock, as the system does after a crash.

        try (FileTaskStore store = FileTaskStore.open(directory)) {
            ManualTaskQueue next = ManualTaskQueue.withStore(store, time, TaskCrashTest::working);
            next.tick();
            assertThat(next.current(running).state()).isEqualTo(TaskState.COMPLETED);
            assertThat(next.current(running).attempts()).isEqualTo(2);
            assertThat(next.current(waiting).state()).isEqualTo(TaskState.COMPLETED);
            assertThat(next.current(waiting).attempts()).isEqualTo(1);
        }
    }

    @Test
    void aTaskThatRunsAtEveryCrashFailsAfterItsLastAttempt() {
        ManualTaskQueue manual = ManualTaskQueue.of(TaskCrashTest::crashing);
        Job task = manual.enqueue("long", "poison");
        for (int attempt = 1; attempt <= 5; attempt++) {
            manual.tick();
            assertThat(manual.current(task).state()).isEqualTo(TaskState.RUNNING);
            manual = manual.reopen(TaskCrashTest::crashing);
        }
        manual.tick();

        assertThat(manual.current(task).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(task).attempts()).isEqualTo(5);
        assertThat(manual.current(task).lastError())
                .hasValue("The process has ended during each attempt at this job."
                        + " Find out why it has crashed or was killed, for example for lack of memory."
                        + " Then request the job again.");
        assertThat(manual.queue().stats().failed()).containsEntry("long", 1L);
    }

    @Test
    void aTaskCanceledBeforeTheCrashIsStartedForItsCleanup() {
        ManualTaskQueue first = ManualTaskQueue.of(TaskCrashTest::crashing);
        Job task = first.enqueue("long", "work");
        first.tick();
        first.queue().cancel(task.id());
        List<String> cleaned = new ArrayList<>();
        ManualTaskQueue next = first.reopen(builder -> builder.type("long", ANY, context -> {
            try {
                context.throwIfStopping();
            } catch (TaskStopException e) {
                assertThat(e.isCanceled()).isTrue();
                cleaned.add(context.task().payload());
                throw e;
            }
            return TaskResult.none();
        }));
        next.tick();

        assertThat(cleaned).containsExactly("work");
        assertThat(next.current(task).state()).isEqualTo(TaskState.CANCELED);
    }

    @Test
    void aRevokedWorkerCannotChangeTheTask() {
        CompletableFuture<ManualTaskQueue> self = new CompletableFuture<>();
        List<Throwable> thrown = new ArrayList<>();
        ManualTaskQueue stale = ManualTaskQueue.of(builder -> builder.type("long", ANY, context -> {
            self.join().queue().close(); // Does not wait for this handler.
            self.join().reopen(TaskCrashTest::working).tick();
            try {
                context.save("mine");
            } catch (TaskStopException e) {
                thrown.add(e);
            }
            assertThatThrownBy(() -> context.progress(TaskProgress.ofPhase("copying")))
                    .isInstanceOf(TaskStopException.class);
            assertThatThrownBy(() -> context.log("line")).isInstanceOf(TaskStopException.class);
            assertThatThrownBy(context::throwIfStopping).isInstanceOf(TaskStopException.class);
            return TaskResult.of(json -> json.field("by", "the stale one"));
        }));
        self.complete(stale);
        Job task = stale.enqueue("long", "work");
        stale.tick();

        assertThat(thrown).hasSize(1);
        Job stored = stale.store().find(task.id()).orElseThrow();
        assertThat(stored.result().json()).hasValue("{\"by\":\"the next\"}");
        assertThat(stored.fencingToken()).isEqualTo(2);
        assertThat(stored.saved()).isEmpty();
    }

    @Test
    void anOutcomeIsStoredWhenTheStoreWorksAgain() {
        FailingTaskStore store = new FailingTaskStore();
        ManualTaskQueue manual = ManualTaskQueue.withStore(
                store,
                new ManualClock(),
                builder -> builder.type("long", ANY, context -> {
                    store.failing = true;
                    return TaskResult.none();
                }));
        Job task = manual.enqueue("long", "work");
        manual.tick();
        assertThat(manual.current(task).state()).isEqualTo(TaskState.RUNNING);
        assertThatThrownBy(() -> manual.enqueue("note", "refused")).isInstanceOf(TaskStoreException.class);
        manual.tick();
        store.failing = false;
        manual.tick();

        assertThat(manual.current(task).state()).isEqualTo(TaskState.COMPLETED);
        assertThat(manual.current(task).attempts()).isEqualTo(1);
    }

    /** The task once counted as running from then on, until the process ended. Later it lost an attempt each time. */
    @Test
    void aTaskWhoseWorkerHadNoMemoryToStoreTheOutcomeIsTriedAgain() {
        ManualClock clock = new ManualClock();
        List<Throwable> thrown = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.withStore(
                new MemoryTaskStore(),
                clock,
                builder -> builder.manualTicks(worker -> {
                            try {
                                worker.run();
                            } catch (OutOfMemoryError e) {
                                thrown.add(e); // It ends a thread of the pool.
                            }
                        })
                        .type("large", ANY, context -> {
                            clock.setFailing(true);
                            return TaskResult.none();
                        }));
        Job task = manual.enqueue("large", "work");
        manual.tick();
        assertThat(thrown).hasSize(1);
        clock.setFailing(false);
        manual.tick();

        assertThat(manual.current(task).state()).isEqualTo(TaskState.PENDING);
        assertThat(manual.current(task).attempts()).isZero();
    }

    /** The log once got two stack traces a second for each running task. */
    @Test
    void aTaskThatCannotBeStoredWhileItRunsIsTriedAgainAfterTenSeconds() {
        FailingTaskStore store = new FailingTaskStore();
        CompletableFuture<ManualTaskQueue> self = new CompletableFuture<>();
        List<String> logged = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.withStore(
                store,
                new ManualClock(),
                builder -> builder.type("long", ANY, context -> {
                    context.progress(TaskProgress.ofPhase("copying"));
                    store.failing = true;
                    for (int second = 0; second < 20; second++) {
                        self.join().tickAfter(Duration.ofSeconds(1));
                    }
                    logged.addAll(log.lines());
                    store.failing = false;
                    return TaskResult.none();
                }));
        self.complete(manual);
        manual.enqueue("long", "work");
        manual.tick();
        assertThat(logged).hasSize(2).allMatch(line -> line.contains("could not be stored"));
    }

    @Test
    void aRunningTaskWithoutProgressIsNotWritten() {
        ManualTaskQueue manual = ManualTaskQueue.of(TaskCrashTest::crashing);
        Job task = manual.enqueue("long", "work");
        manual.tick();
        long version = manual.current(task).version();

        manual.tickAfter(Duration.ofMinutes(1));

        assertThat(manual.current(task).version()).isEqualTo(version);
    }

    @Test
    void aFailedClaimIsTriedAgainLater() {
        FailingTaskStore store = new FailingTaskStore();
        ManualTaskQueue manual = ManualTaskQueue.withStore(store, new ManualClock(), builder -> builder);
        manual.enqueue("note", "work");
        store.failing = true;
        manual.tick();
        assertThat(manual.queue().tick()).isEqualTo(Duration.ofSeconds(5));
        store.failing = false;
        manual.tick();
        assertThat(manual.handledPayloads()).isEmpty();
        manual.tickAfter(Duration.ofSeconds(5));
        assertThat(manual.handledPayloads()).containsExactly("work");
    }
}
