package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Locale;
import java.util.Optional;

/**
 * A missing or corrupt file of a backup.
 *
 * @param file the name of the file
 * @param shardName the name of the shard that the file contains, if it is an archive and the shard has a name
 * @param state of the file
 * @param reason for people
 */
public record DamagedFile(ObjectName file, Optional<String> shardName, FileState state, String reason) {

    public static DamagedFile missing(ObjectName file) {
        return new DamagedFile(file, Optional.empty(), FileState.MISSING, BackupFile.missing(file));
    }

    public static DamagedFile corrupt(ObjectName file, String reason) {
        return new DamagedFile(file, Optional.empty(), FileState.CORRUPT, reason);
    }

    /** Returns a file in the state that a reason tells. The list of a missing piece counts as a missing file. */
    public static DamagedFile of(ObjectName file, String reason) {
        return new DamagedFile(
                file,
                Optional.empty(),
                Piece.isMissing(reason) || reason.equals(BackupFile.missing(file))
                        ? FileState.MISSING
                        : FileState.CORRUPT,
                reason);
    }

    /** Tells whether the store has not returned the file, which may be intact. It counts as corrupt, since earlier releases know no third state. */
    public boolean isDoubt() {
        return FailedReadException.isReason(reason);
    }

    public DamagedFile withShardName(Optional<String> newName) {
        return new DamagedFile(file, newName, state, reason);
    }

    void write(JsonWriter json) {
        json.field("file", file.value());
        shardName.ifPresent(name -> json.field("shard_name", name));
        json.field("state", state.label()).field("reason", reason);
    }

    static DamagedFile read(JsonObject json) {
        return new DamagedFile(
                new ObjectName(json.string("file")),
                json.optionalString("shard_name"),
                FileState.valueOf(json.string("state").toUpperCase(Locale.ROOT)),
                json.string("reason"));
    }
}
