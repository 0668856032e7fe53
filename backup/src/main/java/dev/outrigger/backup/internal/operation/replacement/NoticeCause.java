package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a location raises the replacement notice. It is stored, so that the notice outlasts a restart, an outage and a missing mount.
 *
 * @param backup the newest foreign backup there
 * @param time of that backup
 * @param isOlder whether a foreign backup there is older than the node's new data. Only such a backup makes a node wait
 * @param needed what a restore from any location must bring back
 * @param lastBefore the sequence number of the writer's last backup there when the notice was raised, for the stamps of later ones
 */
record NoticeCause(
        Location location,
        BackupId backup,
        Instant time,
        boolean isOlder,
        LostNodeTables needed,
        Optional<Long> lastBefore) {

    void write(JsonWriter json) {
        json.field("location", location.toString())
                .field("backup_id", backup.value())
                .field("time", time)
                .field("older", isOlder)
                .strings("tables", JsonSets.sorted(needed.tables()))
                .field("tables_at", needed.time())
                .anyField("hold", lastBefore.orElse(null));
    }

    static NoticeCause read(JsonObject json) {
        return new NoticeCause(
                Location.parse(json.string("location")),
                new BackupId(json.string("backup_id")),
                Instant.parse(json.string("time")),
                json.optionalBoolean("older").orElse(false),
                new LostNodeTables(
                        JsonSets.parse(json, "tables", TableName::new), Instant.parse(json.string("tables_at"))),
                json.optionalLong("hold").stream().boxed().findFirst());
    }
}
