package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.netty.internal.http1.BodyParser;
import dev.outrigger.netty.internal.http1.FramingHeaders;
import dev.outrigger.netty.internal.http1.ProtocolErrors;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import dev.outrigger.netty.internal.http1.RequestParser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection of a client. It speaks HTTP/1.0 and 1.1, handles one request at a time, and sends the responses in the order of
 * the requests.
 *
 * <p>{@link ConnectionState} shows its states. It reads input only when it can use it. While a handler runs it reads up to 16
 * KiB more, to notice when the client disconnects. Confined to the event loop.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {

    private static final Log LOG = Log.of("outrigger.http");
    private static final long ACCESS_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ListenerContext context;
    private final ConnectionRegistry connections;
    private final Channel channel;
    private final ReceiveBuffer receiveBuffer;
    private final SendBuffer sendBuffer;
    private final RequestParser parser;
    private final HttpExchange exchange;
    private final ResponseWriter responseWriter;
    private final SlowReaderDetector slowReaderDetector;
    private final ConnectionCloser closer;
    private final RemotePeer peer;
    private final HandlerInvoker invoker;

    private ConnectionState state = ConnectionState.IDLE;
    private long stateSinceNanos;
    private long accessCheckedNanos;
    private @Nullable BodyParser bodyParser;
    private long acceptBatch;
    private boolean hasReceivedRequest;
    private boolean processing;
    private boolean headHandedOver;
    private boolean inputUnusable;
    private boolean inputEnded;

    HttpConnection(ListenerContext context, Channel channel, RemotePeer peer) {
        this.context = context;
        this.connections = context.connections();
        this.channel = channel;
        this.receiveBuffer = new ReceiveBuffer(channel);
        this.sendBuffer = new SendBuffer(channel, context.clock());
        this.parser = new RequestParser(context.requestIds(), context.limits());
        this.exchange = new HttpExchange(context, sendBuffer, peer);
        this.closer = new ConnectionCloser(channel);
        this.responseWriter = new ResponseWriter(this, context, channel, parser, sendBuffer, exchange, closer);
        this.slowReaderDetector = new SlowReaderDetector(sendBuffer, context.limits());
        this.peer = peer;
        this.invoker = new HandlerInvoker(context, channel, responseWriter);
        this.stateSinceNanos = context.clock().nanos();
        this.accessCheckedNanos = stateSinceNanos;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        acceptBatch = connections.acceptBatch();
        connections.register(this);
        channel.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (state == ConnectionState.LINGERING || state == ConnectionState.CLOSING) {
            closer.discard(bytes);
            return;
        }
        if (ProxyHeaderHandler.intercept(ctx, bytes, context, peer)) {
            return;
        }
        context.clock().refreshIfOld();
        receiveBuffer.add(bytes);
        process();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        sendBuffer.flush();
        readMore();
        if (isInUse()) {
            connections.requestFastTick();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (sendBuffer.isWritable()) {
            responseWriter.writeBody();
            resume();
        }
    }

    /** Handles a client's half-close. Complete requests are still answered. An event stream ends, since only a write shows if the client is gone. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            if (state == ConnectionState.LINGERING || responseWriter.isEventStream()) {
                channel.close();
            } else {
                readMore();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        enterState(ConnectionState.CLOSED);
        connections.unregister(this);
        exchange.clientDisconnected();
        responseWriter.cancel();
        sendBuffer.release();
        receiveBuffer.release();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            channel.close();
            // Not a warning, because HAProxy resets the connection after each health check.
            LOG.debug("A client closed its connection early: {}", cause.toString());
        } else {
            responseWriter.reset();
            LOG.warn("A connection failed", cause);
        }
    }

    private void resume() {
        process();
        sendBuffer.flush();
        readMore();
    }

    /** Handles input as long as there is some and the socket accepts responses. */
    private void process() {
        if (processing) {
            return; // Called again by a flush in the loop below, which handles the rest.
        }
        processing = true;
        try {
            ByteBuf input = receiveBuffer.unread();
            while (input != null && state.acceptsInput() && sendBuffer.isWritable()) {
                if (state == ConnectionState.BODY) {
                    readBody(input);
                } else {
                    readHead(input);
                }
                input = receiveBuffer.unread();
            }
        } finally {
            processing = false;
        }
        receiveBuffer.releaseIfEmpty();
    }

    private void readMore() {
        if (!inputEnded && state.wantsInput(receiveBuffer.size())) {
            channel.read();
        } else if (inputEnded && state.acceptsInput() && receiveBuffer.size() == 0) {
            closeAfterResponse();
        }
    }

    private void readHead(ByteBuf bytes) {
        try {
            if (!parser.parse(bytes)) {
                if (state == ConnectionState.IDLE && parser.hasStarted()) {
                    enterState(ConnectionState.HEAD);
                }
                return;
            }
        } catch (ProblemException e) {
            reject(ProtocolErrors.ofOtherProtocol(parser.head()).orElse(e.problem()));
            return;
        }
        hasReceivedRequest = true;
        exchange.begin(parser.head(), parser.framing().isKeepAlive());
        dispatch();
    }

    private void dispatch() {
        RequestHead head = parser.head();
        FramingHeaders framing = parser.framing();
        boolean probesOnly = peer.hasProxyHeader() || framing.hasClusterNameAsHost();
        try {
            Endpoint endpoint = probesOnly
                    ? context.dispatcher().findProbe(head)
                    : context.dispatcher().findEndpoint(head);
            exchange.setEndpoint(endpoint);
            exchange.setRoute(context.dispatcher().authorise(head, endpoint));
            if (framing.hasBody()) {
                expectBody(framing);
            } else {
                handle();
            }
        } catch (ProblemException e) {
            if (!exchange.hasEndpoint()
                    && e.problem().status() != 404) { // The path is malformed, or not for this client.
                exchange.setRefusal(e.problem().error());
            }
            if (framing.hasBody() || probesOnly) {
                leaveInputUnread();
            }
            enterState(ConnectionState.HANDLING);
            invoker.refuse(exchange, head, e.problem());
        }
    }

    private void expectBody(FramingHeaders framing) {
        enterState(ConnectionState.BODY);
        try {
            bodyParser = new BodyParser(framing, context.limits().maxBodyBytes());
        } catch (ProblemException e) {
            reject(e.problem());
            return;
        }
        if (framing.isContinueExpected()) {
            sendBuffer.sendContinue();
        }
    }

    private void readBody(ByteBuf bytes) {
        BodyParser currentParser = bodyParser;
        try {
            if (currentParser != null && currentParser.parse(bytes)) {
                bodyParser = null;
                parser.head().setBody(currentParser.body());
                handle();
            }
        } catch (ProblemException e) {
            reject(e.problem());
        }
    }

    private void handle() {
        enterState(ConnectionState.HANDLING);
        headHandedOver = !exchange.runsOnEventLoop();
        invoker.invoke(exchange.route(), parser.head());
    }

    /** Returns whether the response is a long poll or an event stream, and the client has not closed its side of the connection. */
    boolean isLongLived() {
        return !inputEnded && responseWriter.isLongLived();
    }

    /** Returns whether the connection is closed, so that no response can be sent. */
    boolean isClosed() {
        return state == ConnectionState.CLOSED;
    }

    /** Called by the {@link ResponseWriter} when it starts to send a response in pieces. */
    void responseStarted() {
        enterState(ConnectionState.SENDING);
    }

    /** Called by the {@link ResponseWriter} when the whole response has been handed to the channel. */
    void responseCompleted() {
        exchange.completed();
        // A request that has waited behind a long response was checked for its certificate only when it arrived.
        if (!exchange.isKeepAlive() || (!processing && peer.lacksRequiredCertificate())) {
            closeAfterResponse();
            return;
        }
        if (headHandedOver) {
            parser.resetWithNewHead();
            headHandedOver = false;
        } else {
            parser.reset();
        }
        enterState(ConnectionState.IDLE);
        if (!processing) {
            resume();
        }
    }

    /** Answers a request that cannot be read any further, and closes the connection afterwards. */
    private void reject(Problem problem) {
        if (state != ConnectionState.BODY) {
            context.warnings().warnIfTlsHandshake(parser.head(), peer);
            exchange.beginMalformed(parser.head());
        }
        exchange.setRefusal(problem.error());
        leaveInputUnread();
        enterState(ConnectionState.HANDLING);
        invoker.refuse(exchange, parser.head(), problem);
    }

    private void leaveInputUnread() {
        exchange.disableKeepAlive();
        inputUnusable = true;
    }

    private void closeAfterResponse() {
        // A client that expects keep-alive may already be sending its next request.
        boolean unreadInput =
                inputUnusable || receiveBuffer.size() > 0 || parser.framing().isKeepAlive();
        enterState(ConnectionState.CLOSING);
        sendBuffer.flush();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
            if (unreadInput && !inputEnded && sent.isSuccess()) {
                linger();
            } else {
                channel.close();
            }
        });
    }

    private void linger() {
        if (state == ConnectionState.CLOSING) {
            enterState(ConnectionState.LINGERING);
            receiveBuffer.release();
            closer.linger();
        }
    }

    private void enterState(ConnectionState next) {
        // The time limit for the first header starts when the connection is accepted, not with the first byte.
        if (hasReceivedRequest || next != ConnectionState.HEAD) {
            stateSinceNanos = context.clock().nanos();
        }
        state = next;
    }

    /** Closes the connection if the client has exceeded a time limit. Returns whether it needs fast ticks. Throws nothing. */
    boolean checkTimeouts(long nowNanos) {
        ConnectionTasks.run(channel, () -> closeIfTooSlow(nowNanos));
        long untilSlowTick = nowNanos + PeriodicTasks.MAX_STEP_NANOS - stateSinceNanos;
        return isInUse() || untilSlowTick > state.timeoutNanos(context.limits(), !hasReceivedRequest);
    }

    private boolean isInUse() {
        return (state != ConnectionState.IDLE || sendBuffer.pendingBytes() > 0) && channel.isOpen();
    }

    private void closeIfTooSlow(long nowNanos) {
        if (nowNanos - stateSinceNanos > state.timeoutNanos(context.limits(), !hasReceivedRequest)) {
            timedOut();
        }
        responseWriter.tick(nowNanos);
        endRevokedEventStream(nowNanos);
        boolean readingResponse =
                state == ConnectionState.SENDING || state == ConnectionState.CLOSING || sendBuffer.pendingBytes() > 0;
        if (slowReaderDetector.isTooSlow(readingResponse && !responseWriter.isEventStream(), nowNanos)) {
            responseWriter.reset();
        }
    }

    /** An event stream can last for days, so it must not outlive the token or the certificate that has opened it. */
    private void endRevokedEventStream(long nowNanos) {
        if (responseWriter.isEventStream() && nowNanos - accessCheckedNanos >= ACCESS_CHECK_NANOS) {
            accessCheckedNanos = nowNanos;
            if (context.dispatcher().accessControl().isRevoked(parser.head())) {
                responseWriter.endEventStream();
            }
        }
    }

    private void timedOut() {
        if (state == ConnectionState.HEAD || state == ConnectionState.BODY) {
            reject(ProtocolErrors.requestTimeout().problem());
            sendBuffer.flush();
        } else {
            channel.close();
        }
    }

    /** Ends an event stream in the regular way, if the response is one. */
    void endEventStream() {
        responseWriter.endEventStream();
    }

    /** Returns how soon this connection is closed when there are too many. */
    EvictionPriority evictionPriority() {
        return switch (state) {
            case IDLE ->
                !hasReceivedRequest
                        ? connections.silentPriority(
                                acceptBatch, context.clock().nanos() - stateSinceNanos)
                        : sendBuffer.pendingBytes() > 0
                                ? EvictionPriority.SENDING_RESPONSE
                                : EvictionPriority.BETWEEN_REQUESTS;
            case HEAD, BODY -> EvictionPriority.REQUEST_INCOMPLETE;
            case HANDLING, SENDING -> responseWriter.evictionPriority(state == ConnectionState.SENDING);
            case CLOSING, LINGERING -> EvictionPriority.SENDING_RESPONSE;
            case CLOSED -> EvictionPriority.NEVER;
        };
    }

    /** Returns when the connection entered its state, in the time of {@link CachedClock#nanos()}. */
    long stateSinceNanos() {
        return stateSinceNanos;
    }

    /** Returns whether there is an unanswered request or an unread response. */
    boolean isBusy() {
        return (state != ConnectionState.IDLE && state != ConnectionState.LINGERING) || sendBuffer.pendingBytes() > 0;
    }

    /** Closes the connection at once, with a reset if a response is incomplete, so that it does not hold memory. */
    void close() {
        exchange.aborted();
        if (state == ConnectionState.SENDING || sendBuffer.pendingBytes() > 0) {
            responseWriter.reset();
        } else {
            channel.close();
        }
    }
}
