package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class StoreWaitsTest {

    private static final StoreException OUTAGE = new StoreException(StoreException.Kind.WAIT, "No answer.");

    private static ManualTaskQueue failingWith(TaskFailure... failures) {
        Deque<TaskFailure> left = new ArrayDeque<>(List.of(failures));
        return ManualTaskQueue.of(builder -> builder.type("fail", TaskOptions.defaults(), task -> {
            throw left.remove();
        }));
    }

    @Test
    void theCauseOfAnErrorDecidesAndNotItsText() {
        ManualTaskQueue manual = failingWith(
                TaskFailure.waiting("Other words.", OUTAGE), TaskFailure.waiting(OUTAGE.describe(), new IOException()));
        Job task = manual.enqueue("fail", "");

        manual.tick();
        assertThat(manual.current(task).storeFault().isOutage()).isTrue();
        manual.tickAfter(Duration.ofMinutes(1));
        assertThat(manual.current(task).storeFault().isOutage()).isFalse();
    }

    @Test
    void theKindOfFailureSurvivesARestart() {
        ManualTaskQueue manual = failingWith(TaskFailure.waiting("Other words.", OUTAGE));
        Job task = manual.enqueue("fail", "");
        manual.tick();

        assertThat(manual.reopen(builder -> builder).current(task).storeFault().isOutage())
                .isTrue();
    }

    @Test
    void aPhaseWithTheWordsOfAWaitIsNoWait() {
        AtomicReference<TaskQueue> queue = new AtomicReference<>();
        List<Boolean> stalled = new ArrayList<>();
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("host", TaskOptions.defaults(), task -> {
            task.progress(TaskProgress.ofPhase("waits for the store to open"));
            stalled.add(queue.get().isStalled(queue.get().find(task.task().id()).orElseThrow()));
            return TaskResult.none();
        }));
        queue.set(manual.queue());
        manual.enqueue("host", "");

        manual.tick();

        assertThat(stalled).containsExactly(false);
    }
}
