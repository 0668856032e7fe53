package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.MarkerName.Kind;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * A small file beside a backup that says who restores or deletes it.
 *
 * @param name the marker's file name. In a decision file, it names the marker of the restore or deletion that made the decision
 * @param jobId the job that runs it; empty if there is none yet
 * @param since when the marker was written first
 * @param deletedBy the {@linkplain TombstoneDetails#by reason} of a deletion, for the process that completes it
 */
public record BackupMarker(
        MarkerName name, String node, Optional<String> jobId, Instant since, Optional<String> deletedBy) {

    public static final int MAX_BYTES = 64 * 1024;

    /** Creates a marker that names no reason. */
    public BackupMarker(MarkerName name, String node, Optional<String> jobId, Instant since) {
        this(name, node, jobId, since, Optional.empty());
    }

    /** Returns the marker of a restore whose file is malformed. It counts like any other. */
    public static BackupMarker unreadable(MarkerName name) {
        return new BackupMarker(name, "unknown", Optional.empty(), Instant.EPOCH);
    }

    /** Returns whether this is a restore, and not a deletion. */
    public boolean isRestore() {
        return name.kind() == Kind.RESTORE;
    }

    /** Returns the content of the file. */
    public byte[] encode() {
        return JsonWriter.object(json -> {
            json.field("name", name.file().value())
                    .field("node", node)
                    .field("job_id", jobId.orElse(null))
                    .field("since", since);
            deletedBy.ifPresent(reason -> json.field("deleted_by", reason));
        });
    }

    /** Decodes a file; empty if it is malformed. */
    public static Optional<BackupMarker> decode(byte[] document) {
        try {
            JsonObject json = JsonReader.object(document, MAX_BYTES);
            return MarkerName.of(new ObjectName(json.string("name")))
                    .map(name -> new BackupMarker(
                            name,
                            json.string("node"),
                            json.optionalString("job_id"),
                            Instant.parse(json.string("since")),
                            json.optionalString("deleted_by")));
        } catch (JsonFormatException | IllegalArgumentException | ArithmeticException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
