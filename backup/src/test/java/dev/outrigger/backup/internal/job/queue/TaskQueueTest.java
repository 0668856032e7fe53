package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.job.queue.TaskRefusedException.Reason;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskQueueTest {

    private static final TaskOptions ANY = TaskOptions.defaults();

    @Test
    void aTaskRunsOnceAndHasAResult() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder ->
                builder.type("count", ANY, context -> TaskResult.of(json -> json.field("bytes", 7L))));
        Job task = manual.enqueue("count", "{}");
        assertThat(task.state()).isEqualTo(TaskState.PENDING);
        assertThat(task.id().value()).matches("[0-9a-f]{12}-[0-9a-f]{4}-[0-9a-f]{16}");

        manual.tickAfter(Duration.ofSeconds(1));
        manual.tickAfter(Duration.ofHours(2));

        Job done = manual.current(task);
        assertThat(done.state()).isEqualTo(TaskState.COMPLETED);
        assertThat(done.attempts()).isEqualTo(1);
        assertThat(done.result().json()).hasValue("{\"bytes\":7}");
        assertThat(done.finishedAt()).hasValue(task.createdAt().plusSeconds(1));
        assertThat(manual.queue().stats().completed()).containsEntry("count", 1L);
    }

    @Test
    void waitingTasksRunByPriorityThenByDueTimeThenById() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder);
        manual.queue()
                .enqueue(TaskRequest.of("note", "later")
                        .due(manual.clock().instant().plusSeconds(5)));
        manual.queue().enqueue(TaskRequest.of("note", "third").priority(1));
        manual.enqueue("note", "first");
        manual.enqueue("note", "second");
        manual.queue().enqueue(TaskRequest.of("note", "urgent").priority(-1));

        manual.tick();
        assertThat(manual.handledPayloads()).containsExactly("urgent", "first", "second", "third");
        assertThat(manual.queue().tick()).isEqualTo(Duration.ofSeconds(5));
        manual.tickAfter(Duration.ofSeconds(5));
        assertThat(manual.handledPayloads()).endsWith("later");
    }

    @Test
    void aFailedTaskIsRetriedAfterTenSecondsTimesTheSquareOfItsAttempts() {
        List<Long> startTimes = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("bad", ANY, context -> {
            startTimes.add(context.task().updatedAt().getEpochSecond());
            throw TaskFailure.retryable("the bucket does not answer", new IOException("secret detail"));
        }));
        Job task = manual.enqueue("bad", "");
        manual.tick();
        assertThat(manual.current(task).state()).isEqualTo(TaskState.PENDING);
        assertThat(manual.current(task).lastError()).hasValue("the bucket does not answer");
        assertThat(manual.current(task).due()).isEqualTo(task.createdAt().plusSeconds(10));

        for (int second = 0; second < 400; second++) {
            manual.tickAfter(Duration.ofSeconds(1));
        }
        long start = task.createdAt().getEpochSecond();
        assertThat(startTimes).containsExactly(start, start + 10, start + 50, start + 140, start + 300);
        assertThat(manual.current(task).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(task).attempts()).isEqualTo(5);
        assertThat(manual.queue().stats().failed()).containsEntry("bad", 1L).containsEntry("unknown", 0L);
    }

    @Test
    void aTaskWaitsForADayForSomethingOutsideAndUsesNoAttempt() {
        AtomicInteger calls = new AtomicInteger();
        AtomicBoolean mayWait = new AtomicBoolean();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("patient", ANY, context -> {
            calls.incrementAndGet();
            mayWait.set(context.mayWait());
            throw TaskFailure.waiting("the store does not answer", new IOException("secret detail"));
        }));
        Job task = manual.enqueue("patient", "");
        manual.tick();
        assertThat(manual.current(task).state()).isEqualTo(TaskState.PENDING);
        assertThat(manual.current(task).attempts()).isZero();
        assertThat(manual.current(task).waits()).isEqualTo(1);
        assertThat(manual.current(task).lastError()).hasValue("the store does not answer");
        assertThat(manual.queue().stats().waiting()).isEqualTo(1);

        for (int minute = 0; minute < 23 * 60; minute++) {
            manual.tickAfter(Duration.ofMinutes(1));
        }
        assertThat(manual.current(task).state()).isEqualTo(TaskState.PENDING);
        assertThat(mayWait).isTrue();
        for (int minute = 0; minute < 2 * 60; minute++) {
            manual.tickAfter(Duration.ofMinutes(1));
        }
        assertThat(manual.current(task).state()).isEqualTo(TaskState.FAILED);
        assertThat(mayWait).isFalse();
        assertThat(calls).hasValueBetween(280, 300);
        assertThat(manual.queue().stats().waiting()).isZero();
    }

    @Test
    void aTaskThatWaitedHasAllItsAttempts() {
        AtomicInteger calls = new AtomicInteger();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("bad", ANY, context -> {
            if (calls.getAndIncrement() < 3) {
                throw TaskFailure.waiting("the store does not answer", new IOException("secret detail"));
            }
            throw TaskFailure.retryable("the disk failed");
        }));
        Job task = manual.enqueue("bad", "");
        manual.tick();
        for (int minute = 0; minute < 20; minute++) {
            manual.tickAfter(Duration.ofMinutes(1));
        }
        assertThat(manual.current(task).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(task).attempts()).isEqualTo(5);
        assertThat(calls).hasValue(8);
    }

    @Test
    void theRetryDelayIsAtMostAnHourAndJitterReducesItByAtMostATenth() {
        assertThat(new Backoff(() -> 0L).delayAfter(1)).isEqualTo(Duration.ofSeconds(10));
        assertThat(new Backoff(() -> 0L).delayAfter(18)).isEqualTo(Duration.ofMinutes(54));
        assertThat(new Backoff(() -> 0L).delayAfter(19)).isEqualTo(Duration.ofHours(1));
        assertThat(new Backoff(() -> 0L).delayAfter(Integer.MAX_VALUE)).isEqualTo(Duration.ofHours(1));
        assertThat(new Backoff(() -> -1L).delayAfter(1)).isEqualTo(Duration.ofSeconds(9));
    }

    @Test
    void aTerminalFailureOrAnErrorIsNotRetriedAndAffectsNoOtherTask() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("bad", ANY, context -> {
                    throw TaskFailure.terminal("no such table: t");
                })
                .type("broken", ANY, context -> {
                    throw new StackOverflowError("deep in /secret/path");
                }));
        Job bad = manual.enqueue("bad", "");
        Job broken = manual.enqueue("broken", "");
        manual.enqueue("note", "after them");
        manual.tick();

        assertThat(manual.current(bad).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(bad).lastError()).hasValue("no such table: t");
        assertThat(manual.current(broken).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(broken).lastError().orElseThrow()).doesNotContain("secret");
        assertThat(manual.handledPayloads()).containsExactly("after them");
    }

    @Test
    void anyOtherExceptionIsRetriedAndItsMessageIsNotShown() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("odd", ANY, context -> {
            throw new IllegalStateException("/secret/path");
        }));
        Job task = manual.enqueue("odd", "");
        manual.tick();

        assertThat(manual.current(task).state()).isEqualTo(TaskState.PENDING);
        assertThat(manual.current(task).lastError())
                .hasValue(
                        "The job has failed with an unexpected error. Search the log of this node for the id of the job.");
    }

    /** Last night's backup once failed for good if the heap was full for a moment, and later, for some minutes. */
    @Test
    void aTaskWaitsWhileTheProcessHasNoMemory() {
        AtomicBoolean full = new AtomicBoolean(true);
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("large", ANY, context -> {
            if (full.get()) {
                throw new OutOfMemoryError("Java heap space");
            }
            return TaskResult.none();
        }));
        Job task = manual.enqueue("large", "");
        manual.tick();
        for (int attempt = 1; attempt <= 9; attempt++) {
            manual.tickAfter(Duration.ofMinutes(5));
        }
        assertThat(manual.current(task).state()).isEqualTo(TaskState.PENDING);
        assertThat(manual.current(task).waits()).isEqualTo(10);
        assertThat(manual.current(task).lastError())
                .hasValue(
                        "This node has no memory left. Give its Java process more memory, or lower backup-parallel-shards.");
        full.set(false);
        manual.tickAfter(Duration.ofMinutes(5));

        assertThat(manual.current(task).state()).isEqualTo(TaskState.COMPLETED);
    }

    /** The queue once stood still after that, until the process was restarted. */
    @Test
    void aChangeThatWasStoredWithoutMemoryForItsEndIsFoundByTheNextOne() {
        FailingTaskStore store = new FailingTaskStore();
        ManualTaskQueue manual = ManualTaskQueue.withStore(store, new ManualClock(), builder -> builder);
        Job task = manual.enqueue("note", "a");
        store.outOfMemory = true;
        assertThatThrownBy(manual::tick).isInstanceOf(OutOfMemoryError.class);
        manual.tick();

        assertThat(manual.current(task).state()).isEqualTo(TaskState.COMPLETED);
        assertThat(manual.handledPayloads()).containsExactly("a");
    }

    @Test
    void aTaskOfAnUnknownTypeFailsAndAffectsNoOther() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder);
        Job strange = manual.enqueue("of-the-future", "");
        manual.enqueue("note", "known");
        manual.tick();

        assertThat(manual.current(strange).state()).isEqualTo(TaskState.FAILED);
        assertThat(manual.current(strange).lastError())
                .hasValue("This node does not know this type of job, which another version of the host has recorded."
                        + " Retry the job with that version, if you still need it.");
        assertThat(manual.handledPayloads()).containsExactly("known");
        assertThat(manual.queue().stats().failed()).containsEntry("unknown", 1L);
    }

    @Test
    void aSavedTextIsAvailableToTheNextAttempt() {
        List<Optional<String>> found = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("shards", ANY, context -> {
            found.add(context.saved());
            context.save("shard " + context.task().attempts());
            assertThat(context.saved()).hasValue("shard " + context.task().attempts());
            throw TaskFailure.retryable("not yet");
        }));
        manual.enqueue("shards", "");
        manual.tick();
        manual.tickAfter(Duration.ofSeconds(10));

        assertThat(found).containsExactly(Optional.empty(), Optional.of("shard 1"));
    }

    @Test
    void aWaitingTaskIsCanceledAtOnce() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder);
        Job task = manual.enqueue("note", "never");

        assertThat(manual.queue().cancel(task.id()).state()).isEqualTo(TaskState.CANCELED);
        assertThat(manual.queue().cancel(task.id()).state()).isEqualTo(TaskState.CANCELED);
        manual.tick();
        assertThat(manual.handledPayloads()).isEmpty();
    }

    @Test
    void theHandlerOfARunningTaskIsAskedToStop() {
        CompletableFuture<TaskQueue> self = new CompletableFuture<>();
        List<Boolean> stopping = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("long", ANY, context -> {
            context.throwIfStopping();
            stopping.add(context.isStopping());
            Job asked = self.join().cancel(context.task().id());
            assertThat(asked.state()).isEqualTo(TaskState.RUNNING);
            assertThat(asked.cancelRequested()).isTrue();
            stopping.add(context.isStopping());
            context.save("what is to be cleaned up");
            context.throwIfStopping();
            return TaskResult.none();
        }));
        self.complete(manual.queue());
        Job task = manual.enqueue("long", "");
        manual.tick();

        assertThat(stopping).containsExactly(false, true);
        assertThat(manual.current(task).state()).isEqualTo(TaskState.CANCELED);
        assertThat(manual.current(task).lastError()).isEmpty();
    }

    @Test
    void aCanceledTaskThatSucceedsAnywayIsCompleted() {
        CompletableFuture<TaskQueue> self = new CompletableFuture<>();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("fast", ANY, context -> {
            self.join().cancel(context.task().id());
            return TaskResult.none();
        }));
        self.complete(manual.queue());
        Job task = manual.enqueue("fast", "");
        manual.tick();

        assertThat(manual.current(task).state()).isEqualTo(TaskState.COMPLETED);
        assertThatThrownBy(() -> manual.queue().cancel(task.id()))
                .isInstanceOf(TaskConflictException.class)
                .hasMessage("The state of the job is completed. It has ended, so there is nothing to cancel.");
    }

    @Test
    void onlyFailedAndCanceledTasksCanBeRetried() {
        List<Integer> attempts = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("bad", ANY, context -> {
            attempts.add(context.task().attempts());
            throw TaskFailure.terminal("cannot");
        }));
        Job task = manual.enqueue("bad", "");
        assertThatThrownBy(() -> manual.queue().retry(task.id()))
                .isInstanceOf(TaskConflictException.class)
                .hasMessage(
                        "The state of the job is pending. Only a job that has failed or was canceled can be retried.");
        manual.tick();
        Job retried = manual.queue().retry(task.id());
        assertThat(retried.state()).isEqualTo(TaskState.PENDING);
        assertThat(retried.attempts()).isZero();
        assertThat(retried.finishedAt()).isEmpty();
        assertThat(retried.lastError()).hasValue("cannot");
        manual.tick();
        assertThat(attempts).containsExactly(1, 1);
        manual.queue().retry(task.id());
        manual.queue().cancel(task.id());
        assertThat(manual.queue().retry(task.id()).cancelRequested()).isFalse();
        assertThatThrownBy(() -> manual.queue().retry(new TaskId("none"))).isInstanceOf(UnknownTaskException.class);
    }

    @Test
    void tasksAreRefusedWhenTooManyAreWaiting() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.maxPending(2));
        manual.enqueue("note", "1");
        Job second = manual.enqueue("note", "2");
        assertThatThrownBy(() -> manual.enqueue("note", "3"))
                .isInstanceOfSatisfying(
                        TaskRefusedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.FULL))
                .hasMessage("The node takes no further job, since 2 are pending. Try again when some have ended.");
        manual.queue().cancel(second.id());
        Job third = manual.enqueue("note", "3");
        assertThatThrownBy(() -> manual.queue().retry(second.id())).isInstanceOf(TaskRefusedException.class);
        assertThat(manual.current(third).state()).isEqualTo(TaskState.PENDING);
    }

    @Test
    void onlyTheLastEndedTasksAreKept() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.historyLimit(2));
        Job first = manual.enqueue("note", "1");
        manual.enqueue("note", "2");
        manual.enqueue("note", "3");
        manual.tick();

        assertThat(manual.queue().find(first.id())).isEmpty();
        assertThat(manual.store().load()).hasSize(2);
        assertThat(manual.queue().list(new TaskQuery(Optional.empty(), Optional.empty(), 9)))
                .extracting(Job::payload)
                .containsExactly("3", "2");
        assertThat(manual.queue().stats().states())
                .containsEntry(TaskState.COMPLETED, 2)
                .containsEntry(TaskState.PENDING, 0);
    }

    @Test
    void payloadsAndTypesAreLimited() {
        TaskRequest.of("a", "é".repeat(32 * 1024));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TaskRequest.of("a", "é".repeat(32 * 1024) + "x"))
                .withMessage("payload: 65537 bytes or more (expected: at most 65536)");
        assertThatIllegalArgumentException().isThrownBy(() -> TaskRequest.of("a/b", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> new TaskId("../x"));
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> ManualTaskQueue.of(builder -> builder.type("note", ANY, context -> TaskResult.none())))
                .withMessage("task type: 'note' (expected: one that is not taken)");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        ManualTaskQueue.of(builder -> builder.type("unknown", ANY, context -> TaskResult.none())));
    }

    @Test
    void idsSortInOrderEvenWhereTheClockIsSetBack() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder);
        Job first = manual.enqueue("note", "1");
        Job second = manual.enqueue("note", "2");
        manual.clock().advance(Duration.ofHours(-1));
        Job third = manual.enqueue("note", "3");

        assertThat(List.of(third.id(), first.id(), second.id()).stream().sorted())
                .containsExactly(first.id(), second.id(), third.id());
    }
}
