package dev.outrigger.netty.internal.http1;

import java.time.Duration;

/**
 * The limits for the time and the size of one request. Each connection and its parser have them. Immutable.
 *
 * <p>Each time limit starts at a fixed event, and received bytes do not restart it. A client that sends one byte per second is therefore
 * treated like one that sends nothing.
 *
 * @param headerTimeout from the first byte of a request, or from the accept of a new connection, to the end of the header
 * @param bodyTimeout from the end of the header to the end of the body
 * @param idleTimeout between two requests
 * @param responseTimeout for reading a response, from its first byte; a large response gets more time
 * @param maxHeaderBytes a request with a larger header gets a 431
 * @param maxBodyBytes a request with a larger body gets a 413
 */
public record HttpLimits(
        Duration headerTimeout,
        Duration bodyTimeout,
        Duration idleTimeout,
        Duration responseTimeout,
        int maxHeaderBytes,
        int maxBodyBytes) {

    static final Duration HEADER_TIMEOUT = Duration.ofSeconds(5);
    static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);

    /** Common load balancers close an idle connection after 60 s, and they should be the first to close it. */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
    static final int MAX_HEADER_BYTES = 16 * 1024;
    static final int MAX_BODY_BYTES = 64 * 1024;

    public static final HttpLimits DEFAULT = new HttpLimits(
            HEADER_TIMEOUT, BODY_TIMEOUT, IDLE_TIMEOUT, RESPONSE_TIMEOUT, MAX_HEADER_BYTES, MAX_BODY_BYTES);
}
