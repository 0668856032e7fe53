package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.Waits;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.EventLoopScheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Removes this node from the cluster.
 *
 * <pre>
 *   none ── begin ──▶ draining ── drain delay ──▶ leaving ──▶ left
 *                                                    │ ▲
 *                                              fails ▼ │ begin, without a delay
 *                                                   failed
 * </pre>
 *
 * <p>After the first {@code begin}, the node is not ready, permanently. {@link ClusterProvider#leave()} runs on a daemon thread
 * of its own, {@code outrigger-leave}, which first waits for a closed engine to open. Safe for use by any thread.
 */
public final class ClusterLeave {

    private static final Log LOG = Log.of("outrigger.cluster");
    private static final String OPERATION = "cluster.leave";

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** A leave must fail in the end, since only then can an operator force it. */
    private static final int MAX_CHECKS = 60;

    private final ClusterProvider provider;
    private final HostCalls calls;
    private final Runnable drain;
    private final Duration drainDelay;
    private final EventLoopScheduler loop;
    private final AuditLog audit;

    /** Written while holding the lock of this. */
    private volatile State state = State.NONE;

    /** Guarded by this. */
    private boolean closed;

    /** Whether the thread waits for the engine, so that it may be interrupted. Guarded by this. */
    private boolean waiting;

    /** The last started thread. Guarded by this. */
    private @Nullable Thread thread;

    private enum State {
        NONE,
        DRAINING,
        LEAVING,
        LEFT,
        FAILED
    }

    /** Throws if the node may not leave, and an {@link ExecutionException} if the providers have not answered. */
    @FunctionalInterface
    interface Condition {

        /** The condition of a forced leave. */
        Condition NONE = () -> {};

        void require() throws Exception;
    }

    /**
     * @param provider throws a {@link HostCalls.PausedException} instead of leaving while a job pauses the calls
     * @param drain makes the node not ready, permanently
     * @param drainDelay the time between the drain and the call of {@link ClusterProvider#leave()}
     * @param loop runs the timer of that delay
     * @param audit records the start and the result
     */
    public ClusterLeave(
            ClusterProvider provider,
            HostCalls calls,
            Runnable drain,
            Duration drainDelay,
            EventLoopScheduler loop,
            AuditLog audit) {
        this.provider = provider;
        this.calls = calls;
        this.drain = drain;
        this.drainDelay = drainDelay;
        this.loop = loop;
        this.audit = audit;
    }

    /** Tells whether the node is leaving or has left. */
    boolean isLeavingOrLeft() {
        State current = state;
        return current != State.NONE && current != State.FAILED;
    }

    /** Tells whether the last attempt to leave failed. One volatile read. */
    public boolean hasFailed() {
        return state == State.FAILED;
    }

    /**
     * Starts to leave, if necessary. When this method returns, no probe reports the node as ready.
     *
     * @param stillSafe checked if the leave had to wait for the engine, since other replicas may have failed meanwhile
     */
    void begin(Condition stillSafe) {
        Duration delay;
        synchronized (this) {
            if (isLeavingOrLeft() || closed) {
                return;
            }
            // Load balancers have noticed the drain before the first attempt failed.
            delay = state == State.FAILED ? Duration.ZERO : drainDelay;
            drain.run();
            state = State.DRAINING;
        }
        try {
            audit.log(OPERATION, "begun", "the node leaves the cluster in " + delay.toMillis() + " ms");
            loop.schedule(() -> startThread(stillSafe), delay);
        } catch (OutOfMemoryError e) { // The request can be repeated.
            fail(e);
        }
    }

    /** Runs on the event loop. */
    private synchronized void startThread(Condition stillSafe) {
        if (closed || state != State.DRAINING) {
            return;
        }
        state = State.LEAVING;
        try {
            Thread leaving = new Thread(() -> run(stillSafe), "outrigger-leave");
            leaving.setDaemon(true);
            leaving.start();
            thread = leaving;
        } catch (OutOfMemoryError e) { // The process may have no thread left.
            fail(e);
        }
    }

    private void run(Condition stillSafe) {
        try {
            while (!tryLeave()) {
                if (!awaitSafety(stillSafe)) {
                    audit.log(OPERATION, "canceled", "the sidecar was closed before the engine was open again");
                    return;
                }
            }
            finish(State.LEFT);
            audit.log(OPERATION, "done", "this node has left the cluster");
        } catch (Throwable failure) {
            fail(failure); // Whatever the host throws, the node may still be in the cluster.
        }
    }

    /** Returns false if the engine is closed, so that the host was not called. */
    private boolean tryLeave() throws Exception {
        try {
            provider.leave();
            return true;
        } catch (HostCalls.PausedException paused) {
            return false;
        }
    }

    /** Waits for the engine, and checks the risks again. Returns false if the leave was canceled. */
    private boolean awaitSafety(Condition stillSafe) throws Exception {
        LOG.info("This node leaves the cluster once its engine is open again.");
        for (int attempt = 1; awaitEngine(attempt == 1 ? Duration.ZERO : RETRY_DELAY); attempt++) {
            try {
                stillSafe.require();
                return true;
            } catch (ExecutionException unanswered) { // The next job may have closed the engine, or it still recovers.
                if (attempt == MAX_CHECKS) {
                    throw unanswered;
                }
            }
        }
        return false;
    }

    /** Returns false if the leave was canceled. */
    private boolean awaitEngine(Duration delay) {
        try {
            if (setWaiting(true)) {
                Thread.sleep(delay.toMillis());
                calls.awaitOpen();
            }
            return setWaiting(false);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns whether the leave may go on. */
    private synchronized boolean setWaiting(boolean waits) {
        waiting = waits;
        return !closed;
    }

    private void fail(Throwable failure) {
        finish(State.FAILED);
        LOG.error(
                "This node could not leave the cluster, and stays not ready. {}",
                BuiltInProblem.LEAVE_FAILED.action(),
                failure);
        audit.log(OPERATION, "failed", "this node is still in the cluster, or may be");
    }

    private synchronized void finish(State newState) {
        state = newState;
    }

    /**
     * Cancels the call of {@link ClusterProvider#leave()} if it has not started. Otherwise waits until it ends, at most
     * for the timeout. Must be called before the host shuts down. Does not wait if it is called by that method itself.
     */
    public void close(Duration timeout) {
        Thread leaving;
        synchronized (this) {
            closed = true;
            leaving = thread;
            if (leaving != null && waiting) {
                leaving.interrupt();
            }
        }
        if (leaving != null) {
            Waits.join(List.of(leaving), timeout);
        }
    }
}
