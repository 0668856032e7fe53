package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.SidecarStartException;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The event loop of a server. It is either the server's own, which is closed with the server, or one of a group that the host
 * shares.
 */
record EventLoopHolder(
        EventLoopTransport transport,
        Optional<EventLoopGroup> ownedGroup,
        EventLoop eventLoop,
        List<Thread> ownedThreads) {

    public static EventLoopHolder owned(EventLoopTransport transport) {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        EventLoopGroup group = transport.newGroup(threadFactory(threads));
        return new EventLoopHolder(transport, Optional.of(group), group.next(), threads);
    }

    /**
     * Uses one event loop of the host's group.
     *
     * @throws SidecarStartException if the group is shut down, is neither for epoll nor for NIO, or the caller is that event loop
     */
    public static EventLoopHolder shared(EventLoopGroup group) {
        if (group.isShuttingDown()) {
            throw new SidecarStartException("The host's " + group.getClass().getSimpleName()
                    + " is shut down. Give the sidecar event loops that run until it is closed.");
        }
        EventLoop loop = group.next();
        if (loop.inEventLoop()) {
            throw new SidecarStartException(
                    "The sidecar cannot start on one of its own event loops, since it waits for them."
                            + " Call start() on another thread.");
        }
        EventLoopTransport transport = OneShotNettyThread.call(() -> EventLoopTransport.of(loop));
        // The first task starts the thread of the loop, which must not inherit from ours that it is a daemon.
        loop.execute(() -> {});
        return new EventLoopHolder(transport, Optional.empty(), loop, List.of());
    }

    private static ThreadFactory threadFactory(List<Thread> threads) {
        return task -> {
            Thread thread = new FastThreadLocalThread(task, "outrigger-loop");
            thread.setDaemon(true);
            threads.add(thread);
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

    private void awaitTermination(EventLoopGroup group) {
        try {
            if (group.awaitTermination(2, TimeUnit.SECONDS)) {
                for (Thread thread : ownedThreads) {
                    thread.join(1_000); // The group reports its end just before its thread ends.
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The thread is a daemon, and ends by itself.
        }
    }
}
