package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.netty.SidecarStartException;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;

/** One address of a server, with its connections. Any thread may use it, except for what {@link #connections} returns. */
final class HttpListener {

    // The host decides whether operators can change the address, and how.
    private static final String PORT_SETTING = " (OUTRIGGER_PORT, if the program reads the sidecar's settings).";
    private static final String ADDRESS_SETTING = " (OUTRIGGER_ADDRESS, if the program reads the sidecar's settings).";

    private final ListenerContext context;
    private final ConnectionInitializer initializer;
    private final ListenerChannel channel;
    private final SocketAddress address;
    private final Optional<SocketFile> socketFile;

    private HttpListener(
            ListenerContext context,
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
        if (!(config.address() instanceof BindAddress.UnixSocket socket)) {
            return bindTcp(config, ListenerChannel.openTcp(eventLoopHolder));
        }
        if (!DurableFile.isPosix(socket.file())) {
            throw cannotListen(
                    config,
                    "Windows has no file modes, which decide who may connect to a socket. Listen on 127.0.0.1 instead.",
                    new UnsupportedOperationException("POSIX file modes"));
        }
        return bindUnixSocket(config, socket, ListenerChannel.openUnixSocket(eventLoopHolder));
    }

    /** Binds an IP address to a channel that is open already, as {@link #bind} does. */
    static HttpListener bindTcp(ListenerConfig config, ListenerChannel channel) {
        ListenerContext context = config.context();
        ConnectionInitializer initializer = new ConnectionInitializer(context, config.tls());
        SocketAddress address = ((BindAddress.Tcp) config.address()).address();
        ChannelFuture bound = channel.bind(address, initializer, context.connections());
        if (!bound.isSuccess()) {
            channel.close();
            throw cannotListen(config, whyNoPort(bound.cause()), bound.cause());
        }
        return new HttpListener(context, initializer, channel, bound.channel().localAddress(), Optional.empty());
    }

    private static HttpListener bindUnixSocket(
            ListenerConfig config, BindAddress.UnixSocket socket, ListenerChannel channel) {
        ListenerContext context = config.context();
        ConnectionInitializer initializer = new ConnectionInitializer(context, config.tls());
        EventLoopTransport transport = channel.eventLoopHolder().transport();
        SocketFile file = new SocketFile(socket);
        try {
            file.create(path -> channel.bind(transport.domainSocketAddress(path), initializer, context.connections())
                    .syncUninterruptibly());
        } catch (IOException | RuntimeException e) {
            file.delete();
            channel.close();
            throw cannotListen(config, whyNoSocket(e), e);
        }
        return new HttpListener(
                context, initializer, channel, UnixDomainSocketAddress.of(socket.file()), Optional.of(file));
    }

    private static SidecarStartException cannotListen(ListenerConfig config, String reason, Throwable cause) {
        return new SidecarStartException("The sidecar cannot listen on " + config.address() + ": " + reason, cause);
    }

    /** Java has one exception for all causes, and the text of the system may be in another language. */
    static String whyNoPort(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        if (text.contains("already in use")) {
            return "the port is in use. Stop the process that listens there, or give the sidecar another port"
                    + PORT_SETTING;
        } else if (text.contains("assign requested address") || text.contains("Address not available")) {
            return "this machine does not have that address. Give the sidecar one that it has" + ADDRESS_SETTING;
        } else if (text.contains("Permission denied")) {
            return "this user may not open the port. Give the sidecar a port of 1024 or higher that the system allows"
                    + PORT_SETTING;
        } else if (cause instanceof UnsupportedAddressTypeException) {
            return "this JVM has no IPv6. Give the sidecar an IPv4 address" + ADDRESS_SETTING;
        }
        IoCause known = IoCause.of(cause);
        return known == IoCause.OPEN_FILES
                ? known.clause() + ". " + known.remedy()
                : "the system reports " + cause
                        + ". Check that the port is free, that this user may open it, and that this machine has"
                        + " the address.";
    }

    private static String whyNoSocket(Exception failure) {
        if (failure instanceof SocketFile.TakenException) {
            return String.valueOf(failure.getMessage());
        }
        IoCause cause = IoCause.of(failure);
        if (cause == IoCause.MISSING) {
            return "the directory of the socket does not exist. Create it, or correct the path.";
        }
        // The other causes of a SocketException speak of a connection.
        return cause == IoCause.UNKNOWN || cause == IoCause.BROKEN
                ? "the system reports " + failure + ". Check that the file system of that directory can have sockets."
                : cause.clause() + ". " + cause.remedy();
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
