package dev.outrigger.backup.internal.operation.replacement;

import static dev.outrigger.backup.internal.operation.replacement.JsonSets.parse;
import static dev.outrigger.backup.internal.operation.replacement.JsonSets.sorted;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node has found out since it started with new data. The members of a cluster exchange and merge it. Immutable.
 *
 * @param since when the node started with new data; in a cluster, when the first member did
 * @param backedUp whether a backup was begun since then
 * @param held the locations that were scanned for older backups of the own writer
 * @param clear the locations that have no older backup
 * @param restored the last backup of which tables were restored
 */
public record ReplacementState(
        Instant since, boolean backedUp, Set<Location> held, Set<Location> clear, Optional<Restored> restored) {

    private static final int FORMAT_VERSION = 1;

    public ReplacementState {
        held = Set.copyOf(held);
        clear = Set.copyOf(clear);
    }

    /** The tables that one or more restores of a backup have brought back. */
    public record Restored(Location location, BackupId backup, Set<TableName> tables) {

        private Restored plus(Restored other) {
            return location.equals(other.location) && backup.equals(other.backup)
                    ? new Restored(location, backup, union(tables, other.tables))
                    : this;
        }
    }

    static ReplacementState of(Instant since) {
        return new ReplacementState(since, false, Set.of(), Set.of(), Optional.empty());
    }

    ReplacementState withBackup() {
        return new ReplacementState(since, true, held, clear, restored);
    }

    ReplacementState withHeld(Location location) {
        return new ReplacementState(since, backedUp, union(held, Set.of(location)), clear, restored);
    }

    ReplacementState withClear(Location location, boolean isClear) {
        Set<Location> changed = new HashSet<>(clear);
        changed.remove(location);
        return new ReplacementState(
                since, backedUp, held, isClear ? union(clear, Set.of(location)) : changed, restored);
    }

    ReplacementState withoutRestored() {
        return new ReplacementState(since, backedUp, held, clear, Optional.empty());
    }

    ReplacementState withRestored(Restored more) {
        return new ReplacementState(
                since,
                backedUp,
                held,
                clear,
                Optional.of(restored.map(more::plus).orElse(more)));
    }

    /** Adds what another member knows. */
    ReplacementState merge(ReplacementState other) {
        return new ReplacementState(
                since.isBefore(other.since) ? since : other.since,
                backedUp || other.backedUp,
                union(held, other.held),
                other.backedUp ? union(clear, other.clear) : clear,
                restored.map(own -> other.restored.map(own::plus).orElse(own)));
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }

    public void write(JsonWriter json) {
        json.field("format_version", FORMAT_VERSION)
                .field("since", since)
                .field("backed_up", backedUp)
                .strings("held", sorted(held))
                .strings("clear", sorted(clear))
                .optionalObject(
                        "restored",
                        restored,
                        (fields, last) -> fields.field(
                                        "location", last.location().toString())
                                .field("backup_id", last.backup().value())
                                .strings("tables", sorted(last.tables())));
    }

    /** Reads a stored state. Fails if the fields are malformed, or of a later version. */
    public static ReplacementState read(JsonObject json) throws IOException {
        try {
            if (json.longValue("format_version") != FORMAT_VERSION) {
                throw new IOException(
                        "A later version has written the state of the replacement notice. Upgrade this node.");
            }
            return new ReplacementState(
                    Instant.parse(json.string("since")),
                    json.optionalBoolean("backed_up").orElse(false),
                    parse(json, "held", Location::parse),
                    parse(json, "clear", Location::parse),
                    json.optionalObject("restored")
                            .map(last -> new Restored(
                                    Location.parse(last.string("location")),
                                    new BackupId(last.string("backup_id")),
                                    parse(last, "tables", TableName::new))));
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            throw new IOException("The state of the replacement notice is damaged.", e);
        }
    }
}
