package dev.outrigger.internal.probe;

import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.HealthReport;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the size of the documents of a report without encoding them. */
final class ReportSize {

    private static final int LARGE_BYTES = 64 << 10;
    private static final int CHECK_OR_GATE_BYTES = 256;
    private static final int VALUE_BYTES = 16;

    private ReportSize() {}

    /** Tells whether it would take the event loop too long to encode the report. */
    static boolean isLarge(HealthReport report) {
        long bytes = (long) CHECK_OR_GATE_BYTES * report.gates().size();
        for (CheckReport check : report.checks()) {
            bytes += CHECK_OR_GATE_BYTES + bytesOf(check.stack());
            if (check.last().isPresent()) {
                HealthResult result = check.last().get().result();
                bytes += bytesOf(result.details());
                bytes += result.message().orElse("").length();
                bytes += result.action().orElse("").length();
            }
        }
        return bytes > LARGE_BYTES;
    }

    private static long bytesOf(@Nullable Object value) {
        long bytes = VALUE_BYTES;
        if (value instanceof String text) {
            bytes += text.length();
        } else if (value instanceof Map<?, ?> map) {
            bytes += bytesOf(map.keySet()) + bytesOf(map.values());
        } else if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                bytes += bytesOf(element);
            }
        }
        return bytes;
    }
}
