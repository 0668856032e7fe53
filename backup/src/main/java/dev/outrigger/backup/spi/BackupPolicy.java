package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.text.InvalidValueException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Schedules the backups at one location: how often they are made and verified, and how long they are kept. Immutable:
 * each setter returns a copy.
 *
 * <p>Retention deletes only backups that the same writer has made for the same
 * {@linkplain #rule(String) retention rule}. These are the scheduled backups, and the backups whose request names the
 * rule. It never deletes the last good copy of a table. It also keeps backups after a restore, after a table has
 * shrunk, and after the rule has become stricter. A stricter rule applies once an operator has acknowledged it.
 *
 * @param location of the backups
 * @param rule the name of the retention rule
 * @param backupInterval the time between two backups; empty if they have no interval
 * @param jitter the largest random delay of a backup, so that not all nodes start at the same time
 * @param verifyEvery the time between two verifications of all backups; empty for none
 * @param proveEvery the time between two test restores; empty for none
 * @param keepLast how many backups to keep; empty for no limit
 * @param keepFor how long to keep backups; empty for no limit
 * @param seriesLength how many {@linkplain #incremental incremental} backups share their data at most; empty for full
 *     backups
 * @param times the schedules by the calendar
 * @param keepPeriods the retention by the calendar
 * @param shrinkingTables the tables that {@linkplain #mayShrink may shrink}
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
        OptionalInt seriesLength,
        PlannedTimes times,
        KeptPeriods keepPeriods,
        Set<TableName> shrinkingTables) {

    private static final String DEFAULT_RULE = "default";
    static final int MAX_SERIES_LENGTH = 1_000;
    private static final Duration MIN = Duration.ofSeconds(1);

    /** A hundred years. Longer durations could exceed the range of time values. */
    private static final Duration MAX = Duration.ofDays(36_525);

    /**
     * @throws IllegalArgumentException if the location is malformed, a duration is below a second or above a hundred
     *     years, a number is out of range, or a job has both an interval and times
     */
    public BackupPolicy {
        location = Location.parse(location).toString();
        requireNonNull(rule, "rule");
        requireInRange("every", backupInterval);
        requireInRange("verify every", verifyEvery);
        requireInRange("prove every", proveEvery);
        requireInRange("keep for", keepFor);
        requireOneSchedule("backup", backupInterval, times.backups());
        requireOneSchedule("verify", verifyEvery, times.verifications());
        requireOneSchedule("prove", proveEvery, times.rehearsals());
        requireNonNull(keepPeriods, "keepPeriods");
        shrinkingTables = Set.copyOf(shrinkingTables);
        requireNonNull(keepLast, "keepLast");
        requireNonNull(jitter, "jitter");
        if (jitter.isNegative() || jitter.compareTo(MAX) > 0) {
            throw new InvalidValueException("jitter: " + jitter, ">= 0, <= " + MAX);
        }
        if (keepLast.isPresent() && keepLast.getAsInt() < 1) {
            throw new InvalidValueException("keep last: " + keepLast.getAsInt(), ">= 1");
        }
        int length = requireNonNull(seriesLength, "seriesLength").orElse(MAX_SERIES_LENGTH);
        if (length < 2 || length > MAX_SERIES_LENGTH) {
            throw new InvalidValueException(
                    "incremental: " + length, "2 to " + MAX_SERIES_LENGTH + " backups in a series");
        }
    }

    /**
     * Returns a policy for a location that schedules nothing and deletes nothing yet.
     *
     * @param location a directory or an {@code s3://} URL. {@code BackupsBuilder.open()} throws an
     *     {@link IllegalArgumentException} if it is not at or below a root
     * @throws IllegalArgumentException if the location is malformed
     */
    public static BackupPolicy at(String location) {
        return new BackupPolicy(
                location,
                DEFAULT_RULE,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                PlannedTimes.NONE,
                KeptPeriods.NONE,
                Set.of());
    }

    /**
     * Names the retention rule. Each backup records the name of the rule for which it was made, so keep the name when
     * you change the numbers of the rule. Backups of an earlier name stay until an operator deletes them.
     *
     * <p>Default: {@code default}.
     *
     * @param name 1 to 64 letters, digits or {@code . _ -}, beginning with a letter or a digit.
     *     {@code BackupsBuilder.policy} throws an {@link IllegalArgumentException} for another name
     */
    public BackupPolicy rule(String name) {
        return with(draft -> draft.rule = name);
    }

    /**
     * Makes a backup of all tables at fixed times, in the {@linkplain #timeZone time zone} of this policy. Replaces
     * {@link #backupEvery}, and keeps the random delay.
     *
     * <p>Default: backups are made only on request.
     *
     * <p>If daylight saving time skips or repeats a planned time, the backup still runs exactly once. If the node was
     * down at a planned time, it makes one backup at its start, unless that is later than the
     * {@linkplain #latestDelay latest delay}.
     *
     * @param when a time of each day such as {@code 02:00}, or a cron expression of five fields as in a Kubernetes
     *     CronJob, such as {@code 0 2 * * 1-5}
     * @throws IllegalArgumentException if the text is neither, or names a day that does not exist
     */
    public BackupPolicy backupAt(String when) {
        return backupAt(when, jitter);
    }

    /**
     * Makes a backup of all tables at fixed times, each after a random delay.
     *
     * @param when written as for {@link #backupAt(String)}
     * @param newJitter the largest random delay that is added to a planned time, from 0 to a hundred years. A delay is
     *     at most nine tenths of the time until the next planned backup
     * @throws IllegalArgumentException if the text is malformed, or the delay is out of range
     */
    public BackupPolicy backupAt(String when, Duration newJitter) {
        return with(draft -> {
            draft.backupTimes = Optional.of(when);
            draft.backupInterval = Optional.empty();
            draft.jitter = newJitter;
        });
    }

    /**
     * Sets the time zone of the schedules, and of the days, weeks, months and years of retention.
     *
     * <p>Default: UTC, whatever the zone of the machine.
     */
    public BackupPolicy timeZone(ZoneId zone) {
        return with(draft -> draft.zone = Optional.of(zone));
    }

    /**
     * Leaves out a scheduled job that cannot begin in time, for example because the node was down. Use this if a backup
     * closes the engine, which must not happen during the day. A backup that is left out is reported as one that did
     * not happen. A job that has begun in time is not stopped.
     *
     * <p>Default: a job that was missed runs once, however late.
     *
     * @param delay counts from the planned time. {@code BackupsBuilder.open()} throws an
     *     {@link IllegalArgumentException} unless it exceeds the random delay by a minute
     * @throws IllegalArgumentException if the delay is below a minute
     */
    public BackupPolicy latestDelay(Duration delay) {
        return with(draft -> draft.latestDelay = Optional.of(delay));
    }

    /**
     * Makes a backup of all tables at regular intervals. The interval decides how much data the loss of the node can
     * cost. The first backup is made one interval after the first start, and the schedule survives a restart.
     * Replaces {@link #backupAt(String)}.
     *
     * <p>Default: backups are made only on request.
     *
     * @param interval the time between two backups, from a second to a hundred years
     * @param newJitter the largest random delay that is added to each planned time, from 0 to a hundred years. It keeps
     *     many nodes from starting their backups at the same time. A delay is at most nine tenths of the time until the
     *     next planned backup
     * @throws IllegalArgumentException if a duration is out of range
     */
    public BackupPolicy backupEvery(Duration interval, Duration newJitter) {
        Optional<Duration> every = Optional.of(requireNonNull(interval, "interval"));
        return with(draft -> {
            draft.backupInterval = every;
            draft.backupTimes = Optional.empty();
            draft.jitter = newJitter;
        });
    }

    /**
     * Verifies all backups at regular intervals, so that damage is found before a restore needs the backup. A
     * verification reads every byte, which may cost money at an object store.
     *
     * <p>Default: an {@linkplain #incremental incremental} policy verifies its newest backup, weekly in a directory and
     * every 30 days in a bucket. Other backups are verified only on request.
     *
     * @param interval the time between two verifications, from a second to a hundred years
     * @throws IllegalArgumentException if the interval is out of range
     */
    public BackupPolicy verifyEvery(Duration interval) {
        Optional<Duration> every = Optional.of(requireNonNull(interval, "interval"));
        return with(draft -> {
            draft.verifyEvery = every;
            draft.verifyTimes = Optional.empty();
            draft.verifiesByDefault = true;
        });
    }

    /**
     * Verifies all backups at fixed times. Replaces {@link #verifyEvery(Duration)}, which names the cost.
     *
     * @param when written as for {@link #backupAt(String)}
     * @throws IllegalArgumentException if the text is malformed
     */
    public BackupPolicy verifyAt(String when) {
        return with(draft -> {
            draft.verifyTimes = Optional.of(when);
            draft.verifyEvery = Optional.empty();
            draft.verifiesByDefault = true;
        });
    }

    /**
     * Verifies backups only on request, even if they are {@linkplain #incremental incremental}. One corrupt piece can
     * then damage a whole series unnoticed. Replaces {@link #verifyEvery(Duration)}, which names the default, and
     * {@link #verifyAt(String)}. Operators set {@code backup-verify-at=none} instead.
     */
    public BackupPolicy verifyOnlyOnRequest() {
        return with(draft -> {
            draft.verifyTimes = Optional.empty();
            draft.verifyEvery = Optional.empty();
            draft.verifiesByDefault = false;
        });
    }

    /**
     * Runs a test restore at regular intervals, which shows that a restore works and how long it takes. The job
     * restores the newest good backup of this writer beside the live tables, compares it with what was backed up, and
     * removes it again. It needs free space for the largest table.
     *
     * <p>Default: test restores run only on request.
     *
     * <p>If the host does not implement {@link RestoreTarget#rehearse}, the backup is verified instead. If backups are
     * encrypted and the node has no source of private keys, {@code BackupsBuilder.open()} throws an
     * {@link IllegalArgumentException}.
     *
     * @param interval the time between two test restores, from a second to a hundred years
     * @throws IllegalArgumentException if the interval is out of range
     */
    public BackupPolicy proveEvery(Duration interval) {
        Optional<Duration> every = Optional.of(requireNonNull(interval, "interval"));
        return with(draft -> {
            draft.proveEvery = every;
            draft.proveTimes = Optional.empty();
        });
    }

    /**
     * Runs a test restore at fixed times. Replaces {@link #proveEvery(Duration)}, which says what a test restore needs.
     *
     * @param when written as for {@link #backupAt(String)}
     * @throws IllegalArgumentException if the text is malformed
     */
    public BackupPolicy proveAt(String when) {
        return with(draft -> {
            draft.proveTimes = Optional.of(when);
            draft.proveEvery = Optional.empty();
        });
    }

    /**
     * Deletes a backup when its retention rule has this many newer backups that are not known to be damaged. If the
     * policy has several settings that keep backups, a backup stays as long as one of them keeps it.
     *
     * <p>Default: the number of backups has no limit.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public BackupPolicy keepLast(int count) {
        return with(draft -> draft.keepLast = OptionalInt.of(count));
    }

    /**
     * Keeps backups for a duration, measured by the clock of the store, and deletes older ones.
     *
     * <p>Default: the age of backups has no limit.
     *
     * <p>A clock can be wrong, so age alone never deletes a backup. A backup also stays until there are as many newer
     * good backups as the schedule makes in this duration. Therefore {@code BackupsBuilder.policy} throws an
     * {@link IllegalArgumentException} if the policy has neither a schedule of backups nor {@link #keepLast(int)}.
     *
     * @param duration from a second to a hundred years
     * @throws IllegalArgumentException if the duration is out of range
     */
    public BackupPolicy keepFor(Duration duration) {
        Optional<Duration> limit = Optional.of(requireNonNull(duration, "duration"));
        return with(draft -> draft.keepFor = limit);
    }

    /**
     * Keeps the newest good backup of each day, for this number of days. Days are counted back from the newest backup,
     * in the {@linkplain #timeZone time zone} of this policy. Days without a backup do not count. While fewer days than
     * this have a backup, the oldest backup stays too. A backup that no setting of this policy keeps is deleted.
     *
     * <p>Default: 0, so this setting keeps no backup.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public BackupPolicy keepDaily(int days) {
        return with(draft -> draft.daily = days);
    }

    /**
     * Keeps one backup per week for this number of weeks, as {@link #keepDaily} does for days. A week begins on Monday,
     * as in ISO 8601.
     *
     * <p>Default: 0, so this setting keeps no backup.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public BackupPolicy keepWeekly(int weeks) {
        return with(draft -> draft.weekly = weeks);
    }

    /**
     * Keeps one backup per month for this number of months, as {@link #keepDaily} does for days.
     *
     * <p>Default: 0, so this setting keeps no backup.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public BackupPolicy keepMonthly(int months) {
        return with(draft -> draft.monthly = months);
    }

    /**
     * Keeps one backup per year for this number of years, as {@link #keepDaily} does for days.
     *
     * <p>Default: 0, so this setting keeps no backup.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public BackupPolicy keepYearly(int years) {
        return with(draft -> draft.yearly = years);
    }

    /**
     * Names the tables that drain by design, such as a queue or a cache. Replaces the names of an earlier call.
     *
     * <p>Default: none. If a backup has any other table at under a tenth of an earlier copy of at least 1 MiB, the
     * backups from before that stay, and a check fails until an operator accepts the new size.
     *
     * @throws IllegalArgumentException if a name is malformed
     */
    public BackupPolicy mayShrink(String... tables) {
        Set<TableName> names = Stream.of(tables).map(TableName::new).collect(Collectors.toSet());
        return with(draft -> draft.shrinkingTables = names);
    }

    /**
     * Makes the backups of this policy's retention rule incremental, which saves space and transfer if little data
     * changes between them. Each backup stores only the pieces that have changed. It reads all data to find them,
     * except for files that the host has declared {@linkplain ShardFile#immutable immutable}. Any backup can be
     * deleted, and all others can still be restored.
     *
     * <p>Default: every backup is a full backup.
     *
     * <p>The backups of one series share pieces, and the next series shares nothing with it. One damaged piece can cost
     * all backups of its series, so keep backups for longer than a series lasts. {@code BackupsBuilder.open()} logs a
     * warning if the policy does not. Each series begins with an upload of everything, so frequent backups need long
     * series: 100 hourly backups last only four days.
     *
     * <p>Unless the policy {@linkplain #verifyEvery verifies} all backups, it verifies the newest one: weekly in a
     * directory, and every 30 days in a bucket. If a piece is corrupt, a new series begins.
     * {@link #verifyOnlyOnRequest()} turns that off.
     *
     * <p>In a cluster, one snapshot of a member covers up to 32 shards of a table. With more than 250 backups in a
     * series it covers fewer, down to 8 with 1,000. The member takes further snapshots, at later moments, for its other
     * shards.
     *
     * @param n the largest number of backups in a series, 2 to 1,000
     * @throws IllegalArgumentException if the number is out of range
     */
    public BackupPolicy incremental(int n) {
        return with(draft -> draft.seriesLength = OptionalInt.of(n));
    }

    private BackupPolicy with(Consumer<PolicyDraft> change) {
        PolicyDraft draft = new PolicyDraft(this);
        change.accept(draft);
        return draft.toPolicy();
    }

    private static void requireOneSchedule(String job, Optional<Duration> interval, Optional<String> when) {
        if (interval.isPresent() && when.isPresent()) {
            throw new InvalidValueException(job + " at: '" + when.get() + "'", "either times or an interval, not both");
        }
    }

    private static void requireInRange(String name, Optional<Duration> duration) {
        requireNonNull(duration, name);
        if (duration.isPresent()
                && (duration.get().compareTo(MIN) < 0 || duration.get().compareTo(MAX) > 0)) {
            throw new InvalidValueException(name + ": " + duration.get(), ">= " + MIN + ", <= " + MAX);
        }
    }
}
