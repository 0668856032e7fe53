package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When backups that were made for a rule may be deleted. Immutable.
 *
 * @param keepLast how many of the newest good backups stay; 0 if that is not set
 * @param scheduled how many backups the schedule makes within the age; 0 without an age or a schedule
 * @param minAge how old the backup must be by the clock of the store; empty if the age does not matter
 * @param calendar keeps further backups; empty if the rule keeps no periods
 * @param suspension why the rule deletes nothing for now, as a clause that can follow "while"
 * @param safeguards what keeps further backups; empty for the settings alone
 */
public record RetentionRule(
        RuleName name,
        long keepLast,
        long scheduled,
        Optional<Duration> minAge,
        Optional<CalendarRule> calendar,
        Optional<String> suspension,
        Optional<Safeguards> safeguards) {

    /** Creates a rule without safeguards. */
    public RetentionRule(
            RuleName name,
            long keepLast,
            long scheduled,
            Optional<Duration> minAge,
            Optional<CalendarRule> calendar,
            Optional<String> suspension) {
        this(name, keepLast, scheduled, minAge, calendar, suspension, Optional.empty());
    }

    /** Returns how many newer good backups of the same rule must exist before one is deleted; 1 or more. */
    public long newerBackups() {
        return Math.max(1, Math.max(keepLast, scheduled));
    }

    /** Returns the settings that make up the rule, each as an operator types it: {@code backup-keep-last=3}. */
    public Map<KeepSetting, String> settings() {
        Map<KeepSetting, String> settings = new EnumMap<>(KeepSetting.class);
        if (keepLast > 0) {
            settings.put(KeepSetting.LAST, KeepSetting.LAST.with(keepLast));
        }
        minAge.ifPresent(age -> settings.put(KeepSetting.FOR, KeepSetting.forAge(age)));
        calendar.map(CalendarRule::settings).ifPresent(settings::putAll);
        return settings;
    }

    /** Lists the {@link #settings} for people. */
    public String describeSettings() {
        return String.join(", ", settings().values());
    }

    RetentionRule withSuspension(Optional<String> reason) {
        return new RetentionRule(name, keepLast, scheduled, minAge, calendar, reason, safeguards);
    }

    RetentionRule withSafeguards(Safeguards added) {
        return new RetentionRule(name, keepLast, scheduled, minAge, calendar, suspension, Optional.of(added));
    }

    /** Returns a rule that also keeps its periods in further time zones. */
    RetentionRule withZones(List<ZoneId> further) {
        return new RetentionRule(
                name,
                keepLast,
                scheduled,
                minAge,
                calendar.map(rule -> rule.withZones(further)),
                suspension,
                safeguards);
    }

    /** Returns the rule with the recorded values where they keep more. It needs all the times that a decision needs. */
    public RetentionRule widest() {
        return safeguards.flatMap(Safeguards::widest).orElse(this);
    }

    /** Tells whether an earlier rule has kept backups for a longer time. */
    public boolean hasShorterAge() {
        return !widest().minAge.equals(minAge);
    }

    /** Tells whether two rules keep the same, although a number may come from another setting. */
    boolean keepsSameAs(RetentionRule other) {
        return newerBackups() == other.newerBackups() && minAge.equals(other.minAge) && calendar.equals(other.calendar);
    }

    /** Returns a rule that keeps every backup that this one or another one keeps. */
    RetentionRule union(RetentionRule other) {
        return new RetentionRule(
                name,
                Math.max(keepLast, other.keepLast),
                Math.max(scheduled, other.scheduled),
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
    public static Optional<RetentionRule> of(BackupPolicy policy) {
        if (policy.keepFor().isPresent()
                && schedule(policy).isEmpty()
                && policy.keepLast().isEmpty()) {
            throw new IllegalArgumentException(
                    "keep for: " + policy.keepFor().get()
                            + " (expected: beside it backupAt, backupEvery or keepLast, since no clock alone deletes a backup)");
        }
        return forUnion(policy);
    }

    /** Like {@link #of}, but accepts an age alone, which can keep backups beside a valid rule. */
    static Optional<RetentionRule> forUnion(BackupPolicy policy) {
        RuleName name = new RuleName(policy.rule());
        Optional<CalendarRule> calendar = CalendarRule.of(policy);
        if (policy.keepLast().isEmpty() && policy.keepFor().isEmpty() && calendar.isEmpty()) {
            return Optional.empty();
        }
        long scheduled = policy.keepFor()
                .flatMap(duration -> schedule(policy).map(runs -> runs.runsIn(duration)))
                .orElse(0L);
        return Optional.of(new RetentionRule(
                name, policy.keepLast().orElse(0), scheduled, policy.keepFor(), calendar, Optional.empty()));
    }

    /** Estimates how many backups a policy makes from the oldest that this rule keeps to the newest, both included. */
    public long reach(BackupPolicy policy) {
        return Math.max(
                newerBackups(),
                calendar.map(rule -> rule.reach(schedule(policy))).orElse(0L));
    }

    static Optional<Schedule> schedule(BackupPolicy policy) {
        return Schedule.of(
                policy.backupInterval(),
                policy.times().backups(),
                policy.times().zone());
    }
}
