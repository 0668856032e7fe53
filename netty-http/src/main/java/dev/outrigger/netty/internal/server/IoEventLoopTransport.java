package dev.outrigger.netty.internal.server;

import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import java.util.Optional;

/** Recognises the event loops that only Netty 4.2 has. Loaded only when a host passes one to the builder. */
final class IoEventLoopTransport {

    private IoEventLoopTransport() {}

    /** Returns the transport, or nothing if it is neither epoll nor NIO. */
    static Optional<EventLoopTransport> of(EventLoop loop) {
        if (loop instanceof IoEventLoop io) {
            if (Epoll.isAvailable() && io.isIoType(EpollIoHandler.class)) {
                return Optional.of(EventLoopTransport.EPOLL);
            } else if (io.isIoType(NioIoHandler.class)) {
                return Optional.of(EventLoopTransport.NIO);
            }
        }
        return Optional.empty();
    }
}
