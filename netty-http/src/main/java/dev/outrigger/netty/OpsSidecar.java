package dev.outrigger.netty;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.file.FileWatch;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.probe.HealthRoutes;
import dev.outrigger.internal.probe.VerdictNotifier;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.netty.internal.server.SidecarServer;
import dev.outrigger.netty.internal.server.WorkerPools;
import dev.outrigger.ops.Registrar.ShutdownHook;
import dev.outrigger.ops.Registrar.StartHook;
import dev.outrigger.ops.SidecarContext;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The ops sidecar of a node: a small HTTP server in the node's own process. It serves the node's health to load balancers, its metrics
 * to Prometheus, and routes for operators.
 *
 * <p>The host builds, starts and closes it, and has nothing to do in between:
 *
 * <pre>{@code
 * try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
 *         .listen("0.0.0.0", 8080)
 *         .check("engine", liveness(), () -> engine.workersAlive() ? healthy() : unhealthy("worker died"))
 *         .shards(engine.shardProvider())
 *         .start()) {
 *     engine.run();
 * }
 * }</pre>
 *
 * <p>Its states are STARTING, RUNNING, DRAINING and CLOSED, in this order. Safe for use by any thread. All its threads are daemons
 * named {@code outrigger-…}, and end when it closes.
 */
public final class OpsSidecar implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.sidecar");

    /** How long {@link #close()} waits for requests in flight. */
    static final Duration IN_FLIGHT_TIMEOUT = Duration.ofSeconds(5);

    private final Parts parts;
    private final AtomicReference<@Nullable Thread> closer = new AtomicReference<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Released when one caller has waited for the drain delay, so that other callers need not wait again. */
    private final CountDownLatch drained = new CountDownLatch(1);

    OpsSidecar(Parts parts) {
        this.parts = parts;
    }

    /** The running parts of a sidecar, and the settings that {@link #close()} needs. */
    record Parts(
            HealthMonitor monitor,
            HealthRoutes health,
            List<VerdictNotifier> verdictNotifiers,
            SidecarServer server,
            WorkerPools workerPools,
            ClusterModule cluster,
            LogQueue.Lease logLease,
            FileWatch fileWatch,
            DiagnosticsModule diagnostics,
            SidecarContext context,
            List<ShutdownHook> shutdownHooks,
            Duration drainDelay) {}

    /**
     * Creates a builder.
     *
     * @param nodeId names the node in every response: 1 to 128 visible ASCII characters
     * @throws IllegalArgumentException if it is blank, too long or not printable
     */
    public static OpsSidecarBuilder builder(String nodeId) {
        return new OpsSidecarBuilder(new SidecarConfig(nodeId));
    }

    /**
     * Calls the listeners of the verdict from now on, runs the start hooks, and logs the address. If a hook fails, closes the sidecar
     * without a delay, since no load balancer has seen it yet.
     */
    void runStartHooks(List<StartHook> hooks) {
        try {
            for (VerdictNotifier notifier : parts.verdictNotifiers) {
                notifier.start();
            }
            for (StartHook hook : hooks) {
                hook.run(parts.context);
            }
            parts.diagnostics.start();
        } catch (Throwable e) { // The host's code may throw an Error too, which must not leave a port open.
            close(Duration.ZERO);
            throw e;
        }
        StringJoiner addresses = new StringJoiner(", ");
        for (SocketAddress address : addresses()) {
            addresses.add(toString(address));
        }
        LOG.info("{}: the sidecar listens on {}", parts.context.nodeId(), addresses);
    }

    private static String toString(SocketAddress address) {
        return address instanceof InetSocketAddress ip ? NetUtil.toSocketAddressString(ip) : address.toString();
    }

    /** Returns the main address on which the sidecar listens, with the port that the system chose if it was set to 0. */
    public InetSocketAddress address() {
        return (InetSocketAddress) addresses().get(0);
    }

    /**
     * Returns all addresses on which the sidecar listens: first the main one, then those of the {@linkplain OpsSidecarBuilder#listener
     * listeners} in their order. Each is an {@link InetSocketAddress} or a {@link java.net.UnixDomainSocketAddress}.
     */
    public List<SocketAddress> addresses() {
        return parts.server.addresses();
    }

    /** Returns the liveness verdict that {@code /health} answers with now. */
    public HealthStatus status() {
        return parts.health.report().status();
    }

    /** Returns whether {@code /ready} answers 200 now. */
    public boolean isReady() {
        return parts.health.report().isReady();
    }

    /**
     * Returns why the node is not ready, in the words of {@code /ready}: {@code starting}, {@code draining}, {@code gate:NAME},
     * {@code check:NAME}, {@code pause:ID}, {@code shards}, {@code monitor_stalled}. Empty if it is ready.
     */
    public List<String> notReadyReasons() {
        return parts.health.report().reasons();
    }

    /**
     * Runs all checks and reads the shards now, and returns when the probes answer from these calls. A test can thus
     * change the state of its host, call this method and assert, without polling.
     *
     * <p>Each check is called once on its usual thread, and its interval begins anew. That call counts towards
     * {@code fall} and {@code rise} like any other, including the one at the start. A call that takes too long counts
     * as its timeout. Threads that call this method at the same time may share the calls.
     *
     * <p>No check runs twice at once, so the new call waits for a running one. If that hangs for another timeout, this
     * method returns without a new call, and the probes show the timeout. So it takes at most about twice the longest
     * timeout. Connectivity probes that are not required, and the health of other members, keep their own schedule.
     * While the {@linkplain OpsSidecarBuilder#pauseHostCalls calls of the host are paused}, only the library's own
     * checks run, and this method does not wait for the pause to end.
     *
     * @throws IllegalStateException if it is called on the event loop, by a check or by the shard provider; or if the
     *     sidecar is closed or its checks have stalled, also while this method waits
     * @throws InterruptedException if the caller is interrupted. The checks still run
     */
    public void runChecks() throws InterruptedException {
        if (parts.server.isCalledOnEventLoop()) {
            throw new IllegalStateException(
                    "The event loop cannot wait for the checks, because no probe would be answered meanwhile. Call this method from another thread.");
        }
        parts.health.runChecks();
    }

    /**
     * Takes the node out of traffic: {@code /ready} and {@code /health/quick} answer 503 from now on, whatever the checks return.
     * All other routes work as before until {@link #close()}.
     */
    public void drain() {
        parts.monitor.drain();
        parts.server.drain();
    }

    /**
     * {@linkplain #drain() Drains}, and waits for the {@linkplain OpsSidecarBuilder#drainDelay drain delay}. A later
     * {@link #close()} does not wait again. If a framework stops the host's servers, call this method before they stop,
     * and close the sidecar afterwards. Liveness probes and scrapes are then answered until the end.
     *
     * <p>When this method returns, the sidecar has {@linkplain OpsSidecarBuilder#pauseHostCalls ceased to call} the
     * host, so the host may close its engine. Backups go on until {@code close()}, so close them before the engine.
     * The node is no longer live if the sidecar is still open 30 minutes later.
     *
     * <p>An interrupt ends only the drain delay, and the interrupt flag stays set. If a handler or other code on the event
     * loop calls this method, it drains without waiting.
     */
    public void drainAndWait() {
        if (mustNotWait()) {
            drain();
            parts.monitor.beginShutdown();
            return;
        }
        boolean interrupted = drainOnce(parts.drainDelay);
        if (!interrupted) {
            drained.countDown();
        }
        parts.monitor.beginShutdown();
        awaitHostCalls(System.nanoTime());
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes with the configured {@link OpsSidecarBuilder#drainDelay drain delay}; see {@link #close(Duration)}. */
    @Override
    public void close() {
        close(parts.drainDelay);
    }

    /**
     * Closes the sidecar, and returns when that is done. First the sidecar drains, and keeps answering during the delay
     * so that load balancers notice. Then it stops installed backups, {@linkplain OpsSidecarBuilder#pauseHostCalls ceases
     * to call} the host, runs the host's shutdown hooks, waits up to 5 s for requests in flight, closes the port, and
     * waits up to 2 s for the log. If the event loop is blocked, this method still returns after a few seconds. The port
     * then closes as soon as the event loop runs again.
     *
     * <p>A second call waits for the first call to finish, but at most for its own delay plus 10 s. A call from a
     * shutdown hook does not wait. An interrupt of the caller ends the delay early, and has no other effect.
     *
     * <p>There is no delay if neither {@code /ready} nor {@code /health/quick} has ever answered 200, or if
     * {@link #drainAndWait()} has waited for it.
     *
     * <p>A handler must not wait for the end of its own request. So if a handler or other code on the event loop calls
     * this method, it returns at once, and a thread {@code outrigger-close} does the work.
     *
     * @param delay how long load balancers have to notice, at least 0
     * @throws IllegalArgumentException if the delay is negative
     */
    public void close(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("delay: " + delay + " (expected: >= 0)");
        }
        if (mustNotWait()) {
            Thread thread = new Thread(() -> close(delay), "outrigger-close");
            thread.setDaemon(true);
            thread.start();
            return;
        }
        if (!closer.compareAndSet(null, Thread.currentThread())) {
            if (!Thread.currentThread().equals(closer.get())) {
                awaitClosed(delay.plus(IN_FLIGHT_TIMEOUT.multipliedBy(2)));
            }
            return;
        }
        boolean interrupted = drainOnce(delay);
        drained.countDown();
        attempt(() -> parts.cluster.close(IN_FLIGHT_TIMEOUT));
        long stoppedAt = System.nanoTime();
        stopHost(stoppedAt);
        attempt(() -> parts.server.close(IN_FLIGHT_TIMEOUT));
        attempt(parts.workerPools::close);
        attempt(parts.fileWatch::close);
        attempt(parts.monitor::close);
        attempt(() -> awaitHostCalls(stoppedAt)); // A host without hooks stops its engine after this method.
        parts.verdictNotifiers.forEach(notifier -> attempt(notifier::close));
        attempt(parts.diagnostics::close);
        attempt(() -> LOG.info("{}: the sidecar is closed", parts.context.nodeId()));
        attempt(parts.logLease::close);
        closed.countDown();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean mustNotWait() {
        return parts.server.isCalledOnEventLoop() || parts.workerPools.isCalledOnWorker();
    }

    private boolean drainOnce(Duration delay) {
        return drained.getCount() == 0 ? Thread.interrupted() : drainFor(delay);
    }

    /** Drains, and gives load balancers time to notice. Returns whether the thread was interrupted, and clears that flag. */
    private boolean drainFor(Duration delay) {
        attempt(this::drain);
        if (!parts.health.mayHaveTraffic()) {
            attempt(() -> LOG.info(
                    "{}: the sidecar skips the drain delay, since the node was never ready", parts.context.nodeId()));
            return Thread.interrupted();
        }
        attempt(() -> LOG.info(
                "{}: the sidecar drains for {} ms", parts.context.nodeId(), TimeUnit.MILLISECONDS.convert(delay)));
        return awaitDrained(delay);
    }

    /** Runs one step of closing. If it fails, for lack of memory for example, the other parts are closed anyway. */
    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            LOG.error("A part of the sidecar could not be closed", e);
        }
    }

    /**
     * Waits until this delay or that of another caller is over, and returns whether the thread was interrupted. Clears the interrupt flag,
     * because neither the shutdown hooks nor the requests in flight may see it.
     */
    private boolean awaitDrained(Duration delay) {
        try {
            // Unlike toNanos(), convert() never overflows.
            drained.await(TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
            return Thread.interrupted();
        } catch (InterruptedException e) {
            return true;
        }
    }

    /** Ends all that the library does with the engine, and then runs the host's hooks. Running calls and jobs are awaited at the same time. */
    private void stopHost(long begin) {
        attempt(parts.monitor::beginShutdown);
        runShutdownHooks(true);
        attempt(() -> {
            if (parts.shutdownHooks.stream().anyMatch(hook -> !(hook instanceof LibraryRegistrar.Hook))) {
                awaitHostCalls(begin);
            }
        });
        runShutdownHooks(false);
    }

    private void awaitHostCalls(long sinceNanos) {
        try {
            parts.monitor.hostCalls().awaitRunning(sinceNanos);
        } catch (InterruptedException e) {
            parts.monitor.hostCalls().giveUpWaiting();
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the hooks of the library, or those of the host, in reverse order. */
    private void runShutdownHooks(boolean ofLibrary) {
        for (int i = parts.shutdownHooks.size() - 1; i >= 0; i--) {
            ShutdownHook hook = parts.shutdownHooks.get(i);
            try {
                if ((hook instanceof LibraryRegistrar.Hook) == ofLibrary) {
                    hook.run();
                }
            } catch (Throwable e) { // The host's code; the other parts must close anyway.
                LOG.error("A whenDrained hook failed; the shutdown continues", e);
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private void awaitClosed(Duration timeout) {
        try {
            if (!closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.debug("Another thread is still closing the sidecar after {}", timeout);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
