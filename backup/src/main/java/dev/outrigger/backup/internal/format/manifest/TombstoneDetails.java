package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.internal.text.TimeText;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * When and why a backup was deleted or aborted, as its tombstone records it. It is only shown to people, and decides nothing.
 *
 * @param at by the clock of the node that wrote the tombstone
 * @param node the id of the node that decided
 * @param by words such as {@code an operator's request}; empty if an earlier version decided
 */
public record TombstoneDetails(Instant at, String node, Optional<String> by) {

    private static final String FIELD = "deletion";

    /** Stored text is untrusted, and ends up in responses and on terminals. */
    private static final Pattern PRINTABLE = Pattern.compile("\\P{C}{1,1000}");

    /** Reads the field of a tombstone. A malformed one counts as absent, since it must not keep a cleanup from removing the files. */
    static Optional<TombstoneDetails> read(JsonObject tombstone) {
        try {
            return tombstone
                    .optionalObject(FIELD)
                    .map(json -> new TombstoneDetails(
                            Instant.parse(json.string("at")),
                            json.string("node"),
                            json.optionalString("by").filter(PRINTABLE.asMatchPredicate())))
                    .filter(deletion -> PRINTABLE.matcher(deletion.node()).matches());
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    void write(JsonWriter tombstone) {
        tombstone.object(FIELD, json -> json.field("at", at).field("node", node).field("by", by.orElse(null)));
    }

    /** Returns what a tombstone knows, in words that follow "the backup", such as {@code was deleted at … on node n1 by …}. */
    public static String describe(Manifest tombstone) {
        boolean isAborted = tombstone.status() == ManifestStatus.ABORTED;
        String verb = isAborted ? "was never finished, and was aborted" : "was deleted";
        if (tombstone.deletion().isPresent()) {
            return verb + " " + tombstone.deletion().get().describe();
        }
        if (isAborted) {
            return verb + " at " + TimeText.of(tombstone.timestamp());
        }
        // Until the files are removed, the timestamp is still that of the backup.
        return tombstone.status() == ManifestStatus.DELETED
                ? verb + ", and its files were removed at " + TimeText.of(tombstone.timestamp())
                        + "; the reason was not recorded"
                : verb + "; the time and the reason were not recorded";
    }

    /** Returns words such as {@code at 2026-11-22 02:00:05 UTC on node n1 by an operator's request}. */
    public String describe() {
        return "at " + TimeText.of(at) + " on node " + node
                + by.map(" by "::concat).orElse("; the reason was not recorded");
    }
}
