package dev.outrigger.netty.internal.server;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.util.Optional;

/**
 * The listener and the event loop of a sidecar that starts. A {@link OneShotNettyThread} opens them, while the caller creates
 * the routes. In a new process both take long, since they load many classes.
 */
public final class ListenerStart {

    private final OneShotNettyThread<ListenerChannel> channel;

    private ListenerStart(OneShotNettyThread<ListenerChannel> channel) {
        this.channel = channel;
    }

    /** Begins to open the listener: on an event loop of the host's group if there is one, and otherwise on an own one. */
    public static ListenerStart of(Optional<EventLoopGroup> hosts) {
        if (hosts.isEmpty()) {
            return new ListenerStart(
                    OneShotNettyThread.start(() -> open(EventLoopHolder.owned(EventLoopTransport.best()))));
        }
        EventLoopHolder shared = EventLoopHolder.shared(hosts.get());
        return new ListenerStart(OneShotNettyThread.start(() -> open(shared)));
    }

    private static ListenerChannel open(EventLoopHolder eventLoopHolder) {
        try {
            return ListenerChannel.openTcp(eventLoopHolder);
        } catch (RuntimeException | Error e) {
            eventLoopHolder.close();
            throw e;
        }
    }

    /** Returns the channel of the main address. Waits until it is open, and throws what prevented that. */
    public ListenerChannel channel() {
        return channel.join();
    }

    /** Returns the event loop of the listener, as {@link #channel()} does. */
    public EventLoop eventLoop() {
        return channel().eventLoopHolder().eventLoop();
    }

    /** Closes the listener after a failed start, and the event loop if it is not the host's. Returns when its threads have ended. */
    public void close() {
        try {
            ListenerChannel open = channel();
            OneShotNettyThread.close(() -> {
                open.close();
                open.eventLoopHolder().close();
            });
        } catch (RuntimeException | Error e) {
            // The listener was never open, or cannot be closed. The caller throws the reason why the start has failed.
        }
    }
}
