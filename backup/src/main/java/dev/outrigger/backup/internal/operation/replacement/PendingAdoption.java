package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Set;

/**
 * A dismissal or a complete restore that has not been applied to a location yet.
 *
 * @param until later backups are not adopted, since nobody has decided about them
 * @param restored the tables that are back; none for a dismissal
 * @param wholeAt the time of the newest restored backup that has all tables
 */
record PendingAdoption(Location location, Instant until, Set<TableName> restored, Instant wholeAt) {

    static PendingAdoption byDismissal(Location location, Instant until) {
        return new PendingAdoption(location, until, Set.of(), until);
    }

    boolean isByRestore() {
        return !restored.isEmpty();
    }

    boolean includes(Instant backup) {
        return !backup.isAfter(until);
    }

    void write(JsonWriter json) {
        json.field("location", location.toString())
                .field("until", until)
                .strings("restored", JsonSets.sorted(restored))
                .field("whole_at", wholeAt);
    }

    static PendingAdoption read(JsonObject json) {
        return new PendingAdoption(
                Location.parse(json.string("location")),
                Instant.parse(json.string("until")),
                JsonSets.parse(json, "restored", TableName::new),
                Instant.parse(json.string("whole_at")));
    }
}
