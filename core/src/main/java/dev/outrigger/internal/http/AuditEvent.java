package dev.outrigger.internal.http;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.internal.runtime.LogText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One phase of a request that changes something, written as one line of the log {@code outrigger.audit} with the level INFO. The line
 * contains the path, which names the changed object, but not the query or the body. Immutable.
 *
 * @param time the time of the event; the line may be written later
 * @param route the template of the route
 * @param path the decoded path
 * @param subject the details that the handler provided
 * @param status the status code, if there is a response
 */
public record AuditEvent(
        Phase phase,
        Instant time,
        CallerInfo caller,
        String method,
        String route,
        String path,
        LogSubject subject,
        OptionalInt status) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Log LOG = Log.of("outrigger.audit");

    /** The phases of a request that changes something. */
    public enum Phase {

        /** The request is allowed, and the handler is about to run. */
        BEFORE,

        /** The handler has succeeded or failed, or the client has disconnected. */
        AFTER,

        /** The request was refused, and the handler did not run. */
        REFUSED;

        private final String label = name().toLowerCase(Locale.ROOT);
    }

    /**
     * Hands the event to the log thread. Does not block, and never drops it.
     *
     * @return completes when the queue has room for the event, for which its request waits: no change is made without an audit event
     */
    public CompletionStage<@Nullable Void> log() {
        return LogQueue.addAudit(this::write);
    }

    private void write() {
        LogEntry event = LogEntry.info(LOG).with("phase", phase.label).with("time", TIME.format(time));
        caller.addTo(event).with("method", method).with("route", route).with("path", LogText.sanitize(path));
        subject.addTo(event);
        if (status.isPresent()) {
            event.with("status", status.getAsInt());
        }
        if (phase != Phase.BEFORE) {
            Outcome outcome = status.isPresent() ? Outcome.of(status.getAsInt()) : Outcome.CLIENT_LEFT;
            event.with("outcome", outcome.label());
        }
        event.log(message());
    }

    /** Returns a text such as {@code after PUT /secrets/s3.key by operator: 204}. */
    private String message() {
        String who = caller.principal().orElse(caller.address());
        String request = phase.label + " " + method + " " + LogText.sanitize(path) + " by " + LogText.sanitize(who);
        return status.isPresent() ? request + ": " + status.getAsInt() : request;
    }
}
