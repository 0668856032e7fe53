package dev.outrigger.backup.internal.operation.replacement;

import static dev.outrigger.backup.internal.operation.replacement.JsonSets.parse;
import static dev.outrigger.backup.internal.operation.replacement.JsonSets.sorted;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What a node remembers of restores by the backup tool. Immutable.
 *
 * @param learnedAt when the node has learned of the last one
 * @param known the ids of the restores whose markers may still have a record
 * @param superseded the ids of the node's own jobs that were unfinished then, or when its tables were lost
 * @param encrypted the display name of an encrypted backup that the tool has restored, until the node has made a backup
 */
record ToolRestoreState(
        Optional<Instant> learnedAt, Set<String> known, Set<String> superseded, Optional<String> encrypted) {

    static final ToolRestoreState NONE = new ToolRestoreState(Optional.empty(), Set.of(), Set.of(), Optional.empty());

    ToolRestoreState withKnown(Set<String> restores) {
        return new ToolRestoreState(learnedAt, restores, superseded, encrypted);
    }

    ToolRestoreState withSuperseded(Set<String> jobs) {
        return new ToolRestoreState(learnedAt, known, jobs, encrypted);
    }

    ToolRestoreState withBackup() {
        return new ToolRestoreState(learnedAt, known, superseded, Optional.empty());
    }

    void write(JsonWriter json) {
        json.field("learned_at", learnedAt.map(Instant::toString).orElse(null))
                .strings("known", sorted(known))
                .strings("superseded", sorted(superseded))
                .field("encrypted", encrypted.orElse(null));
    }

    static ToolRestoreState read(JsonObject json) {
        return new ToolRestoreState(
                json.optionalString("learned_at").map(Instant::parse),
                parse(json, "known", Function.identity()),
                parse(json, "superseded", Function.identity()),
                json.optionalString("encrypted"));
    }
}
