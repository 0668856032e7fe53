package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/**
 * Names a backup at any location.
 *
 * @param id as clients know it
 */
public record BackupReference(BackupId id, String location) {

    /** Reads the fields {@code backup_id} and {@code location}; empty if one is missing. */
    public static Optional<BackupReference> read(JsonObject json) {
        return json.optionalString("backup_id")
                .flatMap(id -> json.optionalString("location")
                        .map(location -> new BackupReference(new BackupId(id), location)));
    }

    public void write(JsonWriter json) {
        json.field("backup_id", id.clientId()).field("location", location);
    }

    @Override
    public String toString() {
        return id.clientId() + " at " + location;
    }
}
