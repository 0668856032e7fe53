package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.netty.internal.http1.RemotePeer;
import dev.outrigger.netty.internal.http1.RequestHead;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Logs errors of clients that send no valid request. The first warning of a kind is logged at once. Further ones are logged
 * once per minute, with the number of suppressed ones, so that clients cannot fill the log. Confined to the event loop.
 */
public final class RateLimitedWarnings {

    private static final Log LOG = Log.of("outrigger.http");
    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final CachedClock clock;
    private final Map<Kind, LastWarning> lastWarnings = new EnumMap<>(Kind.class);

    enum Kind {
        ADDRESS_NOT_ALLOWED(
                "A connection was refused: the client's address is not on the allowlist",
                "If it should have access, add it to allowed-addresses, or to allow(...) of its listener."),
        PLAIN_TEXT_ON_TLS_PORT(
                "A connection was refused: the client does not use TLS, and this port requires it",
                "Use https:// in the client."),
        TLS_ON_PLAIN_TEXT_PORT(
                "A connection was refused: the client uses TLS, and this port does not",
                "Use http:// in the client, or set certificate-file and key-file."),
        HANDSHAKE_FAILED(
                "A TLS handshake failed",
                "Check that the client trusts this node's certificate, that both share a protocol and"
                        + " a cipher, and that the client sends a trusted certificate if one is required."),
        CERTIFICATE_NOT_TRUSTED(
                "A connection was closed: the client's certificate is not trusted any more",
                "It has expired, or its authority was removed. Give the client a new certificate."),
        ACCEPT_FAILED(
                "A connection could not be accepted",
                "If too many files are open, raise the limit of the process (ulimit -n). The node"
                        + " tries again by itself.");

        private final String message;
        private final String remedy;

        Kind(String message, String remedy) {
            this.message = message;
            this.remedy = remedy;
        }
    }

    private static final class LastWarning {
        private long loggedAtNanos;
        private long suppressedCount;
    }

    public RateLimitedWarnings(CachedClock clock) {
        this.clock = clock;
    }

    void warn(Kind kind, RemotePeer peer) {
        warn(kind, peer, "");
    }

    /** Warns if a malformed request head is the start of a TLS handshake. */
    void warnIfTlsHandshake(RequestHead head, RemotePeer peer) {
        if (head.length() > 0 && head.bytes()[0] == TlsHandlerFactory.HANDSHAKE_RECORD_TYPE) {
            warn(Kind.TLS_ON_PLAIN_TEXT_PORT, peer);
        }
    }

    void warn(Kind kind, RemotePeer peer, String detail) {
        log(kind, peer.toString(), detail);
    }

    void warn(Kind kind, String detail) {
        log(kind, null, detail);
    }

    /** Logs a warning, or counts it if the last one is too recent. The detail must be a single line. */
    private void log(Kind kind, @Nullable String client, String detail) {
        long now = clock.nanos();
        LastWarning last = lastWarnings.get(kind);
        if (last != null && now - last.loggedAtNanos < INTERVAL_NANOS) {
            last.suppressedCount++;
            return;
        }
        LogEntry.warn(LOG)
                .with("client", client)
                .with("detail", detail)
                .with("suppressed_since_last", last == null ? 0 : last.suppressedCount)
                .log(Sentences.join(
                        kind.message + (client == null ? "" : ": " + client) + (detail.isEmpty() ? "" : ": " + detail),
                        kind.remedy));
        LastWarning latest = new LastWarning();
        latest.loggedAtNanos = now;
        lastWarnings.put(kind, latest);
    }
}
