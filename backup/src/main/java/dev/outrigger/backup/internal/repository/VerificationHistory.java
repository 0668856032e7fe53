package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tells whether a backup is good, from the names of its stored results. Lists, retention, restores and the tool all take their answers from here.
 * Only {@link VerificationRecords#damagedTables} has to read the results.
 */
public record VerificationHistory(List<VerificationRecordName> results) {

    /** The history of a backup that was never verified. */
    public static final VerificationHistory NONE = new VerificationHistory(List.of());

    public VerificationHistory {
        results = List.copyOf(results);
    }

    /** Tells whether any result reports damage. A later good result does not outweigh it, because that job may have been paused. */
    public boolean isDamaged() {
        return any(outcome -> outcome == Outcome.DAMAGED);
    }

    /** Tells whether a verification has passed the backup, whatever was found later. */
    public boolean hasPassed() {
        return any(Outcome::isFine);
    }

    public boolean isVerified() {
        return hasPassed() && !isDamaged();
    }

    /** Tells whether a node has found damage, or could not read the manifest. */
    public boolean hasBadResult() {
        return any(outcome -> !outcome.isFine());
    }

    /**
     * Returns the series whose damage marker would make the backup suspect. The search for affected backups misses those that are running,
     * so in a damaged series only a verification shows that a backup is good.
     */
    public Optional<SeriesId> unverifiedSeries(BackupContents backup) {
        return backup.series().filter(any -> !hasPassed());
    }

    /** Returns the result that counts: the last damage, or else the last good result. An unreadable manifest says nothing about the files. */
    public Optional<VerificationRecordName> valid() {
        return results.stream()
                .max(VerificationRecordName.VALIDITY)
                .filter(name -> name.outcome() != Outcome.UNREADABLE);
    }

    /** Tells whether the valid result is good, but has compared only lengths and hashes. */
    public boolean storedOnly() {
        return valid().filter(name -> name.outcome() == Outcome.VERIFIED_STORED).isPresent();
    }

    /** Returns when a verification has last unpacked the backup, unless the backup is damaged. */
    public Optional<Instant> readAt() {
        return lastUnlessDamaged(Outcome.VERIFIED);
    }

    /** Returns when the backup has last passed a test restore, unless it is damaged. */
    public Optional<Instant> provenAt() {
        return lastUnlessDamaged(Outcome.VERIFIED_BY_RESTORE);
    }

    /** Uses no stream, because retention asks for each table of each backup. */
    private boolean any(Predicate<Outcome> wanted) {
        for (VerificationRecordName name : results) {
            if (wanted.test(name.outcome())) {
                return true;
            }
        }
        return false;
    }

    private Optional<Instant> lastUnlessDamaged(Outcome outcome) {
        return results.stream()
                .filter(name -> name.outcome() == outcome)
                .map(VerificationRecordName::time)
                .max(Comparator.naturalOrder())
                .filter(any -> !isDamaged());
    }
}
