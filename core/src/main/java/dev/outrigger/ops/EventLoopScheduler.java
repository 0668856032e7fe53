package dev.outrigger.ops;

import java.time.Duration;

/**
 * The event loop that runs the handlers of {@link dev.outrigger.http.Lane#LOOP}: one thread, which also runs the tasks
 * that are submitted here.
 */
public interface EventLoopScheduler {

    /**
     * Runs the task on the event loop as soon as possible. After the loop has shut down, the task runs at once or
     * never. Called on any thread.
     */
    void execute(Runnable task);

    /** Runs the task on the event loop after the delay, unless it is canceled before. Called on any thread. */
    Timer schedule(Runnable task, Duration delay);

    /** A scheduled task. */
    @FunctionalInterface
    interface Timer {

        /** Cancels the task and releases it. Has no effect after the task has started. Called on any thread. */
        void cancel();
    }
}
