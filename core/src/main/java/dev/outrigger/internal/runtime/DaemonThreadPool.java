package dev.outrigger.internal.runtime;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Daemon threads {@code outrigger-NAME-1} and so on, which end when they are idle. Safe for use by any thread. */
public final class DaemonThreadPool implements Executor {

    private static final long IDLE_SECONDS = 2;

    /** Longer than common intervals of checks and scrapes, since starting a thread costs more than most of their calls. */
    private static final long LONG_IDLE_SECONDS = 90;

    private final String name;
    private final ThreadPoolExecutor pool;

    /** The last thread with each number. Weak, since a thread that the system could not start never ends. Guarded by itself. */
    private final Map<Integer, WeakReference<Thread>> threads = new TreeMap<>();

    private DaemonThreadPool(
            String name, int coreThreads, int maxThreads, long idleSeconds, BlockingQueue<Runnable> queue) {
        this.name = name;
        this.pool =
                new ThreadPoolExecutor(coreThreads, maxThreads, idleSeconds, TimeUnit.SECONDS, queue, this::newThread);
        pool.allowCoreThreadTimeOut(true);
    }

    /** Returns a pool that starts each task at once, so that one that hangs delays no other. Idle threads last 90 s, so it must be closed. */
    public static DaemonThreadPool unbounded(String name) {
        return new DaemonThreadPool(name, 0, Integer.MAX_VALUE, LONG_IDLE_SECONDS, new SynchronousQueue<>());
    }

    /** Returns a pool in which tasks wait for one of its threads. Idle threads last 2 s. */
    public static DaemonThreadPool of(String name, int maxThreads) {
        return new DaemonThreadPool(name, maxThreads, maxThreads, IDLE_SECONDS, new LinkedBlockingQueue<>());
    }

    /** Returns a pool as {@link #of} does, whose idle threads last 90 s, so it must be closed. */
    public static DaemonThreadPool lasting(String name, int maxThreads) {
        return new DaemonThreadPool(name, maxThreads, maxThreads, LONG_IDLE_SECONDS, new LinkedBlockingQueue<>());
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** Runs a task. Returns false if the pool is shut down, or the process has no thread left. */
    public boolean tryExecute(Runnable task) {
        try {
            pool.execute(task);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            pool.remove(task); // The task may have been queued despite the error.
            return false;
        }
    }

    /** Returns how many tasks wait for a thread. */
    public int waiting() {
        return pool.getQueue().size();
    }

    /** Allows a bounded pool one more thread. */
    public synchronized void grow() {
        pool.setMaximumPoolSize(pool.getMaximumPoolSize() + 1);
        pool.setCorePoolSize(pool.getCorePoolSize() + 1);
    }

    /** Undoes {@link #grow}. */
    public synchronized void shrink() {
        pool.setCorePoolSize(pool.getCorePoolSize() - 1);
        pool.setMaximumPoolSize(pool.getMaximumPoolSize() - 1);
    }

    public boolean owns(Thread thread) {
        return started().contains(thread);
    }

    public boolean isShutdown() {
        return pool.isShutdown();
    }

    /** Reuses the numbers of ended threads, so that the names stay short. */
    Thread newThread(Runnable task) {
        synchronized (threads) {
            int number = 1;
            while (isInUse(threads.get(number))) {
                number++;
            }
            Thread thread = new Thread(task, "outrigger-" + name + "-" + number);
            thread.setDaemon(true);
            threads.put(number, new WeakReference<>(thread));
            return thread;
        }
    }

    /** A thread that is not started yet is in use too. */
    private static boolean isInUse(@Nullable WeakReference<Thread> last) {
        Thread thread = last == null ? null : last.get();
        return thread != null && thread.getState() != Thread.State.TERMINATED;
    }

    /** Accepts no more tasks. Those that wait for a thread still run. */
    public void shutdown() {
        pool.shutdown();
    }

    /**
     * Accepts no more tasks, and waits until the threads have ended. Interrupts no task.
     *
     * @param timeout how long to wait for all threads together
     * @return whether all tasks have ended
     */
    public boolean close(Duration timeout) throws InterruptedException {
        pool.shutdown();
        long deadline = System.nanoTime() + timeout.toNanos();
        // The pool reports that it has terminated just before its last thread has ended, so join the threads.
        for (Thread thread : started()) {
            if (!thread.equals(Thread.currentThread())) {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
            }
        }
        return pool.isTerminated();
    }

    /** Accepts no more tasks, drops those that wait for a thread, and interrupts the others. Never for tasks that call the host. */
    public void shutdownNow() {
        pool.shutdownNow();
    }

    /**
     * Accepts no more tasks, and waits without a limit until the threads have ended. For a caller that releases what the tasks use. An
     * interrupt does not end the wait, and its flag is set afterwards.
     *
     * @param onInterrupt should make the tasks end soon
     */
    public void join(Runnable onInterrupt) {
        pool.shutdown();
        boolean interrupted = false;
        boolean ended = false;
        while (!ended) {
            try {
                pool.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
                for (Thread thread : started()) {
                    thread.join();
                }
                ended = true;
            } catch (InterruptedException e) {
                interrupted = true;
                onInterrupt.run();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Thread> started() {
        synchronized (threads) {
            return threads.values().stream()
                    .map(WeakReference::get)
                    .filter(Objects::nonNull)
                    .toList();
        }
    }
}
