package dev.outrigger.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A daemon thread that runs an action repeatedly until it is stopped. If the action fails, the thread logs the error and
 * continues.
 *
 * <p>Safe for use by any thread.
 */
public final class RepeatingThread {

    private final Thread thread;
    private final Log log;
    private final long initialDelay;
    private final long retryDelay;
    private final LongSupplier action;

    /** Records a wake-up. The permit of {@link LockSupport} is not enough, since an action that waits for a lock can consume it. */
    private volatile boolean woken;

    private volatile boolean runsOnceMore;
    private volatile boolean stopped;

    /**
     * Creates a thread that runs the action immediately after the start, and then after the delay that the action returned.
     *
     * @param log where errors of the action are logged
     * @param retryDelay how long to wait after an error
     * @param action returns the nanoseconds until its next run
     */
    public RepeatingThread(String name, Log log, Duration retryDelay, LongSupplier action) {
        this(name, log, Duration.ZERO, retryDelay, action);
    }

    private RepeatingThread(String name, Log log, Duration initialDelay, Duration retryDelay, LongSupplier action) {
        this.thread = new Thread(this::run, name);
        this.log = log;
        this.initialDelay = initialDelay.toNanos();
        this.retryDelay = retryDelay.toNanos();
        this.action = action;
        thread.setDaemon(true);
    }

    /** Creates a thread that waits for the interval before each run of the action, the first included. */
    public static RepeatingThread withInterval(String name, Log log, Duration interval, Runnable action) {
        return new RepeatingThread(name, log, interval, interval, () -> {
            action.run();
            return interval.toNanos();
        });
    }

    /** Starts the thread. Must be called at most once. */
    public void start() {
        thread.start();
    }

    /** Ends the current delay, so that the action runs now. If the action is running, it runs again immediately afterwards. */
    public void wake() {
        woken = true;
        LockSupport.unpark(thread);
    }

    /**
     * Stops the thread without an interrupt, and waits until it has ended. Does not wait if the caller is this thread. If the
     * caller is interrupted, this returns at once and keeps the interrupt flag.
     *
     * @param timeout how long to wait for a running action
     */
    public void stop(Duration timeout) {
        stopped = true;
        wake();
        Waits.join(List.of(thread), timeout);
    }

    /** Lets the action run a last time, and then stops the thread as {@link #stop} does. */
    public void stopAfterLastRun(Duration timeout) {
        runsOnceMore = true;
        stop(timeout);
    }

    private void run() {
        pause(initialDelay);
        while (!stopped) {
            pause(runAction());
        }
        if (runsOnceMore) {
            runAction();
        }
    }

    private void pause(long nanos) {
        LockSupport.parkNanos(this, woken ? 1 : nanos);
        woken = false;
        Thread.interrupted(); // Clears the flag: while it is set, parking returns immediately.
    }

    private long runAction() {
        try {
            return action.getAsLong();
        } catch (RuntimeException | Error failure) {
            report(failure);
            return retryDelay;
        }
    }

    private void report(Throwable failure) {
        try {
            log.error("{} failed and will run again", thread.getName(), failure);
        } catch (OutOfMemoryError e) {
            // The JVM needs memory even to call the log.
        }
    }
}
