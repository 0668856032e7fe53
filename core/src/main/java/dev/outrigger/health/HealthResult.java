package dev.outrigger.health;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.outrigger.internal.health.DetailSanitizer;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check. Immutable: details are copied.
 *
 * <p>Message, details, action and link are shown to authorised readers only. Their size is limited: a text is cut at 1,024
 * characters, a value nested more than 8 levels deep is replaced by its text, and details beyond 1,000 values are
 * omitted.
 *
 * <p>An invalid message, detail, action or link never changes the status. A message, action or link that is
 * {@code null} is left out. A detail that throws when it is read is replaced by a text that names the exception.
 *
 * @param message a message for operators, if any
 * @param details facts by name, in insertion order
 * @param action what an operator should do, if anything
 * @param link a page with more about it, if any
 */
public record HealthResult(
        HealthStatus status,
        Optional<String> message,
        Map<String, @Nullable Object> details,
        Optional<String> action,
        Optional<URI> link) {

    private static final HealthResult HEALTHY = of(HealthStatus.HEALTHY, Optional.empty());

    public HealthResult {
        requireNonNull(status, "status");
        message = truncated(requireNonNullElse(message, Optional.empty()));
        details = new DetailSanitizer().sanitize(details == null ? Map.of() : details);
        action = truncated(requireNonNullElse(action, Optional.empty()));
        link = requireNonNullElse(link, Optional.empty());
        if (link.isPresent() && DetailSanitizer.isScript(link.get().toString())) {
            link = Optional.empty(); // An exception would make a working check fail.
        }
    }

    private static Optional<String> truncated(Optional<String> text) {
        return text.isPresent() ? Optional.of(DetailSanitizer.truncate(text.get())) : text;
    }

    /** Returns the result for a component that works. */
    public static HealthResult healthy() {
        return HEALTHY;
    }

    /** Returns the result for a component that works but needs attention. The check still passes. */
    public static HealthResult degraded(@Nullable String message) {
        return of(HealthStatus.DEGRADED, Optional.ofNullable(message));
    }

    /** Returns the result for a component that does not work. The check fails. */
    public static HealthResult unhealthy(@Nullable String message) {
        return of(HealthStatus.UNHEALTHY, Optional.ofNullable(message));
    }

    private static HealthResult of(HealthStatus status, Optional<String> message) {
        return new HealthResult(status, message, Map.of(), Optional.empty(), Optional.empty());
    }

    /**
     * Returns a copy with one more fact.
     *
     * @param value text, number, boolean, {@code null}, or a list, array or map of these; any other value is shown as its
     *     {@code toString()}
     */
    public HealthResult withDetail(String name, @Nullable Object value) {
        Map<String, @Nullable Object> more = new LinkedHashMap<>(details);
        more.put(String.valueOf(name), value);
        return new HealthResult(status, message, more, action, link);
    }

    /** Returns a copy that says what an operator should do: {@code Restart the node: the disk has space again}. */
    public HealthResult withAction(@Nullable String newAction) {
        return new HealthResult(status, message, details, Optional.ofNullable(newAction), link);
    }

    /**
     * Returns a copy with a link to a page that says more, such as a runbook. A link that a browser would execute as
     * code is left out: {@code javascript:}, {@code vbscript:} and {@code data:}.
     */
    public HealthResult withLink(@Nullable URI newLink) {
        return new HealthResult(status, message, details, action, Optional.ofNullable(newLink));
    }
}
