package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Problem;
import dev.outrigger.netty.internal.http1.EncodedResponse;
import dev.outrigger.netty.internal.http1.RemotePeer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Answers any input with one problem in plain text, without parsing it, and closes the connection. It waits for the first byte,
 * because many clients ignore a response that arrives before they have sent a request.
 */
final class RejectConnectionHandler extends ChannelInboundHandlerAdapter {

    private final ListenerContext context;
    private final Problem problem;
    private final Channel channel;
    private final RemotePeer peer;
    private final ConnectionCloser closer;
    private final long acceptedNanos;
    private boolean responseSent;

    RejectConnectionHandler(ListenerContext context, Problem problem, Channel channel, RemotePeer peer) {
        this.context = context;
        this.problem = problem;
        this.channel = channel;
        this.peer = peer;
        this.closer = new ConnectionCloser(channel);
        this.acceptedNanos = context.clock().exactNanos();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel.eventLoop().schedule(() -> channel.close(), ConnectionState.LINGER_NANOS, TimeUnit.NANOSECONDS);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (!responseSent) {
            responseSent = true;
            sendResponse();
        }
        closer.discard((ByteBuf) message);
    }

    private void sendResponse() {
        context.clock().refreshIfOld();
        String requestId = context.requestIds().next();
        EncodedResponse encoded = EncodedResponse.of(problem.toResponse(requestId));
        SendBuffer sendBuffer = new SendBuffer(channel, context.clock());
        sendBuffer.appendHead(encoded.head());
        sendBuffer.endHead(false, false);
        sendBuffer.appendBody(encoded.body());
        sendBuffer.flush();
        sendBuffer.release();
        context.requestRecorder()
                .recordRejectedConnection(peer, requestId, problem, acceptedNanos, sendBuffer.producedBytes());
        closer.linger();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.read();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close(); // The client needs no other response.
    }
}
