package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** A queue without threads: handlers run on the thread of the test when it calls {@link #tick}, with a {@link ManualClock}. */
public final class ManualTaskQueue {

    private final ManualClock clock;
    private final TaskStore store;
    private final List<String> handledPayloads = new CopyOnWriteArrayList<>();
    private final TaskQueue queue;

    private ManualTaskQueue(ManualClock clock, TaskStore store, UnaryOperator<TaskQueueBuilder> settings) {
        this.clock = clock;
        this.store = store;
        TaskQueueBuilder builder =
                TaskQueue.builder(store).clocks(clock, clock).random(() -> 0L).manualTicks(Runnable::run);
        this.queue = settings.apply(builder.type("note", TaskOptions.defaults().concurrency(9), this::recordPayload))
                .build();
        queue.start();
    }

    public static ManualTaskQueue of(UnaryOperator<TaskQueueBuilder> settings) {
        return new ManualTaskQueue(new ManualClock(), new MemoryTaskStore(), settings);
    }

    static ManualTaskQueue withStore(TaskStore store, ManualClock clock, UnaryOperator<TaskQueueBuilder> settings) {
        return new ManualTaskQueue(clock, store, settings);
    }

    /** A handler that records the payload. */
    private TaskResult recordPayload(JobContext context) {
        handledPayloads.add(context.task().payload());
        return TaskResult.none();
    }

    /** Returns a new queue with the same store, as after a crash. */
    ManualTaskQueue reopen(UnaryOperator<TaskQueueBuilder> settings) {
        return new ManualTaskQueue(clock, store, settings);
    }

    public TaskQueue queue() {
        return queue;
    }

    public ManualClock clock() {
        return clock;
    }

    TaskStore store() {
        return store;
    }

    List<String> handledPayloads() {
        return handledPayloads;
    }

    public Job enqueue(String type, String payload) {
        return queue.enqueue(TaskRequest.of(type, payload));
    }

    public void tick() {
        queue.tick();
    }

    void tickAfter(Duration wait) {
        clock.advance(wait);
        queue.tick();
    }

    public Job current(Job task) {
        return queue.find(task.id()).orElseThrow();
    }
}
