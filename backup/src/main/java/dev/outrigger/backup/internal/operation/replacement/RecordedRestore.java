package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tables that the node or the backup tool has restored from one backup, and that may end the replacement notice.
 *
 * @param location of the backup; empty after a restore by the tool, which may have another name for it, until the node has found the backup
 * @param backupTime distinguishes the tool's backup from one with the same id at another location
 * @param tables without those that a later restore has replaced
 */
record RecordedRestore(
        BackupId backup,
        Optional<Location> location,
        Optional<Instant> backupTime,
        Set<TableName> tables,
        Instant time,
        Status status) {

    enum Status {
        /**
         * The tool has restored a whole backup that the node has not found yet. Until then the restore counts as complete, so that an outage
         * of the store keeps no restored node unready.
         */
        PRESUMED,
        /** The tables have the data of the lost node. */
        REAL,
        /**
         * The backup was begun under a replacement notice. If a copy of the node dismisses its own notice later, that decides nothing here:
         * an adoption would then include the backups that the copy has completed since the restore.
         */
        DOUBTFUL,

        /** The tables have other data than the lost node, or their origin is unknown. */
        OTHER
    }

    /** @param isWhole whether all tables of the backup have reached this node */
    static RecordedRestore byTool(
            BackupId backup, Instant backupTime, Set<TableName> tables, Instant time, boolean isWhole) {
        return new RecordedRestore(
                backup,
                Optional.empty(),
                Optional.of(backupTime),
                tables,
                time.isAfter(backupTime) ? time : backupTime,
                isWhole ? Status.PRESUMED : Status.OTHER);
    }

    boolean isPresumed() {
        return status == Status.PRESUMED;
    }

    boolean mayBeReal() {
        return status == Status.PRESUMED || status == Status.REAL;
    }

    RecordedRestore with(Optional<Location> found, Status next) {
        return new RecordedRestore(backup, found, backupTime, tables, time, next);
    }

    RecordedRestore without(Set<TableName> replaced) {
        Set<TableName> left =
                tables.stream().filter(table -> !replaced.contains(table)).collect(Collectors.toUnmodifiableSet());
        return new RecordedRestore(backup, location, backupTime, left, time, status);
    }

    void write(JsonWriter json) {
        json.field("backup_id", backup.value())
                .field("location", location.map(Location::toString).orElse(null))
                .field("backup_time", backupTime.map(Instant::toString).orElse(null))
                .strings("tables", JsonSets.sorted(tables))
                .field("time", time)
                .field("status", status.name().toLowerCase(Locale.ROOT));
    }

    static RecordedRestore read(JsonObject json) {
        return new RecordedRestore(
                new BackupId(json.string("backup_id")),
                json.optionalString("location").map(Location::parse),
                json.optionalString("backup_time").map(Instant::parse),
                JsonSets.parse(json, "tables", TableName::new),
                Instant.parse(json.string("time")),
                Status.valueOf(json.string("status").toUpperCase(Locale.ROOT)));
    }
}
