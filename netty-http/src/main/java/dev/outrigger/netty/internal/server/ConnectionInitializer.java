package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.text.IoCause;
import dev.outrigger.netty.internal.http1.RemotePeer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sets up the pipeline of new connections: checks the address, then adds TLS and HTTP. Confined to the event loop. */
final class ConnectionInitializer {

    /** This many rejected clients at a time get a response. They do not count as connections. */
    private static final int MAX_REJECTED = 64;

    private final ListenerContext context;
    private final Optional<TlsHandlerFactory> tls;
    private final AddressFilter addressFilter;
    private final RateLimitedWarnings warnings;
    private final Set<Channel> rejected = new LinkedHashSet<>();

    ConnectionInitializer(ListenerContext context, Optional<TlsHandlerFactory> tls) {
        this.context = context;
        this.tls = tls;
        this.addressFilter = context.dispatcher().accessControl().addressFilter();
        this.warnings = context.warnings();
    }

    void initialize(Channel channel) {
        context.clock().refreshIfOld();
        RemotePeer peer = new RemotePeer(channel);
        if (!addressFilter.accepts(peer)) {
            warnings.warn(RateLimitedWarnings.Kind.ADDRESS_NOT_ALLOWED, peer);
            reject(channel, peer);
            return;
        }
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        tls.ifPresent(source -> channel.pipeline().addLast(new TlsDetector(source, context, peer)));
        channel.pipeline().addLast(new HttpConnection(context, channel, peer));
    }

    /** Called when the system refuses to accept a connection. */
    void acceptFailed(Throwable cause) {
        IoCause known = IoCause.of(cause);
        warnings.warn(
                RateLimitedWarnings.Kind.ACCEPT_FAILED,
                known == IoCause.OPEN_FILES ? known.clause() : cause.toString());
    }

    private void reject(Channel channel, RemotePeer peer) {
        // A response over TLS needs a handshake, which a rejected client must not get.
        if (tls.isPresent() || rejected.size() >= MAX_REJECTED) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            channel.close();
            return;
        }
        rejected.add(channel);
        channel.closeFuture().addListener(closed -> rejected.remove(channel));
        channel.pipeline().addLast(new RejectConnectionHandler(context, AddressFilter.forbidden(), channel, peer));
    }

    /** Closes the connections of clients that are being rejected. */
    void closeRejected() {
        List.copyOf(rejected).forEach(Channel::close);
    }
}
