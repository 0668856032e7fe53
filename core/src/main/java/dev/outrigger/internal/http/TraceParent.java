package dev.outrigger.internal.http;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of the header {@code traceparent} (W3C Trace Context, level 1, section 3.2). Immutable.
 *
 * @param traceId 32 lower-case hexadecimal digits, not all zero
 * @param spanId the span of the client, 16 lower-case hexadecimal digits, not all zero; the sidecar creates no spans
 */
public record TraceParent(String traceId, String spanId) {

    /** The version {@code ff} is invalid. Only versions after {@code 00} can have more parts. */
    private static final Pattern HEADER =
            Pattern.compile("(?!ff)[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-[0-9a-f]{2}(-.*)?", Pattern.DOTALL);

    private static final Pattern ID = Pattern.compile("(?!0+$)[0-9a-f]+");

    public TraceParent {
        if (traceId.length() != 32 || !isId(traceId) || spanId.length() != 16 || !isId(spanId)) {
            throw new IllegalArgumentException("trace parent: " + traceId + ", " + spanId
                    + " (expected: 32 and 16 lower-case hexadecimal digits, not all zero)");
        }
    }

    /**
     * Parses the value of the header. The parts of a later version that this one does not know are ignored, as the standard requires.
     *
     * @return empty if the value is malformed, which the standard treats like a missing header
     */
    public static Optional<TraceParent> parse(String value) {
        Matcher parts = HEADER.matcher(value);
        if (!parts.matches() || (parts.group(3) != null && value.startsWith("00"))) {
            return Optional.empty();
        }
        String traceId = parts.group(1);
        String spanId = parts.group(2);
        return isId(traceId) && isId(spanId) ? Optional.of(new TraceParent(traceId, spanId)) : Optional.empty();
    }

    private static boolean isId(String text) {
        return ID.matcher(text).matches();
    }
}
