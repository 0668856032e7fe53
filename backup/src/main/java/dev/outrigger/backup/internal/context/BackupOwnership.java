package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.store.Location;
import java.time.Instant;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.Optional;

/** Tells which backups of a node's writer belong to the node's present data. Safe for use by many threads, and never asks the store of backups. */
@FunctionalInterface
public interface BackupOwnership {

    /** For the backups of another writer, of whose data nothing is known. */
    BackupOwnership OF_ALL = (stamp, time, besideForeign) -> Standing.OWN;

    /** What a retention rule may do with a backup. */
    enum Standing {
        /** The present data has made or adopted it. It counts, and it expires. */
        OWN,
        /** It was adopted when the notice was dismissed. It expires, but displaces no own backup, since a copy of the node may have made it. */
        DISMISSED,
        /** It is from before the replacement notice that shows now. It stays, since another node may rely on it too. */
        FROZEN,
        /** The present data has neither made nor adopted it. It does not count, and it stays. */
        FOREIGN
    }

    /**
     * Returns the standing of a backup of the node's writer.
     *
     * @param time when the backup was requested
     * @param besideForeign whether the caller has found a foreign backup, of which the notice may not know yet
     */
    Standing of(Optional<LineageStamp> stamp, Instant time, boolean besideForeign);

    default boolean isForeign(Optional<LineageStamp> stamp, Instant time) {
        return of(stamp, time, false) == Standing.FOREIGN;
    }

    /** Returns when restores have replaced or brought back live tables. No time is before a backup that existed at its restore. */
    default NavigableSet<Instant> restoreTimes() {
        return Collections.emptyNavigableSet();
    }

    /** Learns what the other members of a cluster have made. Call it before a backup is taken for foreign. May block. */
    default void refresh() {}

    /** Returns the stamp that a backup commits with. In a cluster, a member may have found lost shards since the backup began. May block. */
    default LineageStamp atCommit(LineageStamp stamp, Location location) {
        return stamp;
    }
}
