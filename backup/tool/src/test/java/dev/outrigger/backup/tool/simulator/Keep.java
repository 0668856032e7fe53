package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The values of {@code keep-last}, {@code keep-for} in days and {@code keep-daily}, and what {@code docs/reference/retention.md} says of
 * them for a nightly schedule. Zero stands for {@code none}.
 */
record Keep(int last, int days, int daily) {

    private static final List<Function<Backup, Instant>> CLOCKS =
            List.of(backup -> backup.time, backup -> backup.storedAt);

    BackupPolicy addTo(BackupPolicy policy) {
        BackupPolicy withLast = last > 0 ? policy.keepLast(last) : policy;
        BackupPolicy withAge = days > 0 ? withLast.keepFor(Duration.ofDays(days)) : withLast;
        return daily > 0 ? withAge.keepDaily(daily) : withAge;
    }

    /** Returns the settings that turn the values of a host into these. */
    Map<String, String> settingsOver(Keep host) {
        Map<String, String> settings = new TreeMap<>(settings());
        settings.entrySet().removeAll(host.settings().entrySet());
        return settings;
    }

    private Map<String, String> settings() {
        return Map.of(
                "backup-keep-last", last > 0 ? "" + last : "none",
                "backup-keep-for", days > 0 ? days + "d" : "none",
                "backup-keep-daily", daily > 0 ? "" + daily : "none");
    }

    /** Returns the results of setting one value to 1, or to {@code none}. */
    List<Keep> lowered() {
        List<Keep> lowered = new ArrayList<>();
        for (int value : List.of(1, 0)) {
            lowered.add(new Keep(Math.min(last, value), days, daily));
            lowered.add(new Keep(last, Math.min(days, value), daily));
            lowered.add(new Keep(last, days, Math.min(daily, value)));
        }
        lowered.removeIf(this::equals);
        return lowered;
    }

    /**
     * Tells whether a backup must stay.
     *
     * @param newer all later backups that may count
     */
    boolean demands(Backup backup, List<Backup> newer) {
        List<Backup> ofRule = newer.stream().filter(other -> other.hasRule).toList();
        return isRecent(backup, ofRule.size(), newer)
                || CLOCKS.stream().anyMatch(clock -> {
                    Set<Instant> later = days(ofRule, clock);
                    return !backup.isPartial && later.size() < daily && !later.contains(day(backup, clock));
                });
    }

    /**
     * Tells whether a backup may stay.
     *
     * @param newer later backups of the rule that certainly count, and that have all its tables
     * @param isOldest whether it is the oldest, which stays until the calendar is full
     */
    boolean allows(Backup backup, List<Backup> newer, boolean isOldest) {
        return isRecent(backup, newer.size(), newer)
                || CLOCKS.stream().anyMatch(clock -> {
                    Set<Instant> later = days(newer, clock);
                    boolean isReplaced = later.remove(day(backup, clock));
                    return isReplaced ? isOldest && later.size() + 1 < daily : later.size() < daily;
                });
    }

    private boolean isRecent(Backup backup, int counted, List<Backup> newer) {
        Instant expiry = backup.storedAt.plus(Duration.ofDays(days));
        return equals(new Keep(0, 0, 0))
                || counted < Math.max(1, Math.max(last, days))
                || (days > 0 && newer.stream().allMatch(other -> other.storedAt.isBefore(expiry)));
    }

    private static Set<Instant> days(List<Backup> backups, Function<Backup, Instant> clock) {
        return backups.stream().map(backup -> day(backup, clock)).collect(Collectors.toCollection(HashSet::new));
    }

    private static Instant day(Backup backup, Function<Backup, Instant> clock) {
        return clock.apply(backup).truncatedTo(ChronoUnit.DAYS);
    }

    @Override
    public String toString() {
        return settingsOver(new Keep(0, 0, 0)).toString();
    }
}
