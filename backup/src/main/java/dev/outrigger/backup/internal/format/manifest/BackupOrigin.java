package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/**
 * Who made a backup, and for which retention rule. Backups of earlier versions do not have this, and no rule deletes them.
 *
 * @param sequence orders the backups of a writer; grows with each of them, and does not depend on a clock; 1 or more
 * @param rule that may delete the backup; empty if only an operator may
 * @param stamp empty for backups of releases before 0.6.0
 */
public record BackupOrigin(WriterName writer, long sequence, Optional<RuleName> rule, Optional<LineageStamp> stamp) {

    /** The largest sequence number. Its 12 digits fit into the name of a file. */
    public static final long MAX_SEQUENCE = 999_999_999_999L;

    /** @throws IllegalArgumentException if the sequence number is out of range */
    public BackupOrigin {
        requireSequence(sequence);
    }

    static void requireSequence(long sequence) {
        if (sequence < 1 || sequence > MAX_SEQUENCE) {
            throw new IllegalArgumentException("sequence: " + sequence + " (expected: 1 to " + MAX_SEQUENCE + ")");
        }
    }

    /** Writes the fields {@code writer}, {@code sequence} and {@code rule}. */
    public void write(JsonWriter json) {
        json.field("writer", writer.value())
                .field("sequence", sequence)
                .field("rule", rule.map(RuleName::value).orElse(null));
    }

    /** Reads the fields of a manifest, if it has them. */
    static Optional<BackupOrigin> read(JsonObject json) {
        return json.optionalString("writer")
                .map(writer -> new BackupOrigin(
                        new WriterName(writer),
                        json.longValue("sequence"),
                        json.optionalString("rule").map(RuleName::new),
                        LineageStamp.read(json)));
    }
}
