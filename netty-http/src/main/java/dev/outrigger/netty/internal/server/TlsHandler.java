package dev.outrigger.netty.internal.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Encrypts one connection, with one handshake. A client of TLS 1.2 that asks for another one is disconnected: each costs the event loop a
 * signature, and no client needs it. The later messages of a TLS 1.3 handshake are encrypted, and their records have another type.
 */
final class TlsHandler extends SslHandler {

    TlsHandler(SSLEngine engine) {
        super(engine);
    }

    /** Called with the start of a record. */
    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws SSLException {
        if (handshakeFuture().isSuccess() && in.getByte(in.readerIndex()) == TlsHandlerFactory.HANDSHAKE_RECORD_TYPE) {
            in.skipBytes(in.readableBytes());
            ctx.close();
        } else {
            super.decode(ctx, in, out);
        }
    }
}
