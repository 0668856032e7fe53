package dev.outrigger.netty.internal.server;

import static java.util.Objects.requireNonNull;

import dev.outrigger.http.EventFeed;
import dev.outrigger.http.EventSink;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.netty.internal.http1.Ascii;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes server-sent events until the stream ends or the client disconnects. HTTP/1.1 gets them in chunks, HTTP/1.0 until the
 * connection closes.
 *
 * <p>At most one write is pending at a time. It contains all events that were in the queue when it started, so that the number
 * of unsent bytes is exact. The head is sent after the subscription has succeeded, so that a feed that fails still gets an
 * error response.
 */
final class EventStreamWriter implements BodyWriter {

    static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(15);
    static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Keeps load balancers from closing an idle connection, and detects clients that have disconnected. */
    private static final byte[] KEEP_ALIVE_COMMENT = Ascii.bytes(":\n\n");

    private static final byte[] LAST_CHUNK = Ascii.bytes("0\r\n\r\n");
    private static final byte[] CRLF = Ascii.bytes("\r\n");

    private final ResponseWriter responseWriter;
    private final Channel channel;
    private final BoundedLane workers;
    private final CachedClock clock;
    private final boolean chunked;
    private final EventQueue queue;
    private final Subscription subscription;

    private boolean subscriptionRequested;
    private boolean started;
    private boolean writing;
    private boolean ended;
    private long lastWriteNanos;

    EventStreamWriter(
            ResponseWriter responseWriter,
            Channel channel,
            BoundedLane workers,
            CachedClock clock,
            EventFeed feed,
            boolean chunked) {
        this.responseWriter = responseWriter;
        this.channel = channel;
        this.workers = workers;
        this.clock = clock;
        this.chunked = chunked;
        this.queue = new EventQueue(() -> runOnEventLoop(this::sendQueued));
        this.subscription = new Subscription(feed, workers);
    }

    /**
     * Subscribes to the feed at the first call. Later calls do nothing, because events are sent when the previous write has
     * completed.
     */
    @Override
    public void writeAvailable() {
        if (!subscriptionRequested) {
            subscriptionRequested = true;
            try {
                workers.execute(this::subscribe);
            } catch (RejectedExecutionException e) {
                failed(e);
            }
        }
    }

    @Override
    public void cancel() {
        if (!ended) {
            release();
        }
    }

    /** Ends the stream in the regular way, after the queued events. */
    void end() {
        queue.end();
    }

    /** Closes the connection of a client that does not read, and sends a comment if the stream has been idle for 15 s. */
    void tick(long nowNanos) {
        if (!started || ended) {
            return;
        }
        long elapsed = nowNanos - lastWriteNanos;
        if (queue.hasOverflowed() || (writing && elapsed > WRITE_TIMEOUT_NANOS)) {
            abort();
        } else if (!writing && elapsed >= KEEP_ALIVE_NANOS) {
            write(List.of(KEEP_ALIVE_COMMENT), KEEP_ALIVE_COMMENT.length, 0);
        }
    }

    /** Runs on the lane. */
    private void subscribe() {
        try {
            subscription.open(queue);
            runOnEventLoop(this::start);
        } catch (Throwable e) { // Whatever the host's code throws must fail this response only.
            runOnEventLoop(() -> failed(e));
        }
    }

    private void runOnEventLoop(Runnable task) {
        try {
            ConnectionTasks.execute(channel, task);
        } catch (RejectedExecutionException e) {
            subscription.cancel(); // The event loop has ended, and all connections are closed.
        }
    }

    private void failed(Throwable cause) {
        if (!ended) {
            release();
            responseWriter.bodyFailed(cause, false);
        }
    }

    private void start() {
        if (!ended) {
            started = true;
            lastWriteNanos = clock.nanos();
            responseWriter.sendEventStreamHead();
            sendQueued();
            responseWriter.sendBuffer().flush();
        }
    }

    private void sendQueued() {
        if (!started || writing || ended) {
            return;
        }
        if (queue.hasOverflowed()) {
            abort();
            return;
        }
        boolean endOfStream = queue.isEnded(); // Read before the queue is drained, so that no event is lost.
        List<byte[]> events = queue.drain();
        if (!events.isEmpty()) {
            int bytes = events.stream().mapToInt(event -> event.length).sum();
            write(events, bytes, bytes);
        }
        if (endOfStream && !ended) { // A write that completes at once calls this method again, which ends the stream.
            finish();
        }
    }

    private void write(List<byte[]> messages, int bytes, int eventBytes) {
        writing = true;
        lastWriteNanos = clock.nanos();
        queue.markDrainScheduled();
        responseWriter.sendBuffer().sendNow(encode(messages, bytes)).addListener(done -> written(eventBytes));
    }

    private ByteBuf encode(List<byte[]> messages, int bytes) {
        byte[] size = Ascii.bytes(Integer.toHexString(bytes) + "\r\n");
        ByteBuf buffer = channel.alloc().directBuffer(size.length + bytes + CRLF.length);
        if (chunked) {
            buffer.writeBytes(size);
        }
        messages.forEach(buffer::writeBytes);
        return chunked ? buffer.writeBytes(CRLF) : buffer;
    }

    private void written(int eventBytes) {
        writing = false;
        queue.written(eventBytes);
        sendQueued();
    }

    private void finish() {
        release();
        if (chunked) {
            responseWriter.sendBuffer().appendBody(LAST_CHUNK);
        }
        responseWriter.sendBuffer().flush();
        responseWriter.bodySent();
    }

    private void abort() {
        release();
        responseWriter.bodyAborted();
    }

    private void release() {
        ended = true;
        queue.close();
        subscription.cancel();
    }

    /**
     * The subscription of one client to an event feed. It is opened and closed on a lane, each at most once, in whatever order the
     * calls come.
     */
    private static final class Subscription {

        private static final Log LOG = Log.of("outrigger.http");

        /** Replaces the subscription after {@link #cancel()}. */
        private enum Cancelled implements AutoCloseable {
            SUBSCRIPTION;

            @Override
            public void close() {}
        }

        private final EventFeed feed;
        private final Executor workers;
        private final AtomicReference<@Nullable AutoCloseable> opened = new AtomicReference<>();

        Subscription(EventFeed feed, Executor workers) {
            this.feed = feed;
            this.workers = workers;
        }

        /**
         * Subscribes, unless the client has already disconnected. Runs on the lane.
         *
         * @throws Exception if the feed fails
         */
        void open(EventSink sink) throws Exception {
            if (opened.get() == Cancelled.SUBSCRIPTION) {
                return;
            }
            AutoCloseable subscription = requireNonNull(feed.open(sink), "the feed's subscription");
            if (!opened.compareAndSet(null, subscription)) {
                close(subscription); // The client disconnected meanwhile.
            }
        }

        /** Closes the subscription now, or as soon as it is open. Further calls have no effect. */
        void cancel() {
            AutoCloseable subscription = opened.getAndSet(Cancelled.SUBSCRIPTION);
            if (subscription == null || subscription == Cancelled.SUBSCRIPTION) {
                return;
            }
            try {
                workers.execute(() -> close(subscription));
            } catch (RejectedExecutionException e) {
                close(subscription); // The lanes are closed after all connections.
            }
        }

        private static void close(AutoCloseable subscription) {
            try {
                subscription.close();
            } catch (Throwable e) { // Whatever the host's code throws must not end the thread.
                LOG.warn("A subscription to an event feed could not be closed", e);
            }
        }
    }
}
