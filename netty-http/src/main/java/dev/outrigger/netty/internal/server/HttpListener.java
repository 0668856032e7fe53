package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.SidecarStartException;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.FileSystemException;
import java.util.Optional;

/** One address of a server, with its connections. Any thread may use it, except for what {@link #connections} returns. */
final class HttpListener {

    private final ServerContext context;
    private final ConnectionInitializer initializer;
    private final ListenerChannel channel;
    private final SocketAddress address;
    private final Optional<SocketFile> socketFile;

    private HttpListener(
            ServerContext context,
            ConnectionInitializer initializer,
            ListenerChannel channel,
            SocketAddress address,
            Optional<SocketFile> socketFile) {
        this.context = context;
        this.initializer = initializer;
        this.channel = channel;
        this.address = address;
        this.socketFile = socketFile;
    }

    /**
     * Binds an address and starts to accept connections.
     *
     * @throws SidecarStartException if the address cannot be bound
     */
    static HttpListener bind(ListenerConfig config, EventLoopHolder eventLoopHolder) {
        return config.address() instanceof BindAddress.UnixSocket socket
                ? bindUnixSocket(config, socket, ListenerChannel.openUnixSocket(eventLoopHolder))
                : bindTcp(config, ListenerChannel.openTcp(eventLoopHolder));
    }

    /** Binds an IP address to a channel that is open already, as {@link #bind} does. */
    static HttpListener bindTcp(ListenerConfig config, ListenerChannel channel) {
        ServerContext context = config.context();
        ConnectionInitializer initializer = new ConnectionInitializer(context, config.tls());
        SocketAddress address = ((BindAddress.Tcp) config.address()).address();
        ChannelFuture bound = channel.bind(address, initializer, context.connections());
        if (!bound.isSuccess()) {
            channel.close();
            throw cannotListen(config, "an address of this machine and a free port", bound.cause());
        }
        return new HttpListener(context, initializer, channel, bound.channel().localAddress(), Optional.empty());
    }

    private static HttpListener bindUnixSocket(
            ListenerConfig config, BindAddress.UnixSocket socket, ListenerChannel channel) {
        ServerContext context = config.context();
        ConnectionInitializer initializer = new ConnectionInitializer(context, config.tls());
        EventTransport transport = channel.eventLoopHolder().transport();
        SocketFile file = new SocketFile(socket);
        try {
            file.create(path -> channel.bind(transport.domainSocketAddress(path), initializer, context.connections())
                    .syncUninterruptibly());
        } catch (IOException | RuntimeException e) {
            file.delete();
            channel.close();
            throw cannotListen(config, "a path in an existing directory, which no other process uses", e);
        }
        return new HttpListener(
                context, initializer, channel, UnixDomainSocketAddress.of(socket.file()), Optional.of(file));
    }

    private static SidecarStartException cannotListen(ListenerConfig config, String expected, Throwable cause) {
        // The message of such an exception is often only a path.
        String reason = cause instanceof FileSystemException ? cause.toString() : cause.getMessage();
        return new SidecarStartException(
                "listen: " + config.address() + " (expected: " + expected + "): " + reason, cause);
    }

    /** Returns the address, with the port that the system chose if it was set to 0. */
    SocketAddress address() {
        return address;
    }

    /** Returns the open connections, for the event loop only. */
    ConnectionRegistry connections() {
        return context.connections();
    }

    CachedClock clock() {
        return context.clock();
    }

    /**
     * Closes connections that have exceeded a time limit, and accepts new ones. Runs on the event loop.
     *
     * @return whether a connection needs fast ticks
     */
    boolean tick() {
        channel.resumeAccepting();
        return context.connections().checkTimeouts(context.clock().nanos());
    }

    /** Takes the spare descriptors. Runs on the event loop. */
    void keepSpares() {
        channel.keepSpares();
    }

    /** Refuses new connections from now on, and waits until the address is free. */
    void stopAccepting() {
        socketFile.ifPresent(SocketFile::delete);
        channel.close();
    }

    /** Closes all connections. Runs on the event loop. */
    void closeConnections() {
        context.connections().closeAll();
        initializer.closeRejected();
    }
}
