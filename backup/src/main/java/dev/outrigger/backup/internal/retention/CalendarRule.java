package dev.outrigger.backup.internal.retention;

import dev.outrigger.backup.internal.calendar.Schedule;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of a rule that keeps a backup of each of the last days, weeks, months and years that have one. It keeps what either of the
 * {@linkplain BackupTimes two clocks} demands, so nothing is lost while one of them is right. It never asks what time it is now. Immutable.
 *
 * @param periods how many of each kind
 * @param zone in which periods begin and end
 */
public record CalendarRule(KeptPeriods periods, ZoneId zone) {

    /** More periods than the longest series has backups change no estimate that matters. */
    private static final int MAX_ESTIMATED_PERIODS = 100;

    /** Returns empty if the policy keeps no period. */
    static Optional<CalendarRule> of(BackupPolicy policy) {
        return Optional.of(new CalendarRule(policy.keepPeriods(), policy.times().zone()))
                .filter(rule -> !rule.units().isEmpty());
    }

    /**
     * Returns the backups that stay, with reasons such as {@code daily: 2026-11-30, monthly: 2026-11}.
     *
     * @param newestFirst all backups that one writer has made for the rule
     */
    Map<BackupId, String> kept(List<WriterBackup> newestFirst) {
        Map<BackupId, LocalDate> requested = days(newestFirst, times -> Optional.of(times.requested()));
        Map<BackupId, LocalDate> stored = days(newestFirst, BackupTimes::stored);
        Map<BackupId, String> reasons = new HashMap<>();
        for (PeriodUnit unit : units()) {
            PeriodWalk walk = new PeriodWalk(unit, unit.countIn(periods));
            Map<BackupId, String> kept = new HashMap<>(walk.kept(newestFirst, requested));
            walk.kept(newestFirst, stored)
                    .forEach((id, reason) -> kept.putIfAbsent(id, reason + " by the clock of the store"));
            kept.forEach((id, reason) ->
                    reasons.merge(id, unit.label() + ": " + reason, (first, next) -> first + ", " + next));
        }
        newestFirst.stream()
                .map(WriterBackup::id)
                .filter(id -> !requested.containsKey(id) || !stored.containsKey(id))
                .forEach(id -> reasons.putIfAbsent(id, "its date is unknown"));
        return reasons;
    }

    /** Estimates how many backups are made from the oldest that stays to the newest, at the moment when these are the fewest. */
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
            return Optional.of(LocalDate.ofInstant(time, zone));
        } catch (DateTimeException e) {
            return Optional.empty(); // A manifest can name a time beyond the last year of the calendar.
        }
    }
}
