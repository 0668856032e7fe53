package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Access;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.AuditEvent;
import dev.outrigger.internal.http.CallerInfo;
import dev.outrigger.internal.http.ClientTable;
import dev.outrigger.internal.http.LogSubject;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.metrics.RequestMetrics;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.netty.internal.http1.HttpLimits;
import dev.outrigger.netty.internal.http1.RequestIds;
import dev.outrigger.testing.Systems;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadEventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** A server with the routes of a test. Its wall clock is fixed, and the test advances its monotonic clock. */
public final class TestServer implements AutoCloseable {

    static final Instant NOW = Instant.parse("2026-11-21T03:00:00Z");

    /** The {@code Date} header line of every response. */
    static final String DATE = "Date: Sat, 21 Nov 2026 03:00:00 GMT\r\n";

    /** Answers {@code pong} on the event loop. */
    static final Route PING_ROUTE =
            Route.get("/ping").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> Response.text(200, "pong"));

    /** A request for {@link #PING_ROUTE}. */
    static final String PING = "GET /ping HTTP/1.1\r\nHost: a\r\n\r\n";

    /** A request for {@link #PING_ROUTE} after which the server closes the connection. */
    static final String LAST_PING = "GET /ping HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** Allows every request. The server's host name is {@code a}. */
    public static final AccessControl ALLOW_ALL =
            new AccessControl(AddressFilter.NONE, Optional.empty(), false, Set.of("a"), "test");

    private static final int MAX_CONNECTIONS = 256;

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicReference<Instant> now = new AtomicReference<>(NOW);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final WorkerPools workerPools = new WorkerPools(256);
    private final ConnectionRegistry connections;
    private final ClientTable clients;
    private final CachedClock clock = new CachedClock(nanos::get, now::get);
    private final EventLoopHolder eventLoopHolder;
    private final SidecarServer server;

    private TestServer(
            InetSocketAddress address,
            EventLoopTransport transport,
            AccessControl accessControl,
            Optional<TlsHandlerFactory> tls,
            int maxConnections,
            List<Route> routes) {
        if (transport == EventLoopTransport.EPOLL) {
            Systems.assumeLinux("epoll");
        }
        RequestMetrics metrics = new RequestMetrics(
                "test", Stream.of(Method.values()).map(Method::label).toList());
        RouteTable table = RouteTable.of("", routes);
        this.clients = new ClientTable(RequestRecorder.templates(table));
        EndpointTable endpointTable = new EndpointTable(table, metrics, new AuthPolicy(Set.of(), false));
        this.connections = new ConnectionRegistry(maxConnections);
        ListenerContext context = new ListenerContext(
                HttpLimits.DEFAULT,
                connections,
                new AuditBacklog(maxConnections),
                new UnsentResponseLimit(),
                new Dispatcher(endpointTable, accessControl),
                workerPools,
                clock,
                new RequestIds(() -> 0), // The responses must be the same each time.
                new RateLimitedWarnings(clock),
                new RequestRecorder(Optional.of(clients), metrics, clock, InstantSource.fixed(NOW)));
        this.eventLoopHolder = EventLoopHolder.owned(transport);
        this.server = SidecarServer.bind(
                List.of(new ListenerConfig(new BindAddress.Tcp(address), context, tls)),
                ListenerChannel.openTcp(eventLoopHolder),
                step -> false);
    }

    public static TestServer withRoutes(Route... routes) {
        return withTransport(EventLoopTransport.best(), routes);
    }

    static TestServer withTransport(EventLoopTransport transport, Route... routes) {
        return new TestServer(ANY_PORT, transport, ALLOW_ALL, Optional.empty(), MAX_CONNECTIONS, List.of(routes));
    }

    static TestServer withAddress(InetSocketAddress address, EventLoopTransport transport) {
        return new TestServer(address, transport, ALLOW_ALL, Optional.empty(), MAX_CONNECTIONS, List.of());
    }

    static TestServer withMaxConnections(int max, Route... routes) {
        return new TestServer(ANY_PORT, EventLoopTransport.best(), ALLOW_ALL, Optional.empty(), max, List.of(routes));
    }

    static TestServer withMaxConnections(int max, Authenticator authenticator, Route... routes) {
        AccessControl access =
                new AccessControl(AddressFilter.NONE, Optional.of(authenticator), false, Set.of(), "test");
        return new TestServer(ANY_PORT, EventLoopTransport.best(), access, Optional.empty(), max, List.of(routes));
    }

    static TestServer withAuthenticator(Authenticator authenticator, Route... routes) {
        return withAccessControl(
                new AccessControl(AddressFilter.NONE, Optional.of(authenticator), false, Set.of(), "test"), routes);
    }

    public static TestServer withAccessControl(AccessControl accessControl, Route... routes) {
        return new TestServer(
                ANY_PORT, EventLoopTransport.best(), accessControl, Optional.empty(), MAX_CONNECTIONS, List.of(routes));
    }

    public static TestServer withTls(
            AccessControl accessControl, TlsHandlerFactory tls, EventLoopTransport transport, Route... routes) {
        return new TestServer(ANY_PORT, transport, accessControl, Optional.of(tls), MAX_CONNECTIONS, List.of(routes));
    }

    public RawClient connect() {
        return connect(64 * 1024);
    }

    /** Connects with a receive buffer of the given size. A small one makes the client slow. */
    RawClient connect(int receiveBufferBytes) {
        return new RawClient(address(), receiveBufferBytes);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.addresses().get(0);
    }

    /** Returns the event loop, which is the server's own. */
    EventLoop eventLoop() {
        return eventLoopHolder.eventLoop();
    }

    /** Returns the channel that accepts connections. */
    Channel listener() {
        return eventLoop()
                .submit(() -> ((SingleThreadEventLoop) eventLoop())
                        .registeredChannelsIterator()
                        .next())
                .awaitUninterruptibly()
                .getNow();
    }

    /** Sends bytes over a new connection, and reads until the server closes it. */
    public String exchange(String request) {
        try (RawClient client = connect()) {
            return client.send(request).readToEnd();
        }
    }

    /** Advances the monotonic clock, after the server has read all input. */
    public void advance(Duration duration) {
        awaitTick();
        eventLoopHolder.eventLoop().submit(() -> advanceInSteps(duration)).awaitUninterruptibly();
        awaitTick();
    }

    /** Advances in small steps, because the server takes a large step for a pause of the JVM and does not count it. */
    private void advanceInSteps(Duration duration) {
        long step = Duration.ofMillis(250).toNanos();
        for (long left = duration.toNanos(); left > 0; left -= step) {
            nanos.addAndGet(Math.min(step, left));
            tick();
        }
    }

    /** Advances the clock in one step, like a pause of the JVM. */
    void pause(Duration duration) {
        awaitTick();
        nanos.addAndGet(duration.toNanos());
        awaitTick();
    }

    void advanceBothClocksWithoutTick(Duration duration) {
        now.updateAndGet(time -> time.plus(duration));
        nanos.addAndGet(duration.toNanos());
    }

    boolean needsFastTicks() {
        return eventLoop()
                .submit(() -> connections.checkTimeouts(clock.nanos()))
                .awaitUninterruptibly()
                .getNow();
    }

    /** Waits until the server has read all input, and has checked its time limits afterwards. */
    public void awaitTick() {
        // Before each task the event loop checks its sockets: for new connections, for their input, and for further
        // input.
        for (int i = 0; i < 3; i++) {
            eventLoopHolder
                    .eventLoop()
                    .schedule(this::tick, 2, TimeUnit.MILLISECONDS)
                    .awaitUninterruptibly();
        }
    }

    /** Fills the queue of the log writer, which the test must have blocked. */
    void fillLog() {
        AuditEvent event = new AuditEvent(
                AuditEvent.Phase.BEFORE,
                NOW,
                new CallerInfo("fill", Optional.empty(), "192.0.2.1", Optional.empty()),
                "PUT",
                "/fill",
                "/fill",
                LogSubject.UNKNOWN,
                OptionalInt.empty());
        while (event.log().toCompletableFuture().isDone()) {
            Thread.onSpinWait();
        }
    }

    private void tick() {
        clock.refresh();
        connections.checkTimeouts(clock.nanos());
    }

    public void drain() {
        server.drain();
        awaitTick();
    }

    /** Closes the server, and waits for requests in progress up to a time limit. */
    public void close(Duration timeout) {
        if (closed.compareAndSet(false, true)) {
            server.close(timeout);
            workerPools.close();
            LogQueue.flush();
        }
    }

    @Override
    public void close() {
        close(Duration.ZERO);
    }
}
