package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.text.Bounds;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When backups that were made for a rule may be deleted. Immutable.
 *
 * @param newerBackups how many newer good backups of the same rule must exist; 1 or more
 * @param minAge how old the backup must be by the clock of the store; empty if the age does not matter
 * @param calendar keeps further backups; empty if the rule keeps no periods
 * @param suspension why the rule deletes nothing for now, as a clause that can follow "while"
 */
public record RetentionRule(
        RuleName name,
        long newerBackups,
        Optional<Duration> minAge,
        Optional<CalendarRule> calendar,
        Optional<String> suspension) {

    /** @throws IllegalArgumentException if the number is below 1 */
    public RetentionRule {
        Bounds.requireAtLeast(1, "newer backups", newerBackups);
    }

    RetentionRule withSuspension(Optional<String> reason) {
        return new RetentionRule(name, newerBackups, minAge, calendar, reason);
    }

    /** Returns a rule that keeps every backup that this one or another one keeps. */
    RetentionRule union(RetentionRule other) {
        return new RetentionRule(
                name,
                Math.max(newerBackups, other.newerBackups),
                Stream.concat(minAge.stream(), other.minAge.stream()).max(Comparator.naturalOrder()),
                Stream.concat(calendar.stream(), other.calendar.stream()).reduce(CalendarRule::union),
                suspension);
    }

    /**
     * Returns the rule of a policy; empty if it keeps everything. Age alone never decides: as many newer backups must exist as the
     * schedule makes in the time for which backups are kept.
     *
     * @throws IllegalArgumentException if the name is malformed, or the policy keeps backups for a time, but names neither a schedule nor a number
     */
    static Optional<RetentionRule> of(BackupPolicy policy) {
        RuleName name = new RuleName(policy.rule());
        Optional<CalendarRule> calendar = CalendarRule.of(policy);
        if (policy.keepLast().isEmpty() && policy.keepFor().isEmpty() && calendar.isEmpty()) {
            return Optional.empty();
        }
        Optional<Long> planned =
                policy.keepFor().flatMap(duration -> schedule(policy).map(runs -> runs.runsIn(duration)));
        if (policy.keepFor().isPresent()
                && planned.isEmpty()
                && policy.keepLast().isEmpty()) {
            throw new IllegalArgumentException(
                    "keep for: " + policy.keepFor().get()
                            + " (expected: beside it backupAt, backupEvery or keepLast, since no clock alone deletes a backup)");
        }
        long newer = Math.max(policy.keepLast().orElse(1), planned.orElse(1L));
        return Optional.of(new RetentionRule(name, newer, policy.keepFor(), calendar, Optional.empty()));
    }

    /** Estimates how many backups a policy makes from the oldest that this rule keeps to the newest, both included. */
    public long reach(BackupPolicy policy) {
        return Math.max(
                newerBackups, calendar.map(rule -> rule.reach(schedule(policy))).orElse(0L));
    }

    private static Optional<Schedule> schedule(BackupPolicy policy) {
        return Schedule.of(
                policy.backupInterval(),
                policy.times().backups(),
                policy.times().zone());
    }
}
