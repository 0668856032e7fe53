package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.spi.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The values of {@code keep-last}, {@code keep-for} in days and {@code keep-daily} with their time zone, and what {@code docs/reference/retention.md} says of
 * them for a nightly schedule. Zero stands for {@code none}.
 */
record Keep(int last, int days, int daily, ZoneOffset zone) {

    /** Its days begin between the nightly backup and the requests that follow it. */
    static final ZoneOffset OTHER_ZONE = ZoneOffset.of("-02:15");

    private static final List<Function<Backup, Instant>> CLOCKS =
            List.of(backup -> backup.time, backup -> backup.storedAt);

    Keep(int last, int days, int daily) {
        this(last, days, daily, ZoneOffset.UTC);
    }

    Keep in(ZoneOffset other) {
        return new Keep(last, days, daily, other);
    }

    /** Returns the local time of the nightly backup, which is the same moment in each zone. */
    String nightlyTime() {
        return LocalTime.of(2, 0).plusSeconds(zone.getTotalSeconds()).toString();
    }

    boolean keepsAll() {
        return last == 0 && days == 0 && daily == 0;
    }

    /** Tells whether no value is lower than the other's, and the days are the same. */
    boolean covers(Keep other) {
        return keepsAll()
                || (!other.keepsAll()
                        && last >= other.last
                        && days >= other.days
                        && daily >= other.daily
                        && zone.equals(other.zone));
    }

    BackupPolicy addTo(BackupPolicy policy) {
        BackupPolicy zoned = zone.equals(ZoneOffset.UTC) ? policy : policy.timeZone(zone);
        BackupPolicy withLast = last > 0 ? zoned.keepLast(last) : zoned;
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
                "backup-keep-daily", daily > 0 ? "" + daily : "none",
                "backup-time-zone", zone.getId(),
                "backup-at", nightlyTime());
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
                    Set<LocalDate> later = days(ofRule, clock);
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
                    Set<LocalDate> later = days(newer, clock);
                    boolean isReplaced = later.remove(day(backup, clock));
                    return isReplaced ? isOldest && later.size() + 1 < daily : later.size() < daily;
                });
    }

    private boolean isRecent(Backup backup, int counted, List<Backup> newer) {
        Instant expiry = backup.storedAt.plus(Duration.ofDays(days));
        return keepsAll()
                || counted < Math.max(1, Math.max(last, days))
                || (days > 0 && newer.stream().allMatch(other -> other.storedAt.isBefore(expiry)));
    }

    private Set<LocalDate> days(List<Backup> backups, Function<Backup, Instant> clock) {
        return backups.stream().map(backup -> day(backup, clock)).collect(Collectors.toCollection(HashSet::new));
    }

    private LocalDate day(Backup backup, Function<Backup, Instant> clock) {
        return LocalDate.ofInstant(clock.apply(backup), zone);
    }

    @Override
    public String toString() {
        return settingsOver(new Keep(0, 0, 0)).toString();
    }
}
