package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import dev.outrigger.internal.text.Bounds;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a rule that keeps a backup of each of the last days, weeks, months and years that have one. It keeps what either of the
 * {@linkplain BackupTimes two clocks} demands, so nothing is lost while one of them is right. It never asks what time it is now. Immutable.
 *
 * @param periods how many of each kind
 * @param zones in which periods begin and end. The first is that of the policy; any others are from the {@link KeepRecord}
 */
public record CalendarRule(KeptPeriods periods, List<ZoneId> zones) {

    /** Limits the estimate of {@link #reach}. Periods beyond the length of the longest series make no difference to it. */
    private static final int MAX_ESTIMATED_PERIODS = 100;

    /** @throws IllegalArgumentException if there is no zone */
    public CalendarRule {
        zones = zones.stream().map(CalendarRule::normalized).distinct().toList();
        Bounds.requireAtLeast(1, "time zones", zones.size());
    }

    /** Creates a rule with one zone. */
    public CalendarRule(KeptPeriods periods, ZoneId zone) {
        this(periods, List.of(zone));
    }

    /** Gives {@code Etc/UTC} and {@code Z} one name, so that another spelling is no other rule. */
    private static ZoneId normalized(ZoneId zone) {
        return isUtc(zone) ? ZoneId.of("UTC") : zone;
    }

    static boolean isUtc(ZoneId zone) {
        return zone.normalized().equals(ZoneOffset.UTC);
    }

    CalendarRule withZones(List<ZoneId> further) {
        return new CalendarRule(
                periods, Stream.concat(zones.stream(), further.stream()).toList());
    }

    /** Returns the zone of the policy. */
    public ZoneId zone() {
        return zones.get(0);
    }

    /** Returns empty if the policy keeps no period. */
    static Optional<CalendarRule> of(BackupPolicy policy) {
        return Optional.of(new CalendarRule(policy.keepPeriods(), policy.times().zone()))
                .filter(rule -> !rule.units().isEmpty());
    }

    /** Returns a calendar that keeps every backup that this one or that of the recorded settings keeps. */
    CalendarRule union(CalendarRule recorded) {
        return new CalendarRule(
                new KeptPeriods(
                        Math.max(periods.daily(), recorded.periods.daily()),
                        Math.max(periods.weekly(), recorded.periods.weekly()),
                        Math.max(periods.monthly(), recorded.periods.monthly()),
                        Math.max(periods.yearly(), recorded.periods.yearly())),
                Stream.concat(zones.stream(), recorded.zones.stream()).toList());
    }

    /**
     * Returns the backups that stay, with reasons such as {@code backup-keep-daily=7 (2026-11-30)}.
     *
     * @param newestFirst all backups that one writer has made for the rule
     */
    Map<BackupId, String> kept(List<WriterBackup> newestFirst) {
        Map<BackupId, String> reasons = keptInZone(newestFirst);
        zones.stream()
                .skip(1)
                .forEach(other -> new CalendarRule(periods, other)
                        .keptInZone(newestFirst)
                        .forEach((id, reason) -> reasons.putIfAbsent(id, reason + " in the time zone " + other)));
        return reasons;
    }

    private Map<BackupId, String> keptInZone(List<WriterBackup> newestFirst) {
        Map<BackupId, LocalDate> requested = days(newestFirst, times -> Optional.of(times.requested()));
        Map<BackupId, LocalDate> stored = days(newestFirst, BackupTimes::stored);
        Map<BackupId, String> reasons = new HashMap<>();
        for (PeriodUnit unit : units()) {
            PeriodBackupSelector walk = new PeriodBackupSelector(unit, unit.countIn(periods));
            Map<BackupId, String> kept = new HashMap<>(walk.kept(newestFirst, requested));
            walk.kept(newestFirst, stored)
                    .forEach((id, reason) -> kept.putIfAbsent(id, reason + " by the clock of the store"));
            kept.forEach((id, reason) -> reasons.merge(
                    id, unit.settingIn(periods) + " (" + reason + ")", (first, next) -> first + ", " + next));
        }
        newestFirst.stream()
                .map(WriterBackup::id)
                .filter(id -> !requested.containsKey(id) || !stored.containsKey(id))
                .forEach(id -> reasons.putIfAbsent(id, "its date is unknown"));
        return reasons;
    }

    /** Estimates the lowest number of backups that are made between the oldest kept backup and the newest one. */
    long reach(Optional<Schedule> schedule) {
        long reach = 0;
        for (PeriodUnit unit : units()) {
            int count = unit.countIn(periods);
            reach = Math.max(reach, count);
            if (count > 2 && schedule.isPresent()) {
                // The newest period may have just begun, and the oldest keeps its last backup.
                int between = Math.min(count - 2, MAX_ESTIMATED_PERIODS);
                reach = Math.max(
                        reach, 2 + schedule.get().runsIn(unit.shortest().multipliedBy(between)));
            }
        }
        return reach;
    }

    /** Returns the settings of the periods, as an operator types them. */
    Map<KeepSetting, String> settings() {
        return units().stream().collect(Collectors.toMap(PeriodUnit::setting, unit -> unit.settingIn(periods)));
    }

    private List<PeriodUnit> units() {
        return Stream.of(PeriodUnit.values())
                .filter(unit -> unit.countIn(periods) > 0)
                .toList();
    }

    private Map<BackupId, LocalDate> days(List<WriterBackup> backups, Function<BackupTimes, Optional<Instant>> clock) {
        Map<BackupId, LocalDate> days = new HashMap<>();
        for (WriterBackup backup : backups) {
            clock.apply(backup.times()).flatMap(this::dayOf).ifPresent(day -> days.put(backup.id(), day));
        }
        return days;
    }

    private Optional<LocalDate> dayOf(Instant time) {
        try {
            return Optional.of(LocalDate.ofInstant(time, zone()));
        } catch (DateTimeException e) {
            return Optional.empty(); // A manifest can name a time beyond the last year of the calendar.
        }
    }
}
