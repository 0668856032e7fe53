package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.host.calendar.CronExpression;
import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import dev.outrigger.backup.spi.PlannedTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Warns of schedules that are valid, but probably mean something else. They still run as they are written. Stateless. */
final class ScheduleMistakes {

    /** Intervals where "m" was probably meant as months. These numbers are rare as minutes, unlike 5, 10, 15 and 30. */
    private static final List<Duration> LIKE_MONTHS =
            Stream.of(1, 2, 3, 6, 12).map(Duration::ofMinutes).toList();

    private ScheduleMistakes() {}

    /**
     * Returns whole sentences.
     *
     * @param ambiguousUnit whether the interval was written with {@code m}. One from code, or in another unit, is meant as it is
     * @param machine the default zone of the JVM, which follows the variable {@code TZ}
     */
    static List<String> of(BackupPolicy policy, boolean ambiguousUnit, ZoneId machine, Instant now) {
        PlannedTimes times = policy.times();
        List<String> warnings = new ArrayList<>();
        warnings.addAll(mistakes("backup-at", times.backups()));
        policy.backupInterval()
                .filter(interval -> ambiguousUnit && LIKE_MONTHS.contains(interval))
                .ifPresent(interval -> warnings.add(minutesForMonths(interval.toMinutes())));
        warnings.addAll(mistakes("backup-verify-at", times.verifications()));
        warnings.addAll(mistakes("backup-prove-at", times.rehearsals()));
        if (times.chosenZone().isEmpty() && differsFromUtc(machine, now)) {
            zoneWarning(policy, machine).ifPresent(warnings::add);
        }
        return List.copyOf(warnings);
    }

    private static List<String> mistakes(String setting, Optional<String> times) {
        return times.stream()
                .flatMap(text -> CronExpression.parse(text).withoutOpenMinute().stream()
                        .map(meant -> "The schedule '" + text.strip() + "' (" + setting
                                + ") runs 60 times in each hour that it names. You probably mean '" + meant + "'."))
                .toList();
    }

    private static String minutesForMonths(long count) {
        String step = count == 1 ? "*" : "*/" + count;
        return "The interval " + count + "m (backup-every) means " + DurationText.count(count, "minute") + ". For "
                + DurationText.count(count, "month") + ", set backup-at to '0 0 1 " + (count == 12 ? "1" : step)
                + " *' instead. If you do mean minutes, set it to '" + step + " * * * *'.";
    }

    /** Looks a year ahead, since London differs only in summer. */
    private static boolean differsFromUtc(ZoneId zone, Instant now) {
        return IntStream.range(0, 12)
                .mapToObj(month -> zone.getRules().getOffset(now.plus(Duration.ofDays(30L * month))))
                .anyMatch(offset -> offset.getTotalSeconds() != 0);
    }

    private static Optional<String> zoneWarning(BackupPolicy policy, ZoneId machine) {
        PlannedTimes times = policy.times();
        List<String> inUtc = new ArrayList<>();
        if (Stream.of(times.backups(), times.verifications(), times.rehearsals())
                .flatMap(Optional::stream)
                .anyMatch(text -> CronExpression.parse(text).needsZone())) {
            inUtc.add("the times of the schedule");
        }
        if (!policy.keepPeriods().equals(new KeptPeriods(0, 0, 0, 0))) {
            inUtc.add("the days of the retention rule");
        }
        if (inUtc.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("This process has the time zone " + machine + ", but " + String.join(" and ", inUtc)
                + " are in UTC. Set backup-time-zone=" + machine + ", or backup-time-zone=UTC to change nothing.");
    }
}
