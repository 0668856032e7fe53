package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Planned times that follow each other at a fixed interval.
 *
 * @param interval a second or more
 */
public record IntervalSchedule(Duration interval) implements Schedule {

    @Override
    public Instant next(Instant after) {
        return after.plus(interval).truncatedTo(ChronoUnit.MILLIS); // As it is stored.
    }

    @Override
    public Instant latest(Instant planned, Instant now) {
        return planned.plus(
                interval.multipliedBy(Math.max(0, Duration.between(planned, now).dividedBy(interval))));
    }

    @Override
    public long runsIn(Duration duration) {
        long whole = duration.dividedBy(interval);
        return interval.multipliedBy(whole).equals(duration) ? whole : whole + 1;
    }

    @Override
    public Instant earliestLastRun(Instant now) {
        return now.minus(interval);
    }

    @Override
    public DurationRange ageOfLast(long runs) {
        return new DurationRange(interval.multipliedBy(runs - 1), interval.multipliedBy(runs));
    }

    /** Months and years have their average length here. */
    @Override
    public DurationRange ageOfLast(int periods, ChronoUnit unit) {
        double runsInPeriod = (double) unit.getDuration().toMillis() / interval.toMillis();
        // The newest period may have just begun, and the oldest keeps its last run.
        DurationRange ofPeriods = new DurationRange(
                interval.multipliedBy((long) Math.floor((periods - 2) * runsInPeriod) + 1),
                interval.multipliedBy((long) Math.ceil((periods - 1) * runsInPeriod) + 1));
        return ofPeriods.orLonger(ageOfLast(periods));
    }

    @Override
    public String frequency(String noun) {
        Duration day = Duration.ofDays(1);
        if (interval.compareTo(day) > 0) {
            return "1 " + noun + " every " + DurationText.of(interval);
        }
        long whole = day.dividedBy(interval);
        long most = runsIn(day);
        return (whole == most ? "" : whole + " or ") + DurationText.count(most, noun) + " a day";
    }

    @Override
    public boolean followsWallClock() {
        return false;
    }

    @Override
    public String describe() {
        return "every " + DurationText.of(interval);
    }
}
