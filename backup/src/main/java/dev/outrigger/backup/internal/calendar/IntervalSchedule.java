package dev.outrigger.backup.internal.calendar;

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
    public boolean followsWallClock() {
        return false;
    }

    @Override
    public String describe() {
        return "every " + DurationText.of(interval);
    }
}
