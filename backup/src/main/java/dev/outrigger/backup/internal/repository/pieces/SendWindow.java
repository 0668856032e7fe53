package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.PieceSettings;
import java.time.Duration;

/**
 * Limits the bytes that one job sends at once, as the slow start of TCP does. Requests share the link, and each has a time limit. On a slow link
 * all of them would exceed it together, where one after another succeeds. So the window begins with one piece, grows while pieces arrive in good
 * time, and shrinks to one piece when one is slow. Safe for use by many threads.
 */
final class SendWindow {

    private static final long MIN_BYTES = PieceSettings.MAX_PIECE_BYTES;

    /** A piece is slow if it takes the time limit divided by this number, or longer. That leaves room for a window that has just doubled. */
    private static final int SLOW = 8;

    private final long slowNanos;

    // Guarded by this.
    private long windowBytes = MIN_BYTES;
    private long sendingBytes;

    SendWindow(Duration requestTimeout) {
        this.slowNanos = requestTimeout.toNanos() / SLOW;
    }

    /** Waits until a piece fits, or is the only one. */
    synchronized void acquire(long bytes) throws InterruptedException {
        while (sendingBytes > 0 && sendingBytes + bytes > windowBytes) {
            wait();
        }
        sendingBytes += bytes;
    }

    /** @param nanos how long the request has taken */
    synchronized void release(long bytes, long nanos) {
        // A fast request does not show that the link can carry far more bytes than were in flight with it.
        windowBytes = nanos >= slowNanos
                ? MIN_BYTES
                : Math.max(windowBytes, Math.min(windowBytes + bytes, MIN_BYTES + 2 * sendingBytes));
        sendingBytes -= bytes;
        notifyAll();
    }
}
