package dev.outrigger.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/**
 * What a member tells the others about itself: {@code GET /cluster/summary}. Immutable.
 *
 * @param message the reason, for operators
 * @param checksPass whether all checks pass, so that only shards can make the member degraded
 * @param shards the shards of the member; empty if they are not known
 * @param details the rest; empty if the member does not tell it
 */
public record MemberSummary(
        OverallStatus health,
        String message,
        boolean checksPass,
        Optional<ShardSummary> shards,
        Optional<MemberDetails> details) {

    /** The path of the route. */
    public static final String PATH = "/cluster/summary";

    /** The schema of the document. */
    public static final JsonSchema SCHEMA = JsonSchema.object()
            .field("health", OverallStatus.schema())
            .field("message", JsonSchema.string())
            .field("checks_pass", JsonSchema.bool(), "Whether all checks are healthy.")
            .field("shards", ShardSummary.SCHEMA.nullable(), "Null if the shards are unknown, or too many to send.")
            .field("details", MemberDetails.SCHEMA.nullable())
            .named("MemberSummary");

    /** The size of the largest summary that a member reads from another one. */
    static final int MAX_BYTES = 640 * 1024;

    private static final int MAX_MESSAGE_LENGTH = 300;

    /** Shortens the message. */
    public MemberSummary {
        requireNonNull(shards, "shards");
        message = Excerpt.of(message, MAX_MESSAGE_LENGTH);
    }

    /**
     * Tells whether only shards make the member degraded, which may be the fault of another one. Names do not tell which shards that one has had,
     * so all named shards must still serve.
     */
    boolean isOnlyImpaired() {
        boolean namedServe = details.flatMap(MemberDetails::named)
                .filter(counts -> counts.impaired() > 0 && counts.unavailable() == 0)
                .isPresent();
        return health == OverallStatus.DEGRADED && checksPass && (shards.isPresent() || namedServe);
    }

    /** Returns this summary without the text of exceptions. */
    public MemberSummary redacted() {
        return new MemberSummary(health, message, checksPass, shards, details.map(MemberDetails::redacted));
    }

    /** Returns the JSON document. It lacks the shards if other members would refuse it as too large. */
    public byte[] toJson() {
        byte[] json = toJson(shards);
        return json.length <= MAX_BYTES ? json : toJson(Optional.empty());
    }

    private byte[] toJson(Optional<ShardSummary> told) {
        return JsonWriter.object(json -> json.field("health", health.label())
                .field("message", message)
                .field("checks_pass", checksPass)
                .optionalObject("shards", told, (fields, summary) -> summary.write(fields))
                .optionalObject("details", details, (fields, known) -> known.write(fields)));
    }

    /** Reads the JSON document. Empty if it is malformed, or comes from a version with another format. */
    static Optional<MemberSummary> ofJson(byte[] utf8) {
        try {
            JsonObject json = JsonReader.object(utf8, MAX_BYTES);
            return Optional.of(new MemberSummary(
                    OverallStatus.of(json.string("health")),
                    json.string("message"),
                    json.optionalBoolean("checks_pass").orElse(false),
                    json.optionalObject("shards").map(ShardSummary::read),
                    json.optionalObject("details").map(MemberDetails::read)));
        } catch (RuntimeException malformed) { // Whatever a peer sends only leaves its health unknown.
            return Optional.empty();
        }
    }
}
