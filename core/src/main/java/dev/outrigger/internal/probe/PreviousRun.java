package dev.outrigger.internal.probe;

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

    void write(JsonWriter json, DetailLevel detailLevel) {
        json.field("ended", ended.label())
                .field("at", at.orElse(null))
                .optionalObject(
                        "last_liveness_failure",
                        lastLivenessFailure,
                        (fields, line) -> new LivenessFailure(line).write(fields, detailLevel));
    }

    static JsonSchema schema() {
        JsonSchema failure = JsonSchema.object()
                .field("at", JsonSchema.time(), "When the node stopped being live.")
                .field(
                        "report",
                        HealthJson.readySchema(),
                        "The response of /ready at that moment, with the stack trace of a hung check.")
                .named("LivenessFailure");
        return JsonSchema.object()
                .field(
                        "ended",
                        JsonSchema.enumOf(End.values()),
                        "It is in_order after a normal shutdown, killed after a kill or a crash, and unknown if the"
                                + " file that records this is damaged.")
                .field(
                        "at",
                        JsonSchema.time().nullable(),
                        "When the process ended, or was last seen running. Null if that is unknown.")
                .field(
                        "last_liveness_failure",
                        failure.nullable(),
                        "The last time that a liveness check failed in that process. Null if the process was always"
                                + " live.")
                .named("PreviousRun");
    }
}
