package dev.outrigger.netty.internal.server;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.runtime.Log;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The channel of a listener, with its event loop. It can be opened before the server exists whose connections it accepts. That server binds
 * it to an address.
 */
public final class ListenerChannel {

    private static final Log LOG = Log.of("outrigger.sidecar");
    private static final int BACKLOG = 512;
    private static final int MIN_RESERVED_BYTES = 256;
    private static final int MAX_RESERVED_BYTES = 16 * 1024;

    private final EventLoopHolder eventLoopHolder;
    private final AcceptedChannels acceptedChannels;
    private final ChannelFuture registration;
    private volatile boolean closing;

    private ListenerChannel(
            EventLoopHolder eventLoopHolder, AcceptedChannels acceptedChannels, ChannelFuture registration) {
        this.eventLoopHolder = eventLoopHolder;
        this.acceptedChannels = acceptedChannels;
        this.registration = registration;
    }

    /** Opens a channel for an IP address. It accepts no connections yet. If the system does not allow that, {@link #bind} fails. */
    static ListenerChannel openTcp(EventLoopHolder eventLoopHolder) {
        return register(
                eventLoopHolder,
                new ServerBootstrap()
                        .channelFactory(eventLoopHolder.transport()::newServerChannel)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, true));
    }

    /**
     * Opens a channel for a Unix domain socket, as {@link #openTcp} does.
     *
     * @throws dev.outrigger.netty.SidecarStartException if this version of Netty has none
     */
    static ListenerChannel openUnixSocket(EventLoopHolder eventLoopHolder) {
        return register(
                eventLoopHolder,
                new ServerBootstrap().channel(eventLoopHolder.transport().serverDomainSocketChannel()));
    }

    @SuppressWarnings("deprecation") // Netty 4.1 knows the option for the size of reads by this name only.
    private static ListenerChannel register(EventLoopHolder eventLoopHolder, ServerBootstrap bootstrap) {
        AcceptedChannels acceptedChannels = new AcceptedChannels();
        ChannelFuture registration = bootstrap
                .group(eventLoopHolder.eventLoop(), eventLoopHolder.eventLoop())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.RCVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(512, 1024, 16 * 1024))
                .childHandler(acceptedChannels)
                .register();
        registration.addListener(registered -> {
            if (registered.isSuccess()) {
                reserveMemory(registration.channel().alloc());
            }
        });
        return new ListenerChannel(eventLoopHolder, acceptedChannels, registration);
    }

    /**
     * Makes the allocator take the memory for small requests and responses now, and keep it for this thread. So probes are still
     * answered when the host has used up the direct memory.
     */
    private static void reserveMemory(ByteBufAllocator allocator) {
        for (int size = MIN_RESERVED_BYTES; size <= MAX_RESERVED_BYTES; size *= 2) {
            allocator.directBuffer(size).release();
        }
    }

    /** Binds an address and starts to accept connections. Returns when that is done or has failed. */
    ChannelFuture bind(SocketAddress address, ConnectionInitializer connections, ConnectionRegistry registry) {
        if (!registration.awaitUninterruptibly().isSuccess()) {
            return registration;
        }
        acceptedChannels.initializer = connections;
        registration.channel().pipeline().addLast(new AcceptHandler(registry, connections));
        registration.channel().closeFuture().addListener(closed -> {
            acceptedChannels.spares.close();
            if (!closing) {
                LOG.warn(
                        "The sidecar no longer answers at {}, since the host has shut down its event loops. The host must close the sidecar first.",
                        registration.channel().localAddress());
            }
        });
        return registration.channel().bind(address).awaitUninterruptibly();
    }

    EventLoopHolder eventLoopHolder() {
        return eventLoopHolder;
    }

    /**
     * Accepts connections again if Netty has stopped that. After an error it does so for a second, and for ever if there is no memory for the
     * timer that ends the pause. Called on the event loop.
     */
    void resumeAccepting() {
        acceptedChannels.keepSpares(registration.channel());
        registration.channel().config().setAutoRead(true);
        registration.channel().read();
    }

    /** Takes the spare descriptors. Called on the event loop. */
    void keepSpares() {
        acceptedChannels.keepSpares(registration.channel());
    }

    /** Accepts no more connections. Those that are open stay open. */
    void close() {
        closing = true;
        if (registration.awaitUninterruptibly().isSuccess()
                && registration.channel().isOpen()) {
            registration.channel().close().awaitUninterruptibly(SidecarServer.CLOSE_TIMEOUT.toMillis());
        }
    }

    /** Sets up the connections that the listener accepts. Used by the event loop. */
    private static final class AcceptedChannels extends ChannelInitializer<Channel> {

        /** Set before the listener is bound, so there is no connection without it. */
        private volatile @Nullable ConnectionInitializer initializer;

        private final SpareDescriptors spares = new SpareDescriptors();

        @Override
        protected void initChannel(Channel channel) {
            // At once, before the host takes the descriptor of the connection.
            channel.closeFuture().addListener(closed -> keepSpares(channel.parent()));
            requireNonNull(initializer, "initializer").initialize(channel);
        }

        void keepSpares(Channel listener) {
            if (listener.isOpen()) {
                spares.open();
            }
        }
    }

    /** Counts the batches of accepted connections, and handles errors. */
    private final class AcceptHandler extends ChannelInboundHandlerAdapter {

        private final ConnectionRegistry registry;
        private final ConnectionInitializer connections;

        AcceptHandler(ConnectionRegistry registry, ConnectionInitializer connections) {
            this.registry = registry;
            this.connections = connections;
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            registry.acceptBatchCompleted();
            acceptedChannels.spares.refill(); // Nobody may have waited for the last one that was released.
            ctx.fireChannelReadComplete();
        }

        /** Accepts the connection with a spare descriptor, or with that of an idle connection. Otherwise the next tick tries again. */
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            connections.acceptFailed(cause);
            // Netty 4.1 reports a waiting connection once, and again only if it is asked anew.
            ctx.channel().config().setAutoRead(false);
            if (acceptedChannels.spares.release() || registry.closeAnIdleOne()) {
                ctx.channel().config().setAutoRead(true);
            }
            registry.requestFastTick();
        }
    }
}
