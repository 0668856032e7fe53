package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.internal.http1.HttpLimits;
import java.util.concurrent.TimeUnit;

/**
 * Detects clients that read a response too slowly. The time limit grows with the number of bytes that the client has read. A
 * large response over a slow line is therefore allowed, and a client that hardly reads cannot hold memory for long.
 */
final class SlowReaderDetector {

    /** The time limit grows by one second whenever the client has read this many bytes. */
    static final int RESPONSE_BYTES_PER_SECOND = 16 * 1024;

    private final SendBuffer sendBuffer;
    private final long responseNanos;
    private boolean watching;
    private long elapsedNanos;
    private long lastCheckNanos;
    private long sentBytesBefore;

    SlowReaderDetector(SendBuffer sendBuffer, HttpLimits limits) {
        this.sendBuffer = sendBuffer;
        this.responseNanos = limits.responseTimeout().toNanos();
    }

    /**
     * Returns whether the client has exceeded the time limit. Must be called regularly.
     *
     * @param readingResponse whether the client has to read a response; time counts only while there is unread output
     */
    boolean isTooSlow(boolean readingResponse, long nowNanos) {
        if (!readingResponse) {
            watching = false;
            sentBytesBefore = sendBuffer.sentBytes();
            return false;
        }
        if (!watching) {
            watching = true;
            elapsedNanos = 0;
        } else if (sendBuffer.pendingBytes() > 0) {
            elapsedNanos += nowNanos - lastCheckNanos;
        }
        lastCheckNanos = nowNanos;
        long readBytes = sendBuffer.sentBytes() - sentBytesBefore;
        return elapsedNanos > responseNanos + TimeUnit.SECONDS.toNanos(readBytes) / RESPONSE_BYTES_PER_SECOND;
    }
}
