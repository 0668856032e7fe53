package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.store.Location;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Schedules the backups at one location: how often they are made and verified, and how long they are kept. Immutable: each setter returns
 * a copy.
 *
 * <p>Retention deletes only backups that the same writer has made for the same {@linkplain #rule(String) rule}: those of this schedule, and
 * those whose request names the rule. It never deletes the last good copy of a table.
 *
 * @param location of the backups
 * @param rule the name of the retention rule
 * @param backupInterval the time between two backups; empty for no scheduled backups
 * @param jitter the largest random delay of a backup, so that not all nodes start at the same time
 * @param verifyEvery the time between two verifications of all backups; empty for none
 * @param proveEvery the time between two rehearsals of a restore; empty for none
 * @param keepLast how many backups to keep; empty for no limit
 * @param keepFor how long to keep backups; empty for no limit
 * @param seriesLength how many {@linkplain #incremental incremental} backups share their data at most; empty if each backup is whole
 */
public record BackupPolicy(
        String location,
        String rule,
        Optional<Duration> backupInterval,
        Duration jitter,
        Optional<Duration> verifyEvery,
        Optional<Duration> proveEvery,
        OptionalInt keepLast,
        Optional<Duration> keepFor,
        OptionalInt seriesLength) {

    private static final String DEFAULT_RULE = "default";
    private static final int MAX_SERIES_LENGTH = 100;
    private static final Duration MIN = Duration.ofSeconds(1);

    /** A hundred years. Longer durations could exceed the range of time values. */
    private static final Duration MAX = Duration.ofDays(36_525);

    /**
     * @throws IllegalArgumentException if the location is malformed, a duration is below a second or above a hundred years, or a number is
     *     out of range
     */
    public BackupPolicy {
        location = Location.parse(location).toString();
        requireNonNull(rule, "rule");
        requireInRange("every", backupInterval);
        requireInRange("verify every", verifyEvery);
        requireInRange("prove every", proveEvery);
        requireInRange("keep for", keepFor);
        requireNonNull(keepLast, "keepLast");
        requireNonNull(jitter, "jitter");
        if (jitter.isNegative() || jitter.compareTo(MAX) > 0) {
            throw new IllegalArgumentException("jitter: " + jitter + " (expected: >= 0, <= " + MAX + ")");
        }
        if (keepLast.isPresent() && keepLast.getAsInt() < 1) {
            throw new IllegalArgumentException("keep last: " + keepLast.getAsInt() + " (expected: >= 1)");
        }
        int length = requireNonNull(seriesLength, "seriesLength").orElse(MAX_SERIES_LENGTH);
        if (length < 2 || length > MAX_SERIES_LENGTH) {
            throw new IllegalArgumentException(
                    "incremental: " + length + " (expected: 2 to " + MAX_SERIES_LENGTH + " backups in a series)");
        }
    }

    /** Creates a policy whose backups are whole. */
    public BackupPolicy(
            String location,
            String rule,
            Optional<Duration> backupInterval,
            Duration jitter,
            Optional<Duration> verifyEvery,
            Optional<Duration> proveEvery,
            OptionalInt keepLast,
            Optional<Duration> keepFor) {
        this(location, rule, backupInterval, jitter, verifyEvery, proveEvery, keepLast, keepFor, OptionalInt.empty());
    }

    /** Returns a policy for a location that schedules nothing. */
    public static BackupPolicy at(String location) {
        return new BackupPolicy(
                location,
                DEFAULT_RULE,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty());
    }

    /**
     * Names the retention rule. The name belongs to the backups that are made for the rule, so it must stay when the numbers of the rule
     * change. Default: {@code default}.
     *
     * @param name letters, digits, {@code . _ -}, at most 64, beginning with a letter or digit
     */
    public BackupPolicy rule(String name) {
        return new BackupPolicy(
                location, name, backupInterval, jitter, verifyEvery, proveEvery, keepLast, keepFor, seriesLength);
    }

    /**
     * Makes backups at regular intervals.
     *
     * @param interval the time between two backups
     * @param newJitter the largest random delay, in addition to the interval
     */
    public BackupPolicy backupEvery(Duration interval, Duration newJitter) {
        Optional<Duration> every = Optional.of(requireNonNull(interval, "interval"));
        return new BackupPolicy(
                location, rule, every, newJitter, verifyEvery, proveEvery, keepLast, keepFor, seriesLength);
    }

    /** Verifies all backups at regular intervals. */
    public BackupPolicy verifyEvery(Duration interval) {
        Optional<Duration> every = Optional.of(requireNonNull(interval, "interval"));
        return new BackupPolicy(
                location, rule, backupInterval, jitter, every, proveEvery, keepLast, keepFor, seriesLength);
    }

    /**
     * Rehearses a restore at regular intervals: restores the newest good backup of this writer beside the live tables, compares it with what
     * was backed up, and removes it. A host that does not implement {@link RestoreTarget#rehearse} has the backup verified instead.
     */
    public BackupPolicy proveEvery(Duration interval) {
        Optional<Duration> every = Optional.of(requireNonNull(interval, "interval"));
        return new BackupPolicy(
                location, rule, backupInterval, jitter, verifyEvery, every, keepLast, keepFor, seriesLength);
    }

    /**
     * Deletes a backup when there are enough newer ones of its rule that are not known to be damaged.
     *
     * @param count how many
     */
    public BackupPolicy keepLast(int count) {
        return new BackupPolicy(
                location,
                rule,
                backupInterval,
                jitter,
                verifyEvery,
                proveEvery,
                OptionalInt.of(count),
                keepFor,
                seriesLength);
    }

    /**
     * Keeps backups for a duration, by the clock of the store, and deletes older ones. Since a clock can be wrong, a backup also stays until
     * the schedule has made as many newer good ones as belong to this duration. Without {@link #backupEvery} this needs {@link #keepLast}.
     */
    public BackupPolicy keepFor(Duration duration) {
        Optional<Duration> limit = Optional.of(requireNonNull(duration, "duration"));
        return new BackupPolicy(
                location, rule, backupInterval, jitter, verifyEvery, proveEvery, keepLast, limit, seriesLength);
    }

    /**
     * Makes the backups of this policy's rule incremental. Each still reads all data, but stores only the pieces that have changed. Any backup
     * can be deleted, and all others restore. Default: each backup is whole.
     *
     * <p>A series of backups shares pieces, and the next series shares nothing with it. One damaged piece can cost all backups of its series,
     * so more than {@code n} backups should be kept.
     *
     * @param n how many backups a series has at most, 2 to 100
     */
    public BackupPolicy incremental(int n) {
        return new BackupPolicy(
                location, rule, backupInterval, jitter, verifyEvery, proveEvery, keepLast, keepFor, OptionalInt.of(n));
    }

    private static void requireInRange(String name, Optional<Duration> duration) {
        requireNonNull(duration, name);
        if (duration.isPresent()
                && (duration.get().compareTo(MIN) < 0 || duration.get().compareTo(MAX) > 0)) {
            throw new IllegalArgumentException(
                    name + ": " + duration.get() + " (expected: >= " + MIN + ", <= " + MAX + ")");
        }
    }
}
