package dev.outrigger.backup.internal.operation.create;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The request for a backup. Its job stores it between attempts.
 *
 * @param tables in the requested order; empty for all tables
 * @param token by which the writer recognizes its own lock and manifest
 * @param requestedAt the date of the backup: when it was requested, or when it began after a restore had held it up
 * @param rule that may delete the backup; empty if only an operator may
 * @param isBehindRestore whether a restore has held the backup up, and it has not begun since
 */
public record BackupRequest(
        BackupId id,
        Location location,
        List<TableName> tables,
        String token,
        Instant requestedAt,
        Optional<RuleName> rule,
        Requester requester,
        boolean isBehindRestore) {

    /** Who has asked for the backup. */
    public enum Requester {
        OPERATOR,
        SCHEDULE
    }

    /** Creates a new request. */
    public BackupRequest(
            BackupId id,
            Location location,
            List<TableName> tables,
            String token,
            Instant requestedAt,
            Optional<RuleName> rule,
            Requester requester) {
        this(id, location, tables, token, requestedAt, rule, requester, false);
    }

    public BackupRequest behindRestore() {
        return new BackupRequest(id, location, tables, token, requestedAt, rule, requester, true);
    }

    /** Returns the request of a backup that begins now. If a restore has held it up, the old date would promise data from before that restore. */
    public BackupRequest begunAt(Instant now) {
        return isBehindRestore
                ? new BackupRequest(
                        id, location, tables, token, now.isAfter(requestedAt) ? now : requestedAt, rule, requester)
                : this;
    }

    /** Encodes the request for the job's record. */
    public byte[] encode() {
        return JsonWriter.object(json -> {
            json.field("backup_id", id.value())
                    .field("location", location.toString())
                    .strings(
                            "table_names", tables.stream().map(TableName::value).toList())
                    .field("token", token)
                    .field("ordered_at", requestedAt)
                    .field("scheduled", requester == Requester.SCHEDULE)
                    .field("rule", rule.map(RuleName::value).orElse(null));
            if (isBehindRestore) {
                json.field("behind_restore", true);
            }
        });
    }

    /**
     * Decodes a request from the job's record.
     *
     * @throws RuntimeException if the record is malformed
     */
    public static BackupRequest decode(String record) {
        JsonObject json = JsonReader.object(record.getBytes(UTF_8));
        return new BackupRequest(
                new BackupId(json.string("backup_id")),
                Location.parse(json.string("location")),
                json.optionalStrings("table_names").orElse(List.of()).stream()
                        .map(TableName::new)
                        .toList(),
                json.string("token"),
                Instant.parse(json.string("ordered_at")),
                json.optionalString("rule").map(RuleName::new),
                json.optionalBoolean("scheduled").orElse(false) ? Requester.SCHEDULE : Requester.OPERATOR,
                json.optionalBoolean("behind_restore").orElse(false));
    }
}
