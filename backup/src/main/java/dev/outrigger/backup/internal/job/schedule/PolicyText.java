package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.internal.repository.retention.KeptText;
import dev.outrigger.backup.spi.BackupPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        ScheduledJob.Kind.VERIFY_ALL
                .scheduleIn(policy)
                .ifPresent(schedule -> parts.add("verifies " + schedule.describe()));
        ScheduledJob.Kind.VERIFY_NEWEST
                .scheduleIn(policy)
                .ifPresent(schedule -> parts.add("verifies the newest backup " + schedule.describe()));
        ScheduledJob.Kind.TEST_RESTORE
                .scheduleIn(policy)
                .ifPresent(schedule -> parts.add("runs a test restore " + schedule.describe()));
        policy.times()
                .latestDelay()
                .ifPresent(
                        limit -> parts.add("leaves out a job that is more than " + DurationText.of(limit) + " late"));
        return "The policy of " + policy.location() + " " + String.join(", ", parts) + ", and keeps " + kept(policy);
    }

    private static String kept(BackupPolicy policy) {
        String kept = KeptText.of(policy.keepLast().orElse(0), policy.keepFor(), Optional.of(policy.keepPeriods()));
        return kept.isEmpty() ? "all backups" : "these backups: " + kept;
    }
}
