package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Tells which backups are older than the new data of a node. Only those can have what the node has lost. Clocks alone cannot tell that, so
 * the first scan of each location and the stamps correct them. Immutable.
 *
 * @param lastOlder the time of the newest backup that a first scan has found. That backup predates the data, whatever the clocks say
 */
record NewData(ReplacementState state, Instant lastOlder, Set<Fact> facts) {

    /** What has happened to this node since its data is new. The names are stored. */
    enum Fact {
        /** The data is new because the data directory was empty, while the state directory had survived. */
        EMPTIED,
        /** The tables were empty at a start. The engine may have created files since. */
        STARTED_EMPTY,
        /** No location had backups of the own writer. A node that shares its location never stops searching, and must not wait at each start. */
        SEARCHED,
        /** The node was let into traffic. */
        READY
    }

    boolean has(Fact fact) {
        return facts.contains(fact);
    }

    NewData with(Fact fact, boolean holds) {
        Set<Fact> next = new HashSet<>(facts);
        next.add(fact);
        next.removeIf(each -> each == fact && !holds);
        return new NewData(state, lastOlder, Set.copyOf(next));
    }

    NewData withState(UnaryOperator<ReplacementState> change) {
        return new NewData(change.apply(state), lastOlder, facts);
    }

    NewData withLastOlder(Instant next) {
        return new NewData(state, next, facts);
    }

    NewMember asMember() {
        return NewMember.of(state.since());
    }

    /** Tells whether this data has neither scanned a location nor begun a backup, so that all backups there are older. */
    boolean awaitsFirstScan(Location location) {
        return !state.backedUp() && !wasScanned(location);
    }

    boolean wasScanned(Location location) {
        return state.held().contains(location);
    }

    /** Tells whether a backup is older, whatever the clocks say. */
    boolean isCertainlyOlder(Instant backup) {
        return !backup.isAfter(lastOlder);
    }

    boolean isOlder(Instant backup) {
        return backup.isBefore(state.since()) || isCertainlyOlder(backup);
    }

    /**
     * Tells whether a backup is older, unless its stamp shows that it began after a backup that this data has made without a notice.
     *
     * @param firstOwn the sequence number of the first such backup at its location
     */
    boolean isOlder(BackupEntry backup, long firstOwn) {
        return isOlder(backup.time()) && backup.stamp().map(LineageStamp::seen).orElse(0L) < firstOwn;
    }

    /**
     * Tells whether a backup whose manifest cannot be read is older. Otherwise it may be the node's own, or that of a copy.
     *
     * @param storedAt asks when the store received the manifest; called only if that matters
     */
    boolean isUnreadableOlder(Location location, boolean onlyRead, IoCall<Optional<Instant>> storedAt)
            throws IOException {
        return (!state.backedUp() || onlyRead)
                && (!wasScanned(location)
                        || storedAt.run().filter(state.since()::isAfter).isPresent());
    }

    void write(JsonWriter json) {
        json.object("state", state::write).field("last_older", lastOlder).strings("facts", JsonSets.sorted(facts));
    }

    static NewData read(JsonObject json) throws IOException {
        return new NewData(
                ReplacementState.read(json.object("state")),
                Instant.parse(json.string("last_older")),
                JsonSets.parse(json, "facts", Fact::valueOf));
    }
}
