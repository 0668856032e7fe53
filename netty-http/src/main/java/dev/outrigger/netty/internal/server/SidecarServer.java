package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.http.RequestNotes;
import dev.outrigger.internal.http.AccessEvent;
import dev.outrigger.internal.http.CallerInfo;
import dev.outrigger.internal.http.ClientStats;
import dev.outrigger.internal.http.LatencyBuckets;
import dev.outrigger.internal.http.LogSubject;
import dev.outrigger.internal.http.Outcome;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.Waits;
import dev.outrigger.internal.text.EditDistance;
import dev.outrigger.netty.SidecarStartException;
import dev.outrigger.netty.internal.http1.EncodedResponse;
import dev.outrigger.netty.internal.http1.FramingHeaders;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import dev.outrigger.netty.internal.http1.RequestParser;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * An HTTP server: its listeners and their connections on one event loop.
 *
 * <p>Created by {@link #bind}. Any thread may close it, except the event loop.
 */
public final class SidecarServer {

    private static final Log LOG = Log.of("outrigger.sidecar");

    /** How long {@link #close} waits for each step on the event loop, which may be blocked. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final EventLoopHolder eventLoopHolder;
    private final EventLoop eventLoop;
    private final List<HttpListener> listeners;
    private final PeriodicTasks ticker;

    private SidecarServer(EventLoopHolder eventLoopHolder, List<HttpListener> listeners, LongPredicate healthTick) {
        this.eventLoopHolder = eventLoopHolder;
        this.eventLoop = eventLoopHolder.eventLoop();
        this.listeners = listeners;
        this.ticker = new PeriodicTasks(eventLoop, listeners.get(0).clock(), List.of(step -> tick(), healthTick));
    }

    /**
     * Binds addresses and starts to accept connections. If that fails, closes the event loop too.
     *
     * @param listenerConfigs the listeners, of which the first must have an IP address
     * @param first the channel for the first listener
     * @param healthTick a task of the {@link PeriodicTasks}; must not block
     * @throws SidecarStartException if one of the addresses cannot be bound; then none is
     */
    public static SidecarServer bind(
            List<ListenerConfig> listenerConfigs, ListenerChannel first, LongPredicate healthTick) {
        return OneShotNettyThread.call(() -> bindAll(listenerConfigs, first, healthTick));
    }

    private static SidecarServer bindAll(
            List<ListenerConfig> listenerConfigs, ListenerChannel first, LongPredicate healthTick) {
        List<HttpListener> listeners = new ArrayList<>();
        EventLoopHolder eventLoopHolder = first.eventLoopHolder();
        EventLoop eventLoop = eventLoopHolder.eventLoop();
        try {
            listeners.add(HttpListener.bindTcp(listenerConfigs.get(0), first));
            for (ListenerConfig config : listenerConfigs.subList(1, listenerConfigs.size())) {
                listeners.add(HttpListener.bind(config, eventLoopHolder));
            }
        } catch (RuntimeException | Error e) {
            listeners.forEach(HttpListener::stopAccepting);
            eventLoop
                    .submit(() -> listeners.forEach(HttpListener::closeConnections))
                    .awaitUninterruptibly();
            eventLoopHolder.close();
            throw e;
        }
        SidecarServer server = new SidecarServer(eventLoopHolder, List.copyOf(listeners), healthTick);
        Runnable start = server::startPeriodicTasks;
        eventLoop.execute(eventLoopHolder.ownedGroup().isPresent() ? new EventLoopRunner(eventLoop, start) : start);
        return server;
    }

    /** Returns the classes to load before the first request, so that they are not loaded on the event loop or initialised with a full heap. */
    public static List<Class<?>> classesOfARequest() {
        return List.of(
                AccessEvent.class,
                ArrayBodyWriter.class,
                CallerInfo.class,
                ClientStats.class,
                ConnectionCloser.class,
                ConnectionState.class,
                ConnectionTasks.class,
                EditDistance.class,
                EncodedResponse.class,
                Endpoint.class,
                FramingHeaders.class,
                HandlerInvoker.class,
                HttpConnection.class,
                HttpExchange.class,
                LatencyBuckets.class,
                LogSubject.class,
                NetUtil.class,
                Outcome.class,
                Permission.class,
                Principal.class,
                ProxyHeaderHandler.class,
                ReceiveBuffer.class,
                RemotePeer.class,
                RequestHead.class,
                RequestNotes.class,
                RequestParser.class,
                ResponseWriter.class,
                SendBuffer.class,
                SlowReaderDetector.class,
                PeriodicTasks.class);
    }

    private void startPeriodicTasks() {
        connections().forEach(registry -> registry.setTicker(ticker));
        ticker.start();
    }

    /** Returns whether a listener needs fast ticks. */
    private boolean tick() {
        boolean fast = false;
        for (HttpListener listener : listeners) {
            fast |= listener.tick();
        }
        return fast;
    }

    /** Reserves the spare file descriptors of all listeners. Waits for that, because the host may use up all descriptors right after the start. */
    public void keepSpareDescriptors() {
        SpareDescriptors.loadClasses();
        runOnEventLoop(CLOSE_TIMEOUT, () -> listeners.forEach(HttpListener::keepSpares));
    }

    /** Returns the addresses on which the server listens, in their order, with the ports that the system chose for those set to 0. */
    public List<SocketAddress> addresses() {
        return listeners.stream().map(HttpListener::address).toList();
    }

    /** Returns whether the caller is the event loop. It serves all connections, so it must not wait for them. */
    public boolean isCalledOnEventLoop() {
        return eventLoop.inEventLoop();
    }

    /** Closes each connection after its next response. */
    public void drain() {
        try {
            eventLoop.execute(() -> connections().forEach(ConnectionRegistry::drain));
        } catch (RejectedExecutionException e) {
            LOG.debug("The event loop has ended, and all connections with it");
        }
    }

    /**
     * Ends event streams, and waits until no request is in progress. New requests are answered meanwhile. Then closes the
     * listeners and the remaining connections.
     *
     * @param timeout the longest time to wait for requests in progress
     */
    public void close(Duration timeout) {
        drain();
        awaitBusyConnections(timeout);
        OneShotNettyThread.close(this::closeAll);
    }

    private void closeAll() {
        listeners.forEach(HttpListener::stopAccepting);
        boolean closed = runOnEventLoop(CLOSE_TIMEOUT, () -> {
            ticker.stop();
            listeners.forEach(HttpListener::closeConnections);
        });
        if (!closed && !eventLoop.isShuttingDown()) {
            LOG.warn(
                    "Connections may still be open: the event loop did not close them within 1 s. Look in a thread dump for a handler that blocks it.");
        }
        // A shared event loop keeps running. Waits until it has closed the connections, which needs the worker pools.
        runOnEventLoop(CLOSE_TIMEOUT, () -> {});
        eventLoopHolder.close();
    }

    private void awaitBusyConnections(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        AtomicInteger busy = new AtomicInteger();
        // Requests in progress get their time even after an interrupt.
        Waits.uninterruptiblyWhile(
                () -> runOnEventLoop(timeout, () -> busy.set(countBusyConnections()))
                        && busy.get() > 0
                        && System.nanoTime() - deadline < 0,
                () -> TimeUnit.MILLISECONDS.sleep(20));
    }

    /** Also ends the event streams that have started since {@link #close}. */
    private int countBusyConnections() {
        connections().forEach(ConnectionRegistry::endEventStreams);
        return connections().mapToInt(ConnectionRegistry::busyCount).sum();
    }

    private Stream<ConnectionRegistry> connections() {
        return listeners.stream().map(HttpListener::connections);
    }

    /**
     * Runs a task and waits for it. Returns false if the event loop is blocked or has ended. An event loop of the host can end before the
     * sidecar is closed.
     */
    private boolean runOnEventLoop(Duration timeout, Runnable task) {
        try {
            Future<?> done = eventLoop.submit(task);
            return done.awaitUninterruptibly(timeout.toMillis()) && done.isSuccess();
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}
