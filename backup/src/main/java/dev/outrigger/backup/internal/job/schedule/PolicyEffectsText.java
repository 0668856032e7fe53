package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.DurationRange;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a policy leads to, in words for an operator. The log and the status page show the same ones.
 *
 * @param summary the values of the policy, in one sentence
 * @param nextTimes the next planned times of backups in the zone of the policy, without their random delay
 * @param frequency a sentence about the number of backups a day
 * @param reach a sentence about the age of the oldest backup that the retention rule keeps
 * @param warnings about schedules that probably mean something else
 */
public record PolicyEffectsText(
        String location,
        String summary,
        List<String> nextTimes,
        String frequency,
        String reach,
        List<String> warnings) {

    /**
     * Describes a policy, and leaves the next times empty.
     *
     * @param rule the retention rule at the policy's location
     */
    static PolicyEffectsText of(
            BackupPolicy policy, Optional<RetentionRule> rule, boolean paused, List<String> warnings) {
        Optional<Schedule> schedule = ScheduledJob.Kind.BACKUP.scheduleIn(policy);
        String subject = paused ? "After the pause, the " : "The ";
        return new PolicyEffectsText(
                policy.location(),
                PolicyText.of(policy),
                List.of(),
                schedule.map(runs -> subject + "schedule plans " + runs.frequency("backup") + ".")
                        .orElse("No backup is scheduled."),
                rule.map(known -> stop(known, paused) + subject + reach(known, schedule))
                        .orElse("There is no retention rule, so backups stay until you delete them."),
                warnings);
    }

    private static String stop(RetentionRule rule, boolean paused) {
        return rule.suspension()
                .filter(any -> !paused)
                .map(reason -> "Nothing is deleted while " + reason + ". ")
                .orElse("");
    }

    private static String reach(RetentionRule rule, Optional<Schedule> schedule) {
        return schedule.map(runs -> "retention rule reaches back "
                        + ageOfOldest(rule, runs).describe() + ", once the schedule has run that long.")
                .orElse("reach of the retention rule depends on how often you request backups for it.");
    }

    /** Ignores the rule's age limit, because the number of backups that the rule keeps already covers all that the schedule makes in that time. */
    private static DurationRange ageOfOldest(RetentionRule rule, Schedule schedule) {
        return rule.calendar().stream()
                .flatMap(calendar -> counts(calendar.periods()).entrySet().stream())
                .filter(count -> count.getValue() > 0)
                .map(count -> schedule.ageOfLast(count.getValue(), count.getKey()))
                .reduce(schedule.ageOfLast(rule.newerBackups()), DurationRange::orLonger);
    }

    private static Map<ChronoUnit, Integer> counts(KeptPeriods periods) {
        return Map.of(
                ChronoUnit.DAYS, periods.daily(),
                ChronoUnit.WEEKS, periods.weekly(),
                ChronoUnit.MONTHS, periods.monthly(),
                ChronoUnit.YEARS, periods.yearly());
    }

    PolicyEffectsText withNextTimes(List<String> times) {
        return new PolicyEffectsText(location, summary, times, frequency, reach, warnings);
    }
}
