package dev.outrigger.internal.http;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.runtime.LogQueue;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.slf4j.event.Level;

/**
 * One request, written as one line of the log {@code outrigger.access}. The line contains the template of the route, not the URL, so that
 * no text of a client is copied into the log. Immutable.
 *
 * @param probe whether the request is a health probe, or as routine as one. The level is DEBUG for probes; for other requests it is INFO if they succeed, ERROR
 *     if their status is 500, and WARN for the rest
 * @param method the label of the HTTP method
 * @param route the template of the route, or {@code unmatched}
 * @param subject the details that the handler provided
 * @param status the status code, if a response was started
 * @param durationNanos the time from the end of the request's head to the end of the response
 * @param bytes the size of the response, head included, as far as it was written to the socket
 * @param reason why the server refused to read the request, in fixed words of its own; else empty
 */
public record AccessEvent(
        boolean probe,
        CallerInfo caller,
        String method,
        String route,
        LogSubject subject,
        OptionalInt status,
        Outcome outcome,
        long durationNanos,
        long bytes,
        Optional<String> reason) {

    private static final Log LOG = Log.of("outrigger.access");
    private static final int INTERNAL_ERROR = 500;

    /** Returns whether the level of an event may be enabled. If not, the caller need not create the event. */
    public static boolean isEnabled(boolean probe, Outcome outcome, int status) {
        return LOG.isEnabled(level(probe, outcome, status));
    }

    private static Level level(boolean probe, Outcome outcome, int status) {
        if (probe) {
            return Level.DEBUG;
        }
        return outcome == Outcome.OK ? Level.INFO : status == INTERNAL_ERROR ? Level.ERROR : Level.WARN;
    }

    /** Hands the event to the log thread, or drops it if too many wait. Does not block. */
    public void log() {
        LogQueue.addAccess(this::write);
    }

    private void write() {
        LogEntry event = caller.addTo(LogEntry.at(LOG, level(probe, outcome, status.orElse(0))))
                .with("method", method)
                .with("route", route);
        subject.addTo(event);
        if (status.isPresent()) {
            event.with("status", status.getAsInt());
        }
        event.with("outcome", outcome.label())
                .with("duration_ms", TimeUnit.NANOSECONDS.toMicros(durationNanos) / 1e3)
                .with("bytes", bytes);
        if (reason.isPresent()) {
            event.with("reason", reason.get()).besidePairs(message()).log(message() + ": " + reason.get());
        } else {
            event.log(message());
        }
    }

    /** Returns a text such as {@code GET /cluster/restart-safety 404 9 ms}, or {@code GET /metrics client_left 3000 ms}. */
    private String message() {
        StringBuilder text = new StringBuilder(method).append(' ').append(route);
        if (status.isPresent()) {
            text.append(' ').append(status.getAsInt());
        }
        if (status.isEmpty() || outcome != Outcome.of(status.getAsInt())) {
            text.append(' ').append(outcome.label());
        }
        return text.append(' ')
                .append(Math.round(durationNanos / 1e6))
                .append(" ms")
                .toString();
    }
}
