package dev.outrigger.netty.internal.server;

import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.EventsResponse;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.netty.internal.http1.Ascii;
import dev.outrigger.netty.internal.http1.EncodedResponse;
import dev.outrigger.netty.internal.http1.RequestHead;
import dev.outrigger.netty.internal.http1.RequestParser;
import io.netty.channel.Channel;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the responses of one connection: complete, asynchronous, streamed, and event streams. Informs the connection when a
 * response is complete. Confined to the event loop, except for {@link #sendFromLane}.
 */
final class ResponseWriter {

    private static final Log LOG = Log.of("outrigger.http");

    /** Larger bodies are written in slices, because copying them at once would delay all other connections. */
    private static final int LARGE_BODY_BYTES = 64 * 1024;

    private final HttpConnection connection;
    private final ListenerContext context;
    private final Channel channel;
    private final RequestParser parser;
    private final SendBuffer sendBuffer;
    private final HttpExchange exchange;
    private final ConnectionCloser closer;

    private @Nullable AsyncResponse pendingResponse;
    private @Nullable BodyWriter bodyWriter;

    /** Whether a thread could not answer. Set on any thread. */
    private volatile boolean failed;

    ResponseWriter(
            HttpConnection connection,
            ListenerContext context,
            Channel channel,
            RequestParser parser,
            SendBuffer sendBuffer,
            HttpExchange exchange,
            ConnectionCloser closer) {
        this.connection = connection;
        this.context = context;
        this.channel = channel;
        this.parser = parser;
        this.sendBuffer = sendBuffer;
        this.exchange = exchange;
        this.closer = closer;
    }

    /** Sends the response to the current request. */
    void send(Response response) {
        if (response instanceof CompleteResponse complete) {
            sendComplete(complete);
        } else if (response instanceof AsyncResponse async) {
            awaitResponse(async);
        } else if (response instanceof StreamResponse stream) {
            sendStream(stream);
        } else if (response instanceof EventsResponse events) {
            sendEvents(events);
        }
    }

    /** Sends the response to the current request. Called on a thread of a lane. */
    void sendFromLane(Response response) {
        runOnEventLoop(
                () -> {
                    if (connection.isClosed()) {
                        release(response);
                    } else {
                        send(response);
                        sendBuffer.flush();
                    }
                },
                response);
    }

    /** Has the event loop run a task that answers the current request, unless the client has left. Safe for any thread. */
    void continueOnEventLoop(Runnable task) {
        runOnEventLoop(
                () -> {
                    if (!connection.isClosed()) {
                        task.run();
                        sendBuffer.flush();
                    }
                },
                null);
    }

    /** Runs a task that answers the current request. If it fails, the connection is reset with the next tick. Safe for any thread. */
    void runOrReset(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) { // Otherwise the client would wait forever.
            resetLater(e);
        }
    }

    /** Leaves the reset to the next tick, because this thread may have no memory to ask the event loop for it. */
    private void resetLater(Throwable cause) {
        failed = true;
        GuardedTask.report(cause);
    }

    private void runOnEventLoop(Runnable task, @Nullable Response response) {
        try {
            ConnectionTasks.execute(channel, task);
        } catch (RejectedExecutionException e) {
            LOG.debug("A response was discarded, because the server is closed");
            release(response);
        }
    }

    private void sendComplete(CompleteResponse response) {
        EncodedResponse encoded = EncodedResponse.of(response);
        exchange.setStatus(response.status());
        sendHead(encoded.head());
        if (exchange.isHead() || encoded.body().length == 0) {
            connection.responseCompleted();
        } else if (encoded.body().length <= LARGE_BODY_BYTES) {
            sendBuffer.appendBody(encoded.body());
            connection.responseCompleted();
        } else {
            writeBody(new ArrayBodyWriter(this, sendBuffer, channel.alloc(), context.unreadBodies(), encoded.body()));
        }
    }

    private void sendHead(byte[] head) {
        if (context.connections().isDraining()) {
            exchange.disableKeepAlive();
        }
        sendBuffer.appendHead(head);
        appendRequestId();
        sendBuffer.endHead(exchange.isKeepAlive(), exchange.isVersion10());
    }

    /**
     * Adds the request id to the head. A probe without an id gets none, because generating it would cost more than the probe.
     */
    private void appendRequestId() {
        RequestHead head = parser.head();
        int field = head.indexOfRequestId();
        if (field >= 0) {
            sendBuffer.appendRequestId(head.bytes(), head.valueStart(field), head.valueEnd(field));
        } else if (head.hasAssignedRequestId() || !exchange.isProbe()) {
            byte[] requestId = Ascii.bytes(head.requestId());
            sendBuffer.appendRequestId(requestId, 0, requestId.length);
        }
    }

    private void awaitResponse(AsyncResponse async) {
        if (async.longPoll() && !context.connections().allowsAnotherLongLived()) {
            notifyCancelled(async);
            sendTooManyLongLived();
            return;
        }
        pendingResponse = async;
        async.stage().whenComplete((response, failure) -> {
            try {
                runOnEventLoop(() -> sendAwaited(async, response, failure), response);
            } catch (Throwable e) { // The stage would ignore it, and the client would wait forever.
                resetLater(e);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // The first equals() of a record initialises classes of the JDK.
    private void sendAwaited(AsyncResponse async, @Nullable Response response, @Nullable Throwable failure) {
        if (async == pendingResponse) {
            pendingResponse = null;
            send(context.dispatcher().toResponse(parser.head(), response, failure));
            sendBuffer.flush();
        } else {
            release(response);
        }
    }

    private void sendTooManyLongLived() {
        send(Problem.busy("Too many streams and waiting requests are open. Close some, or try again later.", 1)
                .toResponse(parser.head().requestId()));
    }

    private void sendStream(StreamResponse stream) {
        BoundedLane workers = context.workerPools().of(exchange.streamLane());
        if (exchange.isHead() || !EncodedResponse.hasBody(stream.status())) {
            exchange.setStatus(stream.status());
            sendHead(EncodedResponse.streamHead(stream, !exchange.isVersion10()));
            StreamBodyWriter.close(stream.body(), workers);
            connection.responseCompleted();
        } else {
            exchange.setStatus(stream.status());
            writeBody(new StreamBodyWriter(this, channel, workers, stream, !exchange.isVersion10()));
        }
    }

    private void sendEvents(EventsResponse events) {
        if (exchange.isHead()) {
            exchange.setStatus(200);
            sendHead(EncodedResponse.eventStreamHead(!exchange.isVersion10()));
            connection.responseCompleted();
        } else if (!context.connections().allowsAnotherLongLived()) {
            sendTooManyLongLived();
        } else {
            BoundedLane workers = context.workerPools().of(exchange.streamLane());
            writeBody(new EventStreamWriter(
                    this, channel, workers, context.clock(), events.feed(), !exchange.isVersion10()));
        }
    }

    private void writeBody(BodyWriter next) {
        bodyWriter = next;
        connection.responseStarted();
        next.writeAvailable();
    }

    /** Called when the socket accepts data again. */
    void writeBody() {
        BodyWriter current = bodyWriter;
        if (current != null) {
            current.writeAvailable();
        }
    }

    /** Returns whether the response is a long poll or an event stream. */
    boolean isLongLived() {
        return (pendingResponse != null && pendingResponse.longPoll()) || isEventStream();
    }

    /** Returns how soon the connection is closed when there are too many, while a request is handled or answered. */
    EvictionPriority evictionPriority(boolean sending) {
        if (isLongLived()) {
            return EvictionPriority.LONG_LIVED;
        }
        if (sending) {
            return EvictionPriority.SENDING_RESPONSE;
        }
        return exchange.isProbe()
                ? EvictionPriority.NEVER
                : exchange.isWrite() ? EvictionPriority.HANDLING_WRITE : EvictionPriority.HANDLING_READ;
    }

    /** Returns whether the response is an event stream, which has its own time limits. */
    boolean isEventStream() {
        return bodyWriter instanceof EventStreamWriter;
    }

    /** Resets the connection if no thread can answer. Checks the time limits of an event stream, if the response is one. */
    void tick(long nowNanos) {
        if (failed) {
            reset();
        } else if (bodyWriter instanceof EventStreamWriter events) {
            events.tick(nowNanos);
        }
    }

    /** Ends an event stream in the regular way, if the response is one. */
    void endEventStream() {
        if (bodyWriter instanceof EventStreamWriter events) {
            events.end();
        }
    }

    SendBuffer sendBuffer() {
        return sendBuffer;
    }

    /** Sends the head of a response whose length is unknown. For HTTP/1.0 its body ends when the connection closes. */
    void sendStreamHead(StreamResponse stream) {
        if (exchange.isVersion10()) {
            exchange.disableKeepAlive();
        }
        sendHead(EncodedResponse.streamHead(stream, !exchange.isVersion10()));
    }

    /** Sends the head of an event stream. For HTTP/1.0 the stream ends when the connection closes. */
    void sendEventStreamHead() {
        exchange.startEventStream();
        if (exchange.isVersion10()) {
            exchange.disableKeepAlive();
        }
        sendHead(EncodedResponse.eventStreamHead(!exchange.isVersion10()));
    }

    /** Called when the {@link BodyWriter} has written the whole body. */
    void bodySent() {
        bodyWriter = null;
        connection.responseCompleted();
    }

    /**
     * Called when the {@link BodyWriter} fails. Sends an error response if nothing has been sent yet.
     *
     * @param headSent whether the head has been sent
     */
    void bodyFailed(Throwable cause, boolean headSent) {
        bodyWriter = null;
        Response errorResponse = context.dispatcher().errorResponse(parser.head(), cause);
        if (headSent) {
            reset();
        } else {
            send(errorResponse);
            sendBuffer.flush();
        }
    }

    /** Called when the {@link BodyWriter} gives up, because the client does not read. */
    void bodyAborted() {
        bodyWriter = null;
        reset();
    }

    /** Resets the connection, so that the client does not take a partial response for a complete one. */
    void reset() {
        exchange.aborted();
        closer.reset();
    }

    /** Called when the connection is closed. Cancels the response and releases its resources. */
    void cancel() {
        AsyncResponse async = pendingResponse;
        pendingResponse = null;
        if (async != null) {
            notifyCancelled(async);
        }
        BodyWriter current = bodyWriter;
        bodyWriter = null;
        if (current != null) {
            current.cancel();
        }
    }

    private void release(@Nullable Response response) {
        if (response instanceof AsyncResponse async) {
            notifyCancelled(async);
        } else if (response instanceof StreamResponse stream) {
            StreamBodyWriter.close(stream.body(), context.workerPools().of(exchange.streamLane()));
        }
    }

    private static void notifyCancelled(AsyncResponse async) {
        try {
            async.onDisconnect().run();
        } catch (Throwable e) { // Whatever the host's code throws, the rest must still be released.
            LOG.warn("The disconnect callback of a handler failed", e);
        }
    }
}
