package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.TestRestoreRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The last successful test restore from a writer's backups. Stored beside them, so that it is known after a restart and on all members of a cluster,
 * even if the backup was deleted since.
 *
 * @param provenAt when the test restore ended
 * @param duration how long it took: the time that a real restore needs
 * @param dataTime when the backup was requested: later data would have been lost
 */
public record CompletedTestRestore(BackupId backup, Instant provenAt, Duration duration, Instant dataTime) {

    private static final int MAX_BYTES = 64 * 1024;

    /** Stores this test restore as the last one of a writer. */
    public void write(BackupRepository repository, WriterName writer) throws IOException {
        repository
                .records()
                .write(
                        new TestRestoreRecordName(writer),
                        JsonWriter.object(json -> json.field("backup_id", backup.value())
                                .field("proven_at", provenAt)
                                .field("duration_millis", duration.toMillis())
                                .field("data_timestamp", dataTime)));
    }

    /** Reads the last test restore of a writer; empty if there is none, or it is malformed. */
    public static Optional<CompletedTestRestore> read(BackupRepository repository, WriterName writer)
            throws IOException {
        return repository
                .records()
                .read(new TestRestoreRecordName(writer), MAX_BYTES)
                .flatMap(CompletedTestRestore::decode);
    }

    private static Optional<CompletedTestRestore> decode(byte[] document) {
        try {
            JsonObject json = JsonReader.object(document, MAX_BYTES);
            return Optional.of(new CompletedTestRestore(
                    new BackupId(json.string("backup_id")),
                    Instant.parse(json.string("proven_at")),
                    Duration.ofMillis(json.longValue("duration_millis")),
                    Instant.parse(json.string("data_timestamp"))));
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
