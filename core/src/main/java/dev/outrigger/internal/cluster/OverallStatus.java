package dev.outrigger.internal.cluster;

import dev.outrigger.json.JsonSchema;
import java.util.Locale;
import java.util.stream.Stream;

/** The health of a node or a cluster in one word, the worst first. */
public enum OverallStatus {
    /** Shards cannot be used. */
    ERROR,
    UNHEALTHY,
    DEGRADED,
    UNKNOWN,
    HEALTHY;

    /** Returns the name in JSON. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the status with a label, or {@code UNKNOWN} if this version has none. */
    static OverallStatus of(String label) {
        return Stream.of(values())
                .filter(status -> status.label().equals(label))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** The schema of the label. */
    public static JsonSchema schema() {
        return JsonSchema.enumOf(values());
    }
}
