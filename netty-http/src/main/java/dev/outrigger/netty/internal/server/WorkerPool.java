package dev.outrigger.netty.internal.server;

import dev.outrigger.concurrent.Waits;
import dev.outrigger.ops.LaneExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads of one lane. They start with the first request, and end after 90 s without one, so that they last from one scrape to the next.
 *
 * <p>New requests are rejected if too many are waiting. Tasks of accepted requests are always accepted, so that the number of
 * waiting tasks is limited by the number of connections.
 */
public final class WorkerPool implements LaneExecutor {

    private static final long KEEP_ALIVE_SECONDS = 90;

    /** How long {@link #close()} waits for idle threads to end. The server has already waited for the handlers. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

    private final ThreadPoolExecutor executor;
    private final int maxQueued;
    private final AtomicInteger number = new AtomicInteger();
    private final List<Thread> workers = new CopyOnWriteArrayList<>();

    private final class Worker extends Thread {

        Worker(Runnable task, String name) {
            super(task, name);
            setDaemon(true);
        }

        /** Registers the thread before starting it, because the executor takes any error here to mean that the thread has not started. */
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // The overridden method takes its lock itself.
        public void start() {
            synchronized (workers) {
                workers.removeIf(thread -> !thread.isAlive());
                workers.add(this);
                super.start();
            }
        }

        WorkerPool pool() {
            return WorkerPool.this;
        }
    }

    WorkerPool(String lane, int threads, int maxQueued) {
        this.maxQueued = maxQueued;
        this.executor = new ThreadPoolExecutor(
                threads,
                threads,
                KEEP_ALIVE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> new Worker(task, "outrigger-" + lane + "-" + number.incrementAndGet()));
        executor.allowCoreThreadTimeOut(true);
    }

    /** Returns whether the caller is a thread of this lane. */
    boolean isCalledOnWorker() {
        return Thread.currentThread() instanceof Worker worker && worker.pool() == this;
    }

    /** Returns whether too many requests wait for a thread. */
    boolean isFull() {
        return executor.getQueue().size() >= maxQueued;
    }

    /** Runs the handler of a new request. Returns false if the lane is full or closed, or the process has no thread left. */
    boolean tryExecute(Runnable task) {
        if (isFull()) {
            return false;
        }
        try {
            executor.execute(task);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            executor.remove(task); // The task may have been queued despite the error.
            return false;
        }
    }

    /**
     * Runs a task of a request that was accepted before.
     *
     * @throws RejectedExecutionException if the lane is closed
     */
    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public synchronized void addSpareThread() {
        executor.setMaximumPoolSize(executor.getMaximumPoolSize() + 1);
        executor.setCorePoolSize(executor.getCorePoolSize() + 1);
    }

    @Override
    public synchronized void removeSpareThread() {
        executor.setCorePoolSize(executor.getCorePoolSize() - 1);
        executor.setMaximumPoolSize(executor.getMaximumPoolSize() - 1);
    }

    @Override
    public boolean isClosed() {
        return executor.isShutdown();
    }

    /** Rejects new tasks, and waits up to 500 ms for the threads. A thread whose handler hangs ends when the handler returns. */
    void close() {
        executor.shutdown();
        Waits.join(workers, CLOSE_TIMEOUT);
    }
}
