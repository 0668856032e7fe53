package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Locale;
import java.util.Optional;

/**
 * A missing or corrupt file of a backup.
 *
 * @param shardName the name of the shard that the file contains, if it is an archive and the shard has a name
 */
public record DamagedFile(ObjectName file, Optional<String> shardName, Damage damage) {

    public DamagedFile(ObjectName file, Damage damage) {
        this(file, Optional.empty(), damage);
    }

    /** Returns the state that is stored and counted. The list of a missing piece counts as a missing file. */
    public DamagedFileState state() {
        return damage.kind() == Damage.Kind.MISSING ? DamagedFileState.MISSING : DamagedFileState.CORRUPT;
    }

    public String reason() {
        return damage.reason();
    }

    /** Tells whether the store has not returned the file, which may be intact. It counts as corrupt, since earlier releases know no third state. */
    public boolean isDoubt() {
        return damage.kind() == Damage.Kind.UNREAD;
    }

    void write(JsonWriter json) {
        json.field("file", file.value());
        shardName.ifPresent(name -> json.field("shard_name", name));
        json.field("state", state().label()).field("reason", reason());
    }

    static DamagedFile read(JsonObject json) {
        DamagedFileState state = DamagedFileState.valueOf(json.string("state").toUpperCase(Locale.ROOT));
        Damage.Kind stated = state == DamagedFileState.MISSING ? Damage.Kind.MISSING : Damage.Kind.CORRUPT;
        return new DamagedFile(
                new ObjectName(json.string("file")),
                json.optionalString("shard_name"),
                Damage.decode(stated, json.string("reason")));
    }
}
