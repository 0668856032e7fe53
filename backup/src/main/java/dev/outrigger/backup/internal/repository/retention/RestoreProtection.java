package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeRestore;
import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps each backup for a while after the first restore that has followed it. The operator may have restored the wrong backup, or this node
 * may be a copy of one that still needs them. Later restores extend nothing, so a node that restores every night still deletes. Immutable.
 *
 * @param restores the times of those that the node remembers
 */
public record RestoreProtection(Set<Instant> restores, Duration period, Instant now) {

    static final Duration MIN_PERIOD = Duration.ofDays(7);

    /** Returns how long backups stay. Within two intervals, the original of a copy makes a backup, which raises the copy's notice. */
    public static Duration period(BackupPolicy policy) {
        return RetentionRule.schedule(policy)
                .map(schedule -> schedule.ageOfLast(2).longest())
                .filter(intervals -> intervals.compareTo(MIN_PERIOD) > 0)
                .orElse(MIN_PERIOD);
    }

    Map<BackupId, BeforeRestore> kept(List<WriterBackup> backups) {
        // The stamps tell of the restores that a node with a new state directory has forgotten.
        NavigableSet<Instant> times = new TreeSet<>(restores);
        backups.forEach(backup -> lastRestoreBefore(backup).ifPresent(times::add));
        Map<BackupId, BeforeRestore> kept = new HashMap<>();
        for (WriterBackup backup : backups) {
            times.tailSet(backup.contents().time()).stream()
                    .filter(restore -> !precedes(restore, backup))
                    .findFirst()
                    .filter(restore -> restore.isAfter(now.minus(period)))
                    .ifPresent(restore -> kept.put(backup.id(), new BeforeRestore(restore, period)));
        }
        return kept;
    }

    /**
     * Tells whether the stamp shows that a restore was before a backup, whatever their dates say. A clock that was ahead leaves its date in
     * all later stamps, so the restores since its correction must still count.
     */
    private boolean precedes(Instant restore, WriterBackup backup) {
        return lastRestoreBefore(backup)
                .filter(last -> restore.equals(last) || (restore.isBefore(last) && restore.isAfter(now)))
                .isPresent();
    }

    private static Optional<Instant> lastRestoreBefore(WriterBackup backup) {
        return backup.contents().stamp().flatMap(LineageStamp::restoredAt);
    }
}
