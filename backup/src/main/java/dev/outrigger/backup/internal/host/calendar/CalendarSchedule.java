package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The times of a cron expression in a time zone. Each local time is one instant: a time that daylight saving skips is the moment of the
 * change, and a time that it repeats is its first occurrence. Immutable.
 */
final class CalendarSchedule implements Schedule {

    private final String text;
    private final CronExpression cron;
    private final ZoneId zone;

    CalendarSchedule(String text, ZoneId zone) {
        this.text = text.strip();
        this.cron = CronExpression.parse(text);
        this.zone = zone;
    }

    @Override
    public Instant next(Instant after) {
        return Stream.iterate(dayOf(after), day -> day.plusDays(1))
                .flatMap(this::timesOf)
                .filter(after::isBefore)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Instant latest(Instant planned, Instant now) {
        Instant last = earliestLastRun(now);
        return last.isAfter(planned) ? last : planned;
    }

    @Override
    public Instant earliestLastRun(Instant now) {
        // Begins a day later, since a clock that goes back at midnight returns to the day before.
        return Stream.iterate(dayOf(now).plusDays(1), day -> day.minusDays(1))
                .flatMap(day -> timesOf(day).filter(time -> !time.isAfter(now)).max(Comparator.naturalOrder()).stream())
                .findFirst()
                .orElseThrow();
    }

    @Override
    public long runsIn(Duration duration) {
        return PeakRunCounter.maxIn(duration, cron);
    }

    @Override
    public DurationRange ageOfLast(long runs) {
        return new CronCycle(cron).ageOfLast(runs);
    }

    @Override
    public DurationRange ageOfLast(int periods, ChronoUnit unit) {
        return new CronCycle(cron).ageOfLast(periods, unit);
    }

    @Override
    public String frequency(String noun) {
        return new CronCycle(cron).frequency(noun);
    }

    @Override
    public boolean followsWallClock() {
        return true;
    }

    @Override
    public String describe() {
        return "at " + (text.contains(" ") ? "'" + text + "'" : text) + " (" + zone + ")";
    }

    private LocalDate dayOf(Instant time) {
        return LocalDate.ofInstant(time, zone);
    }

    private Stream<Instant> timesOf(LocalDate day) {
        return cron.includes(day) ? cron.times().stream().map(time -> instantOf(day.atTime(time))) : Stream.empty();
    }

    private Instant instantOf(LocalDateTime time) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return change != null && change.isGap()
                ? change.getInstant()
                : time.atZone(zone).toInstant();
    }
}
