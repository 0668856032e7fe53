package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Optional;

/**
 * The backups of one writer that an operator deletes together.
 *
 * @param rule for which they were made; empty for all
 * @param before the store received their manifests before this time; empty for all
 * @param last whether to delete the last good copies of tables too
 * @param end selects only lower sequence numbers. This spares backups that began after the request, whose job can wait for a day
 */
public record BackupSelection(
        WriterName writer, Optional<RuleName> rule, Optional<Instant> before, boolean last, long end) {

    /** Returns a selection of backups with any sequence number. */
    public BackupSelection(WriterName writer, Optional<RuleName> rule, Optional<Instant> before, boolean last) {
        this(writer, rule, before, last, Long.MAX_VALUE);
    }

    /** Returns the selection without backups that have this sequence number or a greater one. */
    public BackupSelection withEnd(long sequence) {
        return new BackupSelection(writer, rule, before, last, sequence);
    }

    public void write(JsonWriter json) {
        json.field("writer", writer.value())
                .field("rule", rule.map(RuleName::value).orElse(null))
                .field("before", before.map(Instant::toString).orElse(null))
                .field("last", last)
                .field("end", end);
    }

    public static BackupSelection read(JsonObject json) {
        return new BackupSelection(
                new WriterName(json.string("writer")),
                json.optionalString("rule").map(RuleName::new),
                json.optionalString("before").map(Instant::parse),
                json.optionalBoolean("last").orElse(false),
                json.optionalLong("end").orElse(Long.MAX_VALUE)); // Earlier versions did not store it.
    }
}
