package dev.outrigger.example.kv.resp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Serves the Redis protocol on a port. Its event loop never waits for the store. Safe for use by many threads. */
public final class RespServer implements AutoCloseable {

    private static final Duration FINISH_TIMEOUT = Duration.ofSeconds(5);

    private final MultiThreadIoEventLoopGroup loops;
    private final ConnectionRegistry connections;
    private final Channel listener;

    private RespServer(MultiThreadIoEventLoopGroup loops, ConnectionRegistry connections, Channel listener) {
        this.loops = loops;
        this.connections = connections;
        this.listener = listener;
    }

    /**
     * Binds the port and starts to serve.
     *
     * @param address the address to listen on; port 0 selects a free port
     * @param service runs the commands; the caller closes it after this server
     * @throws IOException if the address cannot be bound
     */
    public static RespServer start(InetSocketAddress address, RespService service, RespLimits limits)
            throws IOException {
        ConnectionRegistry connections = new ConnectionRegistry(limits.maxConnections());
        ConnectionInitializer initializer =
                new ConnectionInitializer(service.commands(connections), service.workers(), connections, limits);
        // NIO also on Linux: with epoll, Netty 4.2.18 loses the rest of a long reply if the client has closed its side
        // of the connection
        // (epoll_ctl: ENOENT).
        MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("kv-resp", true), NioIoHandler.newFactory());
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, limits.maxConnections())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(initializer)
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            shutDown(loops);
            throw new IOException("The RESP port " + address.getPort() + " on " + address.getHostString()
                    + " cannot be bound: " + bound.cause().getMessage()
                    + ". Stop the process that uses it, or choose a free port and an address of this machine.");
        }
        return new RespServer(loops, connections, bound.channel());
    }

    /** Returns the address that the server listens on, with the actual port. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listener.localAddress();
    }

    /**
     * Stops accepting connections and requests, answers the requests that have arrived for at most five seconds, and closes all
     * connections.
     */
    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        connections.closeGracefully(FINISH_TIMEOUT);
        shutDown(loops);
    }

    private static void shutDown(MultiThreadIoEventLoopGroup loops) {
        loops.shutdownGracefully(0, FINISH_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .awaitUninterruptibly();
    }
}
