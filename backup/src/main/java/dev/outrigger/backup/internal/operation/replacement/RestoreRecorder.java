package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Adds each restore to the {@link RestoreTimes}, so that retention keeps the backups from before it. Safe for use by many threads. */
final class RestoreRecorder {

    /** A restore that is no longer among these only gets a second time, which extends nothing. */
    private static final int MAX_REMEMBERED = 100;

    private final LineageTracker tracker;
    private final InstantSource clock;
    private final Set<Location> locations;
    private final Duration protection;

    /** The locations that were not scanned since the last restore. */
    private final Set<Location> unscanned = ConcurrentHashMap.newKeySet();

    /** Whether the clock showed the last restore no later than an earlier one. The stamps then do not tell which backups have followed it. */
    private volatile boolean wasClockBehind;

    /** Guarded by this. */
    private final Deque<RestoreId> recorded = new ArrayDeque<>();

    /** @param protection the longest time for which a restore keeps backups at any location */
    RestoreRecorder(LineageTracker tracker, InstantSource clock, Set<Location> locations, Duration protection) {
        this.tracker = tracker;
        this.clock = clock;
        this.locations = Set.copyOf(locations);
        this.protection = protection;
    }

    /** Records a restore of this node or its cluster. Returns false if that was done before. */
    synchronized boolean recordOnce(RestoreId restore) {
        if (recorded.contains(restore)) {
            return false;
        }
        record();
        recorded.addLast(restore);
        if (recorded.size() > MAX_REMEMBERED) {
            recorded.removeFirst();
        }
        return true;
    }

    void record() {
        Instant now = clock.instant();
        wasClockBehind = tracker.state().lineage().restoreTimes().anyFollows(now);
        unscanned.addAll(locations);
        tracker.restoreTimesChanged(times -> times.with(now).expiredBefore(now.minus(protection)));
    }

    /** Tells whether a location may have backups from before the last restore that are dated after it. */
    boolean needsScan(Location location) {
        return unscanned.contains(location);
    }

    /** Makes up for a clock that is behind the dates of the data's own backups. An adoption does that for foreign ones. */
    void scanned(Location location, List<BackupEntry> backups) {
        if (needsScan(location)) {
            Optional<Instant> latest = tracker.state().lineage().restoreTimes().latest();
            backups.stream()
                    .filter(backup -> !tracker.isForeign(backup))
                    .filter(backup -> wasClockBehind
                            || !backup.stamp().flatMap(LineageStamp::restoredAt).equals(latest))
                    .map(BackupEntry::time)
                    .max(Comparator.naturalOrder())
                    .ifPresent(newest -> tracker.restoreTimesChanged(times -> times.following(newest)));
            unscanned.remove(location);
        }
    }
}
