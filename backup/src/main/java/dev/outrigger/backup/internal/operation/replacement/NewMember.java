package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A member that has started with a new state directory, and does not know yet whether each of its shards has survived on another member. Other
 * members ask for it. Immutable.
 *
 * @param since when this member started
 * @param olderMembers the members that were not new when it asked them. They pass their shards on to it
 * @param lastBackups for each location, the sequence number of the last backup that it found there before it wrote any shard. It is 0 once the
 *     member has compared its shards with those backups
 * @param hasWritten whether it has written a shard to any location
 */
public record NewMember(
        Instant since, Set<NodeAddress> olderMembers, Map<Location, Long> lastBackups, boolean hasWritten) {

    public NewMember {
        olderMembers = Set.copyOf(olderMembers);
        lastBackups = Map.copyOf(lastBackups);
    }

    static NewMember of(Instant since) {
        return new NewMember(since, Set.of(), Map.of(), false);
    }

    boolean hasCompared(Location location) {
        return lastBackup(location) == 0;
    }

    /**
     * Tells whether the member may have lost its disk after a backup, and has not compared its shards with it yet. A location that it scans late
     * can show backups that it has written itself, as a mirror or another name of a location does. Only their dates reveal those.
     */
    boolean isNewerThan(Location location, BackupEntry backup) {
        return backup.sequence() <= lastBackup(location)
                && (!hasWritten || backup.time().isBefore(since));
    }

    private long lastBackup(Location location) {
        return lastBackups.getOrDefault(location, Long.MAX_VALUE);
    }

    NewMember withWritten() {
        return new NewMember(since, olderMembers, lastBackups, true);
    }

    NewMember withOlder(Set<NodeAddress> members) {
        Set<NodeAddress> all = new HashSet<>(olderMembers);
        all.addAll(members);
        return new NewMember(since, all, lastBackups, hasWritten);
    }

    /** Keeps the lower number, since later backups may have shards that this member has written. */
    NewMember withLastBackup(Location location, long sequence) {
        Map<Location, Long> all = new HashMap<>(lastBackups);
        all.merge(location, sequence, Math::min);
        return new NewMember(since, olderMembers, all, hasWritten);
    }

    public void write(JsonWriter json) {
        json.field("since", since)
                .strings(
                        "older_members",
                        olderMembers.stream().map(NodeAddress::value).sorted().toList());
        JsonSets.writeSequences(json, "last_backups", lastBackups);
        json.field("has_written", hasWritten);
    }

    /** Reads what {@link #write} has written. Throws a {@link RuntimeException} if a field is malformed. */
    public static NewMember read(JsonObject json) {
        return new NewMember(
                Instant.parse(json.string("since")),
                JsonSets.parse(json, "older_members", NodeAddress::new),
                JsonSets.parseSequences(json, "last_backups"),
                json.optionalBoolean("has_written").orElse(false));
    }
}
