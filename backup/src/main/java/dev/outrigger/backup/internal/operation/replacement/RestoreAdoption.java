package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.RecentAdoption;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The last time that a restore has adopted foreign backups. It holds for all locations, since the adoption at one covers the stamps at the others.
 *
 * @param newestBackup the time of the newest backup that a restore has adopted
 */
record RestoreAdoption(Instant time, Instant newestBackup) {

    RestoreAdoption {
        time = time.truncatedTo(ChronoUnit.MILLIS); // As it is stored, so that the copies of the members are equal.
    }

    /** Returns empty if no backup was adopted. The adoption is dated no earlier than its backups, since the clock of a new machine may be behind. */
    static Optional<RestoreAdoption> of(List<BackupEntry> adopted, Instant now) {
        return adopted.stream()
                .map(BackupEntry::time)
                .max(Comparator.naturalOrder())
                .map(newest -> new RestoreAdoption(Collections.max(List.of(now, newest)), newest));
    }

    RestoreAdoption merge(RestoreAdoption other) {
        return new RestoreAdoption(
                Collections.max(List.of(time, other.time)), Collections.max(List.of(newestBackup, other.newestBackup)));
    }

    Optional<RecentAdoption> ifRecent(Instant now) {
        return Optional.of(time.plus(RecentAdoption.PERIOD))
                .filter(now::isBefore)
                .map(end -> new RecentAdoption(Optional.of(end), newestBackup));
    }

    void write(JsonWriter json) {
        json.field("time", time).field("newest_backup", newestBackup);
    }

    static RestoreAdoption read(JsonObject json) {
        return new RestoreAdoption(Instant.parse(json.string("time")), Instant.parse(json.string("newest_backup")));
    }
}
