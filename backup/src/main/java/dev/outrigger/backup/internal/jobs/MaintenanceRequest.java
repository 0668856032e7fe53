package dev.outrigger.backup.internal.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.maintenance.BackupSelection;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/**
 * The payload of a maintenance task.
 *
 * @param location of the backups
 * @param backup one backup; empty for all at the location
 * @param unfinished whether to remove the files of an unfinished backup
 * @param selection the backups of a writer that an operator deletes
 * @param dryRun whether to count files without removing them
 * @param afterBackup whether a backup of this node has just ended, so that its own backups are enough if all were looked at lately
 */
record MaintenanceRequest(
        Location location,
        Optional<BackupId> backup,
        boolean unfinished,
        Optional<BackupSelection> selection,
        boolean dryRun,
        boolean afterBackup) {

    MaintenanceRequest(Location location, Optional<BackupId> backup, boolean unfinished, boolean dryRun) {
        this(location, backup, unfinished, Optional.empty(), dryRun, false);
    }

    /** Returns a request for everything at a location. */
    static MaintenanceRequest all(Location location) {
        return new MaintenanceRequest(location, Optional.empty(), false, false);
    }

    /** Returns a request to apply the rule of a location after a backup. */
    static MaintenanceRequest afterBackup(Location location) {
        return new MaintenanceRequest(location, Optional.empty(), false, Optional.empty(), false, true);
    }

    static MaintenanceRequest of(Location location, BackupId backup) {
        return new MaintenanceRequest(location, Optional.of(backup), false, false);
    }

    String encode() {
        return new String(
                JsonWriter.object(json -> json.field("location", location.toString())
                        .field("backup_id", backup.map(BackupId::value).orElse(null))
                        .field("unfinished", unfinished)
                        .optionalObject("selection", selection, (fields, selected) -> selected.write(fields))
                        .field("dry_run", dryRun)
                        .field("after_backup", afterBackup)),
                UTF_8);
    }

    static MaintenanceRequest decode(String record) {
        JsonObject json = JsonReader.object(record.getBytes(UTF_8));
        return new MaintenanceRequest(
                Location.parse(json.string("location")),
                json.optionalString("backup_id").map(BackupId::new),
                json.optionalBoolean("unfinished").orElse(false),
                json.optionalObject("selection").map(BackupSelection::read),
                json.optionalBoolean("dry_run").orElse(false),
                json.optionalBoolean("after_backup").orElse(false));
    }
}
