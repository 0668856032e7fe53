package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.runtime.DaemonThreadPool;
import dev.outrigger.ops.LaneExecutor;
import java.time.Duration;

/**
 * Admits requests to the threads of one lane. New requests are rejected if too many are waiting. Tasks of accepted requests are always
 * accepted, so that the number of waiting tasks is limited by the number of connections.
 */
public final class BoundedLane implements LaneExecutor {

    /** How long {@link #close()} waits for idle threads to end. The server has already waited for the handlers. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

    private final DaemonThreadPool pool;
    private final int maxQueued;

    BoundedLane(String lane, int threads, int maxQueued) {
        this.pool = DaemonThreadPool.lasting(lane, threads);
        this.maxQueued = maxQueued;
    }

    /** Returns whether the caller is a thread of this lane. */
    boolean isCalledOnWorker() {
        return pool.owns(Thread.currentThread());
    }

    /** Returns whether too many requests wait for a thread. */
    boolean isFull() {
        return pool.waiting() >= maxQueued;
    }

    /** Runs the handler of a new request. Returns false if the lane is full or closed, or the process has no thread left. */
    boolean tryExecute(Runnable task) {
        return !isFull() && pool.tryExecute(task);
    }

    /** Runs a task of a request that was accepted before. */
    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    @Override
    public void addSpareThread() {
        pool.grow();
    }

    @Override
    public void removeSpareThread() {
        pool.shrink();
    }

    @Override
    public boolean isClosed() {
        return pool.isShutdown();
    }

    /** Rejects new tasks, and waits up to 500 ms for the threads. A thread whose handler hangs ends when the handler returns. */
    void close() {
        try {
            pool.close(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
