package dev.outrigger.internal.health;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** An executor that keeps its tasks until a test runs them. */
public final class ManualExecutor implements Executor {

    private final Deque<Runnable> queue = new ArrayDeque<>();
    private boolean rejecting;
    private boolean failing;

    @Override
    public void execute(Runnable task) {
        if (rejecting) {
            throw new RejectedExecutionException("full");
        }
        if (failing) {
            failing = false;
            throw new OutOfMemoryError("unable to create native thread");
        }
        queue.add(task);
    }

    public int queuedCount() {
        return queue.size();
    }

    public void reject(boolean newRefusing) {
        rejecting = newRefusing;
    }

    /** Lets the next task fail, as if the process had no thread left. */
    public void failOnce() {
        failing = true;
    }

    public void runNext() {
        queue.remove().run();
    }

    public void runAll() {
        while (!queue.isEmpty()) {
            runNext();
        }
    }
}
