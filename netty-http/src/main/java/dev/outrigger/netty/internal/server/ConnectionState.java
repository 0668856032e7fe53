package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.internal.http1.HttpLimits;
import java.util.concurrent.TimeUnit;

/**
 * The state of a connection.
 *
 * <pre>
 *        first byte       head complete     body complete        response in pieces
 *   IDLE ──────────▶ HEAD ──────────▶ BODY ────────────▶ HANDLING ──────────▶ SENDING
 *    ▲                 │   (no body: directly)               │                    │
 *    ├── response sent, keep-alive ──────────────────────────┴────────────────────┤
 *                      │ malformed, too large, too slow                           │ response sent, no keep-alive
 *                      └──────────────────▶ CLOSING ◀─────────────────────────────┘
 *                                             │ if there is unread input: LINGERING, so that the client can read the response
 *                                             ▼
 *                                          CLOSED
 * </pre>
 */
enum ConnectionState {
    IDLE,
    HEAD,
    BODY,
    HANDLING,
    SENDING,
    CLOSING,
    LINGERING,
    CLOSED;

    /** How long input is discarded after an error response, so that the client can read the response. */
    static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_READ_AHEAD_BYTES = 16 * 1024;

    /** Returns whether received bytes are parsed now. */
    boolean acceptsInput() {
        return this == IDLE || this == HEAD || this == BODY;
    }

    /** Returns whether to read from the socket, given the bytes that were received and not parsed yet. */
    boolean wantsInput(int unreadBytes) {
        return switch (this) {
            case IDLE, HEAD, BODY -> unreadBytes == 0;
            case HANDLING, SENDING -> unreadBytes < MAX_READ_AHEAD_BYTES;
            case LINGERING -> true;
            case CLOSING, CLOSED -> false;
        };
    }

    /** Returns how long a connection may stay in this state. Handlers have no time limit. */
    long timeoutNanos(HttpLimits limits, boolean isFirstRequest) {
        return switch (this) {
            case IDLE -> (isFirstRequest ? limits.headerTimeout() : limits.idleTimeout()).toNanos();
            case HEAD -> limits.headerTimeout().toNanos();
            case BODY -> limits.bodyTimeout().toNanos();
            case LINGERING -> LINGER_NANOS;
            case HANDLING, SENDING, CLOSING, CLOSED -> Long.MAX_VALUE;
        };
    }
}
