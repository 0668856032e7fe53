package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.job.queue.TaskRefusedException.Reason;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The threads of a queue, and how it closes. */
class TaskQueueCloseTest {

    private static final TaskOptions ANY = TaskOptions.defaults();

    private final MemoryTaskStore store = new MemoryTaskStore();
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void release() {
        release.countDown();
        await().untilAsserted(() -> assertThat(threads()).isEmpty());
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("outrigger-task"))
                .sorted()
                .toList();
    }

    private TaskQueue started(TaskQueueBuilder builder) {
        TaskQueue queue = builder.build();
        queue.start();
        return queue;
    }

    private TaskResult hang(JobContext context) throws InterruptedException {
        started.countDown();
        release.await();
        return TaskResult.none();
    }

    private static TaskState state(TaskQueue queue, Job task) {
        return queue.find(task.id()).orElseThrow().state();
    }

    @Test
    void aHandlerThatHangsDelaysNoOtherTypeAndCloseOnlyUntilItsTimeout() throws Exception {
        TaskQueue queue = started(TaskQueue.builder(store)
                .workers(2)
                .closeTimeout(Duration.ofMillis(50))
                .type("hangs", ANY, this::hang)
                .type("works", ANY, context -> TaskResult.none()));
        Job hung = queue.enqueue(TaskRequest.of("hangs", "1").priority(-1));
        started.await();
        Job second = queue.enqueue(TaskRequest.of("hangs", "2").priority(-1));
        Job works = queue.enqueue(TaskRequest.of("works", ""));
        await().untilAsserted(() -> assertThat(state(queue, works)).isEqualTo(TaskState.COMPLETED));
        assertThat(state(queue, second)).isEqualTo(TaskState.PENDING);
        assertThat(threads()).contains("outrigger-task-1", "outrigger-task-timer");
        queue.close();

        assertThat(threads()).containsExactly("outrigger-task-1");
        release.countDown();
        await().untilAsserted(() -> assertThat(threads()).isEmpty());
        assertThat(store.find(hung.id()).orElseThrow().state()).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void aTaskThatStopsWhenTheQueueClosesContinuesLaterAndTheAttemptIsNotCounted() throws Exception {
        TaskQueue queue = started(TaskQueue.builder(store).type("polite", ANY, context -> {
            started.countDown();
            while (!context.isStopping()) {
                Thread.onSpinWait();
            }
            context.save("half");
            context.throwIfStopping();
            return TaskResult.none();
        }));
        Job task = queue.enqueue(TaskRequest.of("polite", "").maxAttempts(1));
        started.await();
        queue.close();
        Job stored = store.find(task.id()).orElseThrow();
        assertThat(stored.state()).isEqualTo(TaskState.PENDING);
        assertThat(stored.attempts()).isZero();
        assertThat(stored.saved()).hasValue("half");
        assertThat(threads()).isEmpty();

        TaskQueue next = started(TaskQueue.builder(store).type("polite", ANY, context -> TaskResult.none()));
        assertThat(next.whenEnded(task.id()).join().attempts()).isEqualTo(1);
        next.close();
    }

    @Test
    void aClosedQueueRefusesTasksAndEndsPendingFutures() {
        TaskQueue queue = started(TaskQueue.builder(store));
        Job task = queue.enqueue(TaskRequest.of("any", "").due(java.time.Instant.MAX));
        CompletableFuture<Job> end = queue.whenEnded(task.id());
        queue.close();
        queue.close();

        assertThat(end).isCompletedExceptionally();
        assertThatThrownBy(() -> queue.enqueue(TaskRequest.of("any", "")))
                .isInstanceOfSatisfying(
                        TaskRefusedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.CLOSED));
        assertThatThrownBy(queue::start).isInstanceOf(IllegalStateException.class);
        assertThat(queue.list(new TaskQuery(Optional.empty(), Optional.empty(), 1)))
                .containsExactly(task);
    }

    @Test
    void aTaskThatIsEnqueuedBeforeTheStartRunsAfterIt() {
        TaskQueue queue = TaskQueue.builder(store)
                .type("works", ANY, context -> TaskResult.none())
                .build();
        Job task = queue.enqueue(TaskRequest.of("works", ""));
        assertThat(threads()).isEmpty();
        queue.start();
        assertThat(queue.whenEnded(task.id()).join().state()).isEqualTo(TaskState.COMPLETED);
        queue.close();
    }

    @Test
    void aDelayedTaskStartsByItself() {
        TaskQueue queue = started(TaskQueue.builder(store).type("works", ANY, context -> TaskResult.none()));
        Job task = queue.enqueue(
                TaskRequest.of("works", "").due(java.time.Instant.now().plusMillis(50)));
        assertThat(queue.whenEnded(task.id()).join().state()).isEqualTo(TaskState.COMPLETED);
        queue.close();
    }
}
