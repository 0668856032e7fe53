package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.SidecarStartException;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;

/**
 * The way in which the event loop waits for sockets.
 *
 * <p>Uses only classes that Netty has both in 4.1 and in 4.2, where some of them are deprecated.
 */
@SuppressWarnings("deprecation")
public enum EventLoopTransport {
    /** Linux only. */
    EPOLL {
        @Override
        EventLoopGroup newGroup(ThreadFactory threads) {
            return new EpollEventLoopGroup(1, threads);
        }

        @Override
        ServerChannel newServerChannel() {
            return new EpollServerSocketChannel();
        }

        @Override
        Class<? extends ServerChannel> serverDomainSocketChannel() {
            return EpollServerDomainSocketChannel.class;
        }

        @Override
        SocketAddress domainSocketAddress(Path file) {
            return new DomainSocketAddress(file.toString());
        }
    },
    /** Everywhere. */
    NIO {
        @Override
        EventLoopGroup newGroup(ThreadFactory threads) {
            return new NioEventLoopGroup(1, threads);
        }

        @Override
        ServerChannel newServerChannel() {
            return new NioListenerChannel();
        }

        @Override
        Class<? extends ServerChannel> serverDomainSocketChannel() {
            try {
                return NioServerDomainSocketChannel.class;
            } catch (NoClassDefFoundError e) {
                throw new SidecarStartException(
                        "This version of netty-transport has no Unix domain sockets. Update Netty to 4.1.110"
                                + " or newer, or use its epoll transport.",
                        e);
            }
        }

        @Override
        SocketAddress domainSocketAddress(Path file) {
            return UnixDomainSocketAddress.of(file);
        }
    };

    /** Returns epoll if this machine and the class path have it, otherwise NIO. */
    public static EventLoopTransport best() {
        return Epoll.isAvailable() && canLoadEpoll() ? EPOLL : NIO;
    }

    /** A build tool may combine the epoll classes of Netty 4.2 with a host's Netty 4.1, which lacks their superclass. */
    private static boolean canLoadEpoll() {
        try {
            return EventLoopGroup.class.isAssignableFrom(EpollEventLoopGroup.class);
        } catch (NoClassDefFoundError e) {
            return false;
        }
    }

    /**
     * Returns the transport of an event loop of the host.
     *
     * @throws SidecarStartException if it is neither epoll nor NIO
     */
    static EventLoopTransport of(EventLoop loop) {
        if (loop.parent() instanceof EpollEventLoopGroup) {
            return EPOLL;
        } else if (loop.parent() instanceof NioEventLoopGroup) {
            return NIO;
        }
        try {
            return IoEventLoopTransport.of(loop).orElseThrow(() -> unsupported(loop));
        } catch (NoClassDefFoundError e) { // Netty 4.1, which has no other event loops for epoll or NIO.
            throw unsupported(loop);
        }
    }

    private static SidecarStartException unsupported(EventLoop loop) {
        return new SidecarStartException(
                "The sidecar cannot run on a " + loop.getClass().getName() + ". Give it event loops for epoll or NIO.");
    }

    /** Returns a group of one event loop. */
    abstract EventLoopGroup newGroup(ThreadFactory threads);

    /** Returns a new listener for an event loop of this kind. */
    abstract ServerChannel newServerChannel();

    /**
     * Returns the class of listeners on Unix domain sockets for event loops of this kind.
     *
     * @throws SidecarStartException if this version of Netty has none
     */
    abstract Class<? extends ServerChannel> serverDomainSocketChannel();

    /** Returns the address of a Unix domain socket, in the form that {@link #serverDomainSocketChannel} expects. */
    abstract SocketAddress domainSocketAddress(Path file);

    /** Netty closes its own listener for ever if there is no memory to accept a connection. */
    static final class NioListenerChannel extends NioServerSocketChannel {

        @Override
        protected boolean closeOnReadError(Throwable cause) {
            return !isActive();
        }
    }
}
