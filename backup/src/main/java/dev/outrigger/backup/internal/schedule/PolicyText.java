package dev.outrigger.backup.internal.schedule;

import dev.outrigger.backup.internal.calendar.DurationText;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import java.util.ArrayList;
import java.util.List;

/** Describes a policy in one sentence, so that an operator sees what the code and the settings have made of it. Stateless. */
final class PolicyText {

    private PolicyText() {}

    static String of(BackupPolicy policy) {
        List<String> parts = new ArrayList<>();
        String delay =
                policy.jitter().isZero() ? "" : " with a random delay of up to " + DurationText.of(policy.jitter());
        parts.add("backs up "
                + ScheduledJob.Kind.BACKUP
                        .scheduleIn(policy)
                        .map(schedule -> schedule.describe() + delay)
                        .orElse("only on request"));
        policy.seriesLength().ifPresent(length -> parts.add("makes incremental series of " + length));
        ScheduledJob.Kind.SCRUB.scheduleIn(policy).ifPresent(schedule -> parts.add("verifies " + schedule.describe()));
        ScheduledJob.Kind.PROVE
                .scheduleIn(policy)
                .ifPresent(schedule -> parts.add("runs a test restore " + schedule.describe()));
        policy.times()
                .latestDelay()
                .ifPresent(
                        limit -> parts.add("leaves out a job that is more than " + DurationText.of(limit) + " late"));
        return "The policy of " + policy.location() + " " + String.join(", ", parts) + ", and keeps " + kept(policy);
    }

    private static String kept(BackupPolicy policy) {
        KeptPeriods periods = policy.keepPeriods();
        List<String> parts = new ArrayList<>();
        policy.keepLast().ifPresent(count -> parts.add("the last " + count));
        policy.keepFor().ifPresent(duration -> parts.add("all for " + DurationText.of(duration)));
        addCount(parts, periods.daily(), "daily");
        addCount(parts, periods.weekly(), "weekly");
        addCount(parts, periods.monthly(), "monthly");
        addCount(parts, periods.yearly(), "yearly");
        return parts.isEmpty() ? "all backups" : "these backups: " + String.join(", ", parts);
    }

    private static void addCount(List<String> parts, int count, String period) {
        if (count > 0) {
            parts.add(count + " " + period);
        }
    }
}
