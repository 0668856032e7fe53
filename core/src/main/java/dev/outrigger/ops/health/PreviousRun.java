package dev.outrigger.ops.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * How the process ran before this one, as far as its {@link RunFile} tells. Immutable.
 *
 * @param at when it ended, or was last seen; empty if the file does not tell
 * @param lastLivenessFailure the JSON document written when the node was last not live; empty if it always was
 */
public record PreviousRun(End ended, Optional<Instant> at, Optional<String> lastLivenessFailure) {

    /** How a process ended. */
    public enum End {
        /** The sidecar was closed. */
        IN_ORDER,
        /** The process ended without closing the sidecar: killed by somebody, by the kernel or by its own crash. */
        KILLED,
        /** The file is damaged. */
        UNKNOWN;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    void write(JsonWriter json) {
        json.field("ended", ended.label())
                .field("at", at.orElse(null))
                .encodedField(
                        "last_liveness_failure",
                        lastLivenessFailure.orElse("null").getBytes(UTF_8));
    }

    static JsonSchema schema() {
        return JsonSchema.object()
                .field("ended", JsonSchema.enumOf(End.values()))
                .field("at", JsonSchema.time().nullable())
                .field(
                        "last_liveness_failure",
                        JsonSchema.object()
                                .field("at", JsonSchema.time())
                                .field("report", HealthJson.readySchema())
                                .named("LivenessFailure")
                                .nullable())
                .named("PreviousRun");
    }
}
