package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Problem;
import dev.outrigger.netty.internal.http1.RemotePeer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLException;

/**
 * Checks the first byte of a connection to a TLS port, after any PROXY header. If it starts a TLS handshake, adds the TLS handler.
 * Otherwise answers with an error in plain text.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {

    private static final Problem TLS_REQUIRED =
            Problem.badRequest("This port speaks TLS only. Use https:// in the URL.");

    private final TlsHandlerFactory source;
    private final ListenerContext context;
    private final RemotePeer peer;

    TlsDetector(TlsHandlerFactory source, ListenerContext context, RemotePeer peer) {
        this.source = source;
        this.context = context;
        this.peer = peer;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (ProxyHeaderHandler.intercept(ctx, bytes, context, peer)) {
            return;
        }
        ChannelPipeline pipeline = ctx.pipeline();
        if (bytes.getByte(bytes.readerIndex()) == TlsHandlerFactory.HANDSHAKE_RECORD_TYPE) {
            if (source.isCertificateRequired()) {
                peer.requireCertificate();
            }
            pipeline.replace(this, ConnectionCloser.TLS_HANDLER, source.newHandler(ctx.alloc()));
            pipeline.addAfter(ConnectionCloser.TLS_HANDLER, "tls-session", new TlsSessionHandler());
        } else {
            context.warnings().warn(RateLimitedWarnings.Kind.PLAIN_TEXT_ON_TLS_PORT, peer);
            pipeline.replace(this, "reject", new RejectConnectionHandler(context, TLS_REQUIRED, ctx.channel(), peer));
        }
        pipeline.fireChannelRead(bytes);
    }

    /**
     * Handles the events of a connection's TLS session: records the client's certificate, and closes the connection after errors and
     * when a required certificate is not trusted any more.
     */
    private final class TlsSessionHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            // The certificate may have expired since the handshake, and that of a resumed session was not validated
            // again.
            if (peer.lacksRequiredCertificate()) {
                ReferenceCountUtil.release(message);
                context.warnings().warn(RateLimitedWarnings.Kind.CERTIFICATE_NOT_TRUSTED, peer);
                ctx.close();
            } else {
                ctx.fireChannelRead(message);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    handshakeCompleted(ctx);
                } else {
                    handshakeFailed(handshake.cause()); // The TLS handler has sent an alert, and closes the connection.
                }
            } else if (event instanceof SslCloseCompletionEvent || event instanceof ChannelInputShutdownEvent) {
                outputEnded(ctx);
            }
        }

        /** With TLS 1.3 a client can end its half of the connection. Before, its {@code close_notify} ends both. */
        private void outputEnded(ChannelHandlerContext ctx) {
            if (ctx.pipeline().get(ConnectionCloser.TLS_HANDLER) instanceof SslHandler tls
                    && tls.engine().getSession().getProtocol().equals("TLSv1.3")) {
                ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            } else {
                ctx.close();
            }
        }

        private void handshakeCompleted(ChannelHandlerContext ctx) {
            if (ctx.pipeline().get(ConnectionCloser.TLS_HANDLER) instanceof SslHandler tls) {
                source.clientCertificate(tls.engine().getSession()).ifPresent(peer::setCertificate);
            }
        }

        private void handshakeFailed(Throwable cause) {
            if (!(cause instanceof ClosedChannelException)) {
                context.warnings().warn(RateLimitedWarnings.Kind.HANDSHAKE_FAILED, peer, oneLine(cause));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (cause instanceof DecoderException && cause.getCause() instanceof SSLException) {
                ctx.close(); // A failed handshake has been logged already. Other errors are the client's.
            } else {
                ctx.fireExceptionCaught(cause);
            }
        }

        private static String oneLine(Throwable cause) {
            return String.valueOf(cause.getMessage()).replaceAll("[^ -~]", "?");
        }
    }
}
