package dev.outrigger.netty.internal.server;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of a server, up to a maximum.
 *
 * <p>When there are too many, the server accepts the new connection and closes the one with the lowest {@link
 * EvictionPriority}. Clients that open many connections and send nothing therefore cannot block the probes of a load balancer.
 * Confined to the event loop.
 */
public final class ConnectionRegistry {

    static final int MAX_LONG_LIVED = 64;

    /** How long a new connection may be silent, since its client may be distant or busy: 200 ms, plus one step of the cached clock. */
    private static final long MIN_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(200 + 250);

    private final Set<HttpConnection> open = new LinkedHashSet<>();
    private final int maxConnections;
    private @Nullable PeriodicTasks ticker;
    private long acceptBatch;
    private boolean draining;

    public ConnectionRegistry(int maxConnections) {
        this.maxConnections = maxConnections;
    }

    void register(HttpConnection connection) {
        open.add(connection);
        if (open.size() > maxConnections) {
            HttpConnection victim = evictionCandidate(connection);
            open.remove(victim); // It unregisters later; the next new connection must not evict it again.
            victim.close();
        }
    }

    /** Closes the least important connection that waits for its client's request, to free a descriptor. Returns false if there is none. */
    boolean closeAnIdleOne() {
        Optional<HttpConnection> victim = open.stream()
                .filter(c -> c.evictionPriority().compareTo(EvictionPriority.REQUEST_INCOMPLETE) <= 0)
                .min(ConnectionRegistry::compareForEviction);
        victim.ifPresent(connection -> {
            open.remove(connection);
            connection.close();
        });
        return victim.isPresent();
    }

    private static int compareForEviction(HttpConnection one, HttpConnection other) {
        int byPriority = one.evictionPriority().compareTo(other.evictionPriority());
        return byPriority != 0 ? byPriority : Long.compare(one.stateSinceNanos(), other.stateSinceNanos());
    }

    /** Called when a batch of waiting connections has been accepted. */
    void acceptBatchCompleted() {
        acceptBatch++;
    }

    /** Returns the number of the batch that is being accepted. */
    long acceptBatch() {
        return acceptBatch;
    }

    /**
     * Returns whether the server may not have read yet what a connection has sent. Between two batches the event loop checks
     * all sockets, but it may check the listener first. Two batches later it has certainly read the input.
     */
    private boolean mayHaveUnreadInput(long batchOfConnection) {
        return acceptBatch - batchOfConnection < 2;
    }

    /** Returns how soon a connection that has sent no request is closed. */
    EvictionPriority silentPriority(long batchOfConnection, long ageNanos) {
        return mayHaveUnreadInput(batchOfConnection) || ageNanos < MIN_SILENCE_NANOS
                ? EvictionPriority.JUST_ACCEPTED
                : EvictionPriority.REQUEST_INCOMPLETE;
    }

    /** Returns the connection to close. It is the new one if all others wait for the response to a probe. */
    private HttpConnection evictionCandidate(HttpConnection latest) {
        return open.stream()
                .filter(c -> c != latest && c.evictionPriority() != EvictionPriority.NEVER)
                .min(ConnectionRegistry::compareForEviction)
                .orElse(latest);
    }

    /**
     * Returns whether one more long poll or event stream is allowed. Their number is limited, to leave connections for short
     * requests.
     */
    boolean allowsAnotherLongLived() {
        return open.stream().filter(HttpConnection::isLongLived).count() < MAX_LONG_LIVED;
    }

    void unregister(HttpConnection connection) {
        open.remove(connection);
    }

    void setTicker(PeriodicTasks serverTicker) {
        ticker = serverTicker;
    }

    /** Makes the next tick come within a quarter of a second. */
    void requestFastTick() {
        if (ticker != null) {
            ticker.speedUp();
        }
    }

    /** Closes connections that have exceeded a time limit. Returns whether one is in use, or may exceed a limit before a slow tick. */
    boolean checkTimeouts(long nowNanos) {
        boolean fast = false;
        for (HttpConnection connection : open.toArray(new HttpConnection[0])) {
            fast |= connection.checkTimeouts(nowNanos);
        }
        return fast;
    }

    /** Closes each connection after its next response. */
    void drain() {
        draining = true;
    }

    boolean isDraining() {
        return draining;
    }

    /** Ends all event streams in the regular way. */
    void endEventStreams() {
        open.forEach(HttpConnection::endEventStream);
    }

    /** Returns the number of connections with an unanswered request or an unread response. */
    int busyCount() {
        return (int) open.stream().filter(HttpConnection::isBusy).count();
    }

    void closeAll() {
        for (HttpConnection connection : new ArrayList<>(open)) {
            connection.close();
        }
    }
}
