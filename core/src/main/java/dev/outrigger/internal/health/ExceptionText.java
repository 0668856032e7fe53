package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says what stands for an exception of the host in the answer to a caller who
 * {@linkplain dev.outrigger.http.Request#canSeeExceptions() may not see its text}. Nobody has written that text for a
 * reader, and it can quote a password.
 *
 * <p>Whatever puts such a text into a report also keeps a <em>redacted</em> message. {@link HealthReport#redacted()}
 * exchanges the two, so that all that is derived from a report is redacted as well.
 */
public final class ExceptionText {

    /** Says where to find what is left out. */
    public static final String ELSEWHERE =
            "its message is in the node's log, and is shown to local or authenticated clients";

    /** The detail in which a check of the library hands its redacted message to the monitor. Never shown. */
    private static final String REDACTED_DETAIL = "outrigger.redacted_message";

    private ExceptionText() {}

    /** Returns the class of an exception, and where to find the rest. Runs no code of the host. */
    public static String redacted(Throwable thrown) {
        return thrown.getClass().getName() + " (" + ELSEWHERE + ")";
    }

    /** Returns a result whose message quotes an exception, with the message to show in its place. */
    public static HealthResult withRedactedMessage(HealthResult result, String redactedMessage) {
        return result.withDetail(REDACTED_DETAIL, redactedMessage);
    }

    static Optional<String> redactedMessageOf(HealthResult result) {
        return result.details().get(REDACTED_DETAIL) instanceof String message
                ? Optional.of(message)
                : Optional.empty();
    }

    static HealthResult withoutRedactedMessage(HealthResult result) {
        if (!result.details().containsKey(REDACTED_DETAIL)) {
            return result;
        }
        Map<String, @Nullable Object> details = new LinkedHashMap<>(result.details());
        details.remove(REDACTED_DETAIL);
        return new HealthResult(result.status(), result.message(), details, result.action(), result.link());
    }

    /** Thrown by the library if it cannot use what a provider reports. The message is written for every reader. */
    static final class UnusableReportException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        UnusableReportException(String message) {
            super(message);
        }
    }
}
