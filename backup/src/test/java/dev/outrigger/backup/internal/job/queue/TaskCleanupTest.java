package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Canceled waiting tasks whose handlers have to clean up. */
class TaskCleanupTest {

    private final List<String> handled = new ArrayList<>();

    private UnaryOperator<TaskQueueBuilder> type(JobHandler handler) {
        return builder -> builder.workers(2).type("copy", TaskOptions.defaults().withCleanupOnCancel(), handler);
    }

    private TaskResult copy(JobContext context) throws TaskFailure {
        if (context.isStopping()) {
            handled.add("undone " + context.task().payload());
            context.throwIfStopping();
        }
        handled.add("tried " + context.task().payload());
        throw TaskFailure.retryable("not yet");
    }

    @Test
    void aTaskCanceledBetweenTwoAttemptsIsCleanedUpByItsHandlerAtOnce() {
        ManualTaskQueue manual = ManualTaskQueue.of(type(this::copy));
        Job task = manual.enqueue("copy", "a");
        manual.tick();

        Job canceled = manual.queue().cancel(task.id());
        assertThat(canceled.state()).isEqualTo(TaskState.PENDING);
        assertThat(canceled.cancelRequested()).isTrue();
        assertThat(manual.queue().cancel(task.id())).isEqualTo(canceled);
        manual.tick();

        assertThat(handled).containsExactly("tried a", "undone a");
        assertThat(manual.current(task).state()).isEqualTo(TaskState.CANCELED);
    }

    @Test
    void aTaskCanceledBeforeItsFirstAttemptIsCleanedUpToo() {
        ManualTaskQueue manual = ManualTaskQueue.of(type(this::copy));
        Job task = manual.enqueue("copy", "a");
        CompletableFuture<Job> end = manual.queue().whenEnded(task.id());
        manual.queue().cancel(task.id());
        manual.tick();

        assertThat(handled).containsExactly("undone a");
        assertThat(end).isCompletedWithValueMatching(ended -> ended.state() == TaskState.CANCELED);
    }

    @Test
    void aTaskWhoseHandlerDoesNotKnowThatItIsCanceledIsCleanedUpToo() {
        CompletableFuture<ManualTaskQueue> self = new CompletableFuture<>();
        ManualTaskQueue manual = ManualTaskQueue.of(type(context -> {
            if (handled.isEmpty()) {
                handled.add("tried a");
                self.join().queue().cancel(context.task().id());
                throw TaskFailure.waiting("no answer", new IOException());
            }
            return copy(context);
        }));
        self.complete(manual);
        Job task = manual.enqueue("copy", "a");
        manual.tick();
        manual.tick();

        assertThat(handled).containsExactly("tried a", "undone a");
        assertThat(manual.current(task).state()).isEqualTo(TaskState.CANCELED);
    }

    @Test
    void cleanupDoesNotWaitForOtherTasksOfTheType() {
        CompletableFuture<ManualTaskQueue> self = new CompletableFuture<>();
        ManualTaskQueue manual = ManualTaskQueue.of(type(context -> {
            if (context.task().payload().equals("long")) {
                ManualTaskQueue queue = self.join();
                Job other = queue.enqueue("copy", "other");
                queue.queue().cancel(other.id());
                queue.tick();
                assertThat(queue.current(other).state()).isEqualTo(TaskState.CANCELED);
                return TaskResult.none();
            }
            return copy(context);
        }));
        self.complete(manual);
        Job task = manual.enqueue("copy", "long");
        manual.tick();

        assertThat(handled).containsExactly("undone other");
        assertThat(manual.current(task).state()).isEqualTo(TaskState.COMPLETED);
    }

    @Test
    void aPendingCleanupRunsAfterACrash() {
        ManualTaskQueue manual = ManualTaskQueue.of(type(this::copy));
        Job task = manual.enqueue("copy", "a");
        manual.tick();
        manual.queue().cancel(task.id());

        ManualTaskQueue next = manual.reopen(type(this::copy));
        next.tick();

        assertThat(handled).containsExactly("tried a", "undone a");
        assertThat(next.current(task).state()).isEqualTo(TaskState.CANCELED);
    }

    @Test
    void aFailedCleanupIsNotRetried() {
        ManualTaskQueue manual = ManualTaskQueue.of(type(context -> {
            handled.add("asked");
            throw TaskFailure.retryable("the disk is gone");
        }));
        Job task = manual.enqueue("copy", "a");
        manual.queue().cancel(task.id());
        manual.tick();
        manual.tickAfter(Duration.ofHours(2));

        assertThat(handled).containsExactly("asked");
        assertThat(manual.current(task).state()).isEqualTo(TaskState.CANCELED);
    }
}
