package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/** The payload of a task that verifies, tests or removes backups. All kinds have the same fields in JSON. */
public sealed interface StoredBackupTaskPayload {

    Location location();

    /** Tells whether files are only counted, not removed. */
    default boolean dryRun() {
        return false;
    }

    /** Everything at a location. */
    record All(Location location, boolean dryRun) implements StoredBackupTaskPayload {}

    /** Everything at a location, in a cleanup that no operator has requested.  */
    record Routine(Location location) implements StoredBackupTaskPayload {}

    /** The cleanup after a backup of this node. It examines only this writer's backups, if a recent cleanup has examined all. */
    record AfterBackup(Location location) implements StoredBackupTaskPayload {}

    /** One backup. */
    record One(Location location, BackupId id, boolean dryRun) implements StoredBackupTaskPayload {}

    /** An unfinished backup whose writer an operator declares dead. */
    record Unfinished(Location location, BackupId id, boolean dryRun) implements StoredBackupTaskPayload {}

    /** The backups of a writer that an operator deletes. */
    record Selected(Location location, BackupSelection backups, boolean dryRun) implements StoredBackupTaskPayload {}

    /** Returns the backup that the request names, if it names one. */
    default Optional<BackupId> backup() {
        if (this instanceof One one) {
            return Optional.of(one.id());
        }
        return this instanceof Unfinished unfinished ? Optional.of(unfinished.id()) : Optional.empty();
    }

    default Optional<BackupSelection> selection() {
        return this instanceof Selected selected ? Optional.of(selected.backups()) : Optional.empty();
    }

    default String encode() {
        return new String(
                JsonWriter.object(json -> {
                    json.field("location", location().toString())
                            .field("backup_id", backup().map(BackupId::value).orElse(null))
                            .field("unfinished", this instanceof Unfinished)
                            .optionalObject("selection", selection(), (fields, selected) -> selected.write(fields))
                            .field("dry_run", dryRun())
                            .field("after_backup", this instanceof AfterBackup);
                    if (this instanceof Routine) {
                        json.field("routine", true);
                    }
                }),
                UTF_8);
    }

    static StoredBackupTaskPayload decode(String record) {
        JsonObject json = JsonReader.object(record.getBytes(UTF_8));
        Location location = Location.parse(json.string("location"));
        boolean dryRun = json.optionalBoolean("dry_run").orElse(false);
        if (json.has("backup_id")) {
            BackupId id = new BackupId(json.string("backup_id"));
            return json.optionalBoolean("unfinished").orElse(false)
                    ? new Unfinished(location, id, dryRun)
                    : new One(location, id, dryRun);
        }
        if (json.has("selection")) {
            return new Selected(location, BackupSelection.read(json.object("selection")), dryRun);
        }
        if (json.optionalBoolean("routine").orElse(false)) {
            return new Routine(location);
        }
        return json.optionalBoolean("after_backup").orElse(false)
                ? new AfterBackup(location)
                : new All(location, dryRun);
    }
}
