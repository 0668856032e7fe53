package dev.outrigger.backup.spi;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.host.calendar.CronExpression;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The times at which the jobs of a {@link BackupPolicy} run. The setters of the policy create it. Immutable.
 *
 * @param chosenZone the time zone that the host or an operator has set
 * @param backups the times of backups, written as for {@link BackupPolicy#backupAt(String)}; empty if backups have an
 *     interval or no schedule
 * @param verifications the times of verifications, in the same format
 * @param rehearsals the times of test restores, in the same format
 * @param latestDelay how late a scheduled job may still begin; empty for no limit
 * @param verifiesByDefault whether an incremental policy without a verification verifies its newest backup
 */
public record PlannedTimes(
        Optional<ZoneId> chosenZone,
        Optional<String> backups,
        Optional<String> verifications,
        Optional<String> rehearsals,
        Optional<Duration> latestDelay,
        boolean verifiesByDefault) {

    /** No job begins exactly on time, so a shorter limit would leave out the runs of a healthy node. */
    private static final Duration MIN_LATEST_DELAY = Duration.ofMinutes(1);

    static final PlannedTimes NONE = new PlannedTimes(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true);

    /** @throws IllegalArgumentException if times are malformed, or the delay is below a minute */
    public PlannedTimes {
        requireNonNull(chosenZone, "zone");
        backups.ifPresent(CronExpression::parse);
        verifications.ifPresent(CronExpression::parse);
        rehearsals.ifPresent(CronExpression::parse);
        if (latestDelay.isPresent() && latestDelay.get().compareTo(MIN_LATEST_DELAY) < 0) {
            throw new IllegalArgumentException(
                    "latest delay: " + latestDelay.get() + " (expected: >= " + MIN_LATEST_DELAY + ")");
        }
    }

    /** Returns the time zone of the schedules, and of daily, weekly, monthly and yearly retention. Default: UTC. */
    public ZoneId zone() {
        return chosenZone.orElseGet(() -> ZoneId.of("UTC"));
    }
}
