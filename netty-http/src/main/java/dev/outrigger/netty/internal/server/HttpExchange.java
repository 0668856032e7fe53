package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.ClientStats;
import dev.outrigger.internal.http.Outcome;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The current request of a connection, from the end of its head to the end of its response. Each connection reuses one object
 * for all requests. Confined to the event loop.
 */
final class HttpExchange {

    private final ListenerContext context;
    private final SendBuffer sendBuffer;
    private final RemotePeer peer;

    private @Nullable RequestHead head;
    private @Nullable Endpoint endpoint;
    private @Nullable Route route;
    private Method method = Method.UNKNOWN;
    private boolean version10;
    private boolean keepAlive;
    private long startNanos;
    private long startBytes;
    private int status;
    private boolean eventStream;
    private Optional<String> refusal = Optional.empty();
    private @Nullable ClientStats client;

    HttpExchange(ListenerContext context, SendBuffer sendBuffer, RemotePeer peer) {
        this.context = context;
        this.sendBuffer = sendBuffer;
        this.peer = peer;
    }

    /** Starts an exchange for a valid head. */
    void begin(RequestHead newHead, boolean newKeepAlive) {
        begin(newHead, newHead.method(), newHead.isVersion10(), newKeepAlive);
    }

    /** Starts an exchange for a malformed head. It is the last one of its connection. */
    void beginMalformed(RequestHead newHead) {
        begin(newHead, Method.UNKNOWN, false, false);
    }

    private void begin(RequestHead newHead, Method newMethod, boolean isVersion10, boolean newKeepAlive) {
        newHead.setPeer(peer);
        head = newHead;
        endpoint = null;
        route = null;
        method = newMethod;
        version10 = isVersion10;
        keepAlive = newKeepAlive;
        startNanos = context.clock().exactNanos();
        startBytes = sendBuffer.producedBytes();
        status = 0;
        eventStream = false;
        refusal = Optional.empty();
    }

    void setEndpoint(Endpoint newEndpoint) {
        endpoint = newEndpoint;
    }

    void setRoute(Route newRoute) {
        route = newRoute;
    }

    Route route() {
        Route current = route;
        if (current == null) {
            throw new IllegalStateException("No route has been found yet");
        }
        return current;
    }

    PathMetrics meteredRoute() {
        Endpoint current = endpoint;
        return current == null ? context.requestRecorder().unmatched() : current.meteredRoute();
    }

    boolean isProbe() {
        return route != null && route.access() == Access.PROBE;
    }

    /** Returns whether the request is a probe that was answered, or a scrape that succeeded. */
    boolean isRoutine(Outcome outcome) {
        if (route == null || refusal.isPresent()) {
            return false;
        }
        return isProbe() || (route.lane() == Lane.SCRAPE && method.isSafe() && outcome == Outcome.OK);
    }

    /** Returns whether the path of the request has been found. */
    boolean hasEndpoint() {
        return endpoint != null;
    }

    /** Notes for the access log why the request cannot be read. The text must contain nothing that the client has sent. */
    void setRefusal(String reason) {
        refusal = Optional.of(reason);
    }

    Optional<String> refusal() {
        return refusal;
    }

    /** Returns whether the request is for a route that writes, even if the caller may not call it. */
    boolean isWrite() {
        Endpoint current = endpoint;
        return current != null
                && !method.isSafe()
                && current.route(method)
                        .filter(wanted -> wanted.access() == Access.WRITE)
                        .isPresent();
    }

    /** Returns whether the handler runs on the event loop. */
    boolean runsOnEventLoop() {
        return route != null && route.lane() == Lane.LOOP && route.access() != Access.WRITE;
    }

    /** Returns the lane that produces the pieces of the body. If the handler runs on the event loop, it is the ops lane. */
    Lane streamLane() {
        Lane lane = route().lane();
        return lane == Lane.LOOP ? Lane.OPS : lane;
    }

    Method method() {
        return method;
    }

    boolean isHead() {
        return method == Method.HEAD;
    }

    boolean isVersion10() {
        return version10;
    }

    boolean isKeepAlive() {
        return keepAlive;
    }

    void disableKeepAlive() {
        keepAlive = false;
    }

    long startNanos() {
        return startNanos;
    }

    void setStatus(int newStatus) {
        status = newStatus;
    }

    /** Called when the response is an event stream. It is successful even if the client ends it by disconnecting. */
    void startEventStream() {
        status = 200;
        eventStream = true;
    }

    /** Returns the status of the response; 0 if there is none yet. */
    int status() {
        return status;
    }

    /** Returns the size of the response so far, in bytes. */
    long responseBytes() {
        return sendBuffer.producedBytes() - startBytes;
    }

    /** Called when the whole response has been handed to the channel. */
    void completed() {
        end(Outcome.of(status));
    }

    /** Called when the client has disconnected. Has no effect if the exchange has ended. */
    void clientDisconnected() {
        end(eventStream ? Outcome.of(status) : Outcome.CLIENT_LEFT);
    }

    /** Called when the response is aborted. Has no effect if the exchange has ended. */
    void aborted() {
        end(Outcome.BROKEN_OFF);
    }

    private void end(Outcome outcome) {
        RequestHead ended = head;
        if (ended != null) {
            head = null;
            client = context.requestRecorder().recordRequest(this, ended, outcome, client);
        }
    }
}
