package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.internal.runtime.DaemonThreadPool;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

/**
 * Calls the reconciler of a member at regular intervals on a daemon thread {@code outrigger-restore-plans}. Provides the threads {@code
 * outrigger-restore-stage-N} and {@code outrigger-restore-swap-N} for its work. They end when there is none.
 */
public final class ReconcilerThread implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.backup");
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** How many tables are put in place at the same time. Further tables wait. */
    private static final int MAX_SWAPS = 32;

    /** How many restores have a staging thread. One downloads, and the others wait for it or for their stores. */
    private static final int MAX_RESTORES = 17;

    private final DaemonThreadPool staging = DaemonThreadPool.of("restore-stage", MAX_RESTORES);
    private final DaemonThreadPool swapping = DaemonThreadPool.of("restore-swap", MAX_SWAPS);
    private final Reconciler reconciler;
    private final RepeatingThread thread;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean started = new AtomicBoolean();

    /**
     * Creates the thread without starting it.
     *
     * @param interval between two calls
     * @param reconciler creates the reconciler from an executor for staging and one for all other work
     */
    public ReconcilerThread(Duration interval, BiFunction<Executor, Executor, Reconciler> reconciler) {
        this.reconciler = reconciler.apply(staging, swapping);
        this.thread = new RepeatingThread("outrigger-restore-plans", LOG, interval, () -> {
            this.reconciler.reconcile();
            return interval.toNanos();
        });
    }

    public void start() {
        if (!closed.get() && started.compareAndSet(false, true)) {
            thread.start();
        }
    }

    /** Stops the thread, and waits a limited time for calls of the host, without interrupting them. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        staging.shutdown();
        swapping.shutdown();
        reconciler.stop(); // After the shutdown, so that no new work starts after it.
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        thread.stop(CLOSE_TIMEOUT);
        try {
            boolean staged = staging.close(Duration.ofNanos(deadline - System.nanoTime()));
            boolean swapped = swapping.close(Duration.ofNanos(deadline - System.nanoTime()));
            if (!staged || !swapped) {
                LOG.warn("Work for a restore has not ended in time; it continues at the next start");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
