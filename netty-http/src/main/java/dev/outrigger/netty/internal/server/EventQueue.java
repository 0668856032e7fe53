package dev.outrigger.netty.internal.server;

import dev.outrigger.http.EventSink;
import dev.outrigger.http.ServerSentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The events that a client has not received yet. Any thread adds events. The event loop removes them, and reports when the
 * socket has accepted them.
 *
 * <p>The event loop is woken once for many events: a thread that adds an event wakes it only if the loop is not already going
 * to check the queue.
 */
final class EventQueue implements EventSink {

    /** The limit for unsent events, in this queue and in the socket's queue together. */
    static final int MAX_UNSENT_BYTES = 64 * 1024;

    private final Runnable wake;
    private final Queue<byte[]> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unsentBytes = new AtomicInteger();

    /**
     * Whether the event loop will check the queue without being woken. True at first, because it checks the queue when the
     * stream opens.
     */
    private final AtomicBoolean drainScheduled = new AtomicBoolean(true);

    private volatile boolean ended;
    private volatile boolean overflowed;

    /**
     * Creates an empty queue.
     *
     * @param wake makes the event loop check the queue
     */
    EventQueue(Runnable wake) {
        this.wake = wake;
    }

    @Override
    public boolean send(ServerSentEvent event) {
        byte[] bytes = event.encode();
        if (ended) {
            return false;
        }
        if (unsentBytes.addAndGet(bytes.length) > MAX_UNSENT_BYTES) {
            overflowed = true;
            end();
            return false;
        }
        events.add(bytes);
        wake();
        return true;
    }

    @Override
    public void end() {
        ended = true;
        wake();
    }

    private void wake() {
        if (drainScheduled.compareAndSet(false, true)) {
            wake.run();
        }
    }

    /** Removes and returns all events. From now on, adding an event wakes the event loop, until {@link #markDrainScheduled()}. */
    List<byte[]> drain() {
        drainScheduled.set(false);
        List<byte[]> drained = new ArrayList<>();
        byte[] next = events.poll();
        while (next != null) {
            drained.add(next);
            next = events.poll();
        }
        return drained;
    }

    /** Records that the event loop will check the queue without being woken. */
    void markDrainScheduled() {
        drainScheduled.set(true);
    }

    /** Called when the socket has accepted a number of bytes of events. */
    void written(int bytes) {
        unsentBytes.addAndGet(-bytes);
    }

    /** Returns whether no events can be added any more. The queue may still have events. */
    boolean isEnded() {
        return ended;
    }

    /** Returns whether the limit for unsent events was exceeded. */
    boolean hasOverflowed() {
        return overflowed;
    }

    /** Discards all events and rejects new ones. */
    void close() {
        ended = true;
        drainScheduled.set(true);
        events.clear();
    }
}
