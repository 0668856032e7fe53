package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.spi.SnapshotAttempt;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A request of a backup's coordinator to a member for the archives of some shards of one table. All its values can be checked against the lock at the
 * location.
 *
 * @param id of the request; the same for a renewal
 * @param location of the backup, in canonical form
 * @param token of the backup's writer, as in the lock
 * @param attemptId of the writer, as in the lock; requests of earlier attempts are invalid
 * @param createdAt the time for the tar of each shard, or only of the first one if the backup is incremental
 * @param suffix of the names of the archives, as in the lock
 * @param recipients to which the archives are encrypted, as in the lock
 * @param series of an incremental backup, as in the lock; empty for a full backup
 * @param testRestore whether to test the restore of these shards instead; there is no lock then, and the token is the id of the test restore
 * @param snapshot what the source is told
 * @param isOneCut whether the coordinator has taken a cut for that attempt
 * @param embeddedBytes the share of the manifest that embedded piece lists of these shards may take
 */
public record ShardBackupRequest(
        String id,
        BackupId backup,
        String location,
        String token,
        String attemptId,
        Instant createdAt,
        TableName table,
        List<Integer> shards,
        String suffix,
        Recipients recipients,
        Optional<SeriesId> series,
        boolean testRestore,
        SnapshotAttempt snapshot,
        boolean isOneCut,
        long embeddedBytes) {

    /** The limit of shards in one request. Their results must fit into the record of a job. */
    public static final int MAX_SHARDS = 128;

    private static final Pattern TOKEN_PATTERN = Pattern.compile("[!-~]{1,128}");

    /**
     * @throws IllegalArgumentException if id, token, attempt id or suffix is malformed, or the shards are none, too many, negative, or not distinct
     */
    public ShardBackupRequest {
        requireToken("order_id", id);
        requireToken("token", token);
        requireToken("run", attemptId);
        shards = List.copyOf(shards);
        new BackupNames(backup).withSuffix(suffix);
        if (shards.isEmpty() || shards.size() > MAX_SHARDS) {
            throw new IllegalArgumentException("shards: " + shards.size() + " (expected: 1 to " + MAX_SHARDS + ")");
        }
        if (shards.stream().anyMatch(shard -> shard < 0)
                || shards.stream().distinct().count() != shards.size()) {
            throw new IllegalArgumentException("shards: negative or twice (expected: ids of 0 or more, each once)");
        }
    }

    private static void requireToken(String name, String value) {
        if (!TOKEN_PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException(name + ": not usable (expected: " + TOKEN_PATTERN + ")");
        }
    }

    /** Returns the names of the archives. */
    public BackupNames names() {
        return new BackupNames(backup, recipients, series).withSuffix(suffix);
    }

    /** Tells whether another request is for the same backup. The attempts may differ. */
    public boolean isSameBackup(ShardBackupRequest other) {
        return backup.equals(other.backup) && location.equals(other.location) && token.equals(other.token);
    }

    /** Encodes the request, as a request body and as the payload of the task. */
    public byte[] encode() {
        return JsonWriter.object(this::write);
    }

    private void write(JsonWriter json) {
        json.field("order_id", id)
                .field("backup_id", backup.value())
                .field("location", location)
                .field("token", token)
                .field("run", attemptId)
                .field("created_at", createdAt)
                .field("table", table.value())
                .numbers("shards", shards)
                .field("suffix", suffix)
                .field("rehearsal", testRestore)
                .field("snapshot", snapshot.name())
                .field("one_cut", isOneCut)
                .field("embedded_bytes", embeddedBytes);
        recipients.write(json);
        series.ifPresent(known -> known.write(json));
    }

    /**
     * Decodes the payload of a task.
     *
     * @throws RuntimeException if it is malformed
     */
    public static ShardBackupRequest decode(byte[] record) {
        return of(JsonReader.object(record));
    }

    /**
     * Reads a request.
     *
     * @throws IllegalArgumentException if a value is malformed
     * @throws dev.outrigger.json.JsonFormatException if a field is missing or has another type
     */
    public static ShardBackupRequest of(JsonObject json) {
        String id = json.string("order_id");
        BackupId backup = new BackupId(json.string("backup_id"));
        // The stored job of an earlier release has no attempt. Each reading of it must give the same one.
        SnapshotAttempt snapshot = json.optionalString("snapshot")
                .map(name -> new SnapshotAttempt(backup.clientId(), name))
                .orElseGet(
                        () -> SnapshotAttempts.of(backup, UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8))));
        return new ShardBackupRequest(
                id,
                backup,
                json.string("location"),
                json.string("token"),
                json.string("run"),
                instant(json.string("created_at")),
                new TableName(json.string("table")),
                json.longValues("shards").stream().map(ShardBackupRequest::id).toList(),
                json.optionalString("suffix").orElse(""),
                Recipients.read(json),
                SeriesId.read(json),
                json.optionalBoolean("rehearsal").orElse(false),
                snapshot,
                json.optionalBoolean("one_cut").orElse(false),
                json.optionalLong("embedded_bytes").orElse(0));
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("created_at: malformed (expected: a time in UTC)");
        }
    }

    private static Integer id(long number) {
        if (number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("shards: one is too large (expected: ids of 0 or more)");
        }
        return (int) number;
    }
}
