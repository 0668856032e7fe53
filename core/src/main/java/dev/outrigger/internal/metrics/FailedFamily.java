package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;

/**
 * Metrics that a source could not collect. They are counted as an error and not written.
 *
 * @param name what the log calls them; empty for the whole source
 */
public record FailedFamily(String name, Throwable cause) implements FamilyResult {

    /** Returns the failure of a family whose name is missing or wrong. The error identifies it in the log. */
    public static FailedFamily unnamed(Throwable cause) {
        String message = cause.getMessage();
        return new FailedFamily(
                message == null || message.isEmpty() ? cause.getClass().getName() : message, cause);
    }

    @Override
    public MetricType type() {
        return MetricType.UNKNOWN;
    }

    @Override
    public String help() {
        return "";
    }

    @Override
    public SampleCursor samples() {
        return out -> false;
    }
}
