package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.SidecarStartException;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The event loop of a server. It is either the server's own, which is closed with the server, or one of a group that the host
 * shares.
 */
public record EventLoopHolder(EventTransport transport, Optional<EventLoopGroup> ownedGroup, EventLoop eventLoop) {

    public static EventLoopHolder owned(EventTransport transport) {
        EventLoopGroup group = transport.newGroup(threadFactory());
        return new EventLoopHolder(transport, Optional.of(group), group.next());
    }

    /**
     * Uses one event loop of the host's group.
     *
     * @throws SidecarStartException if the group is shut down, or is neither for epoll nor for NIO
     */
    public static EventLoopHolder shared(EventLoopGroup group) {
        if (group.isShuttingDown()) {
            throw new SidecarStartException("event loops: shut down (expected: the host's "
                    + group.getClass().getSimpleName() + " runs until the sidecar is closed)");
        }
        EventLoop loop = group.next();
        return new EventLoopHolder(EventTransport.of(loop), Optional.empty(), loop);
    }

    private static ThreadFactory threadFactory() {
        return task -> {
            Thread thread = new FastThreadLocalThread(task, "outrigger-loop");
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Closes the event loop and waits for its thread, if the loop is the server's own. */
    public void close() {
        ownedGroup.ifPresent(group -> {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            awaitTermination(group);
        });
    }

    private static void awaitTermination(EventLoopGroup group) {
        try {
            group.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The thread is a daemon, and ends by itself.
        }
    }
}
