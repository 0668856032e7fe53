package dev.outrigger.ops.cluster;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.concurrent.Waits;
import dev.outrigger.health.internal.BuiltInProblem;
import dev.outrigger.log.Log;
import dev.outrigger.ops.AuditLog;
import dev.outrigger.ops.EventLoopScheduler;
import java.time.Duration;
import java.util.List;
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
 * of its own, {@code outrigger-leave}. Safe for use by any thread.
 */
public final class ClusterLeave {

    private static final Log LOG = Log.of("outrigger.cluster");
    private static final String OPERATION = "cluster.leave";

    private final ClusterProvider provider;
    private final Runnable drain;
    private final Duration drainDelay;
    private final EventLoopScheduler loop;
    private final AuditLog audit;

    /** Written while holding the lock of this. */
    private volatile State state = State.NONE;

    /** Guarded by this. */
    private boolean closed;

    /** The last started thread. Guarded by this. */
    private @Nullable Thread thread;

    private enum State {
        NONE,
        DRAINING,
        LEAVING,
        LEFT,
        FAILED
    }

    /**
     * @param drain makes the node not ready, permanently
     * @param drainDelay the time between the drain and the call of {@link ClusterProvider#leave()}
     * @param loop runs the timer of that delay
     * @param audit records the start and the result
     */
    public ClusterLeave(
            ClusterProvider provider, Runnable drain, Duration drainDelay, EventLoopScheduler loop, AuditLog audit) {
        this.provider = provider;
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

    /** Starts to leave, if necessary. When this method returns, no probe reports the node as ready. */
    void begin() {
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
            loop.schedule(this::startThread, delay);
        } catch (OutOfMemoryError e) { // The request can be repeated.
            fail(e);
        }
    }

    /** Runs on the event loop. */
    private synchronized void startThread() {
        if (closed || state != State.DRAINING) {
            return;
        }
        state = State.LEAVING;
        try {
            Thread leaving = new Thread(this::run, "outrigger-leave");
            leaving.setDaemon(true);
            leaving.start();
            thread = leaving;
        } catch (OutOfMemoryError e) { // The process may have no thread left.
            fail(e);
        }
    }

    private void run() {
        try {
            provider.leave();
            finish(State.LEFT);
            audit.log(OPERATION, "done", "this node has left the cluster");
        } catch (Throwable failure) {
            fail(failure); // Whatever the host throws, the node may still be in the cluster.
        }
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
        }
        if (leaving != null) {
            Waits.join(List.of(leaving), timeout);
        }
    }
}
