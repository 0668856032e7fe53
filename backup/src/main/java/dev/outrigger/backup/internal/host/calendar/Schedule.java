package dev.outrigger.backup.internal.host.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The planned times of a job that recurs. Immutable. */
public sealed interface Schedule permits IntervalSchedule, CalendarSchedule {

    /** Returns the schedule that has the times or the interval; empty if there are neither. */
    static Optional<Schedule> of(Optional<Duration> interval, Optional<String> times, ZoneId zone) {
        return times.<Schedule>map(text -> new CalendarSchedule(text, zone))
                .or(() -> interval.map(IntervalSchedule::new));
    }

    /** Returns the first planned time after a time. An interval counts from there. */
    Instant next(Instant after);

    /** Returns the last planned time that is not after now, or the given planned time if no other has followed it yet. */
    Instant latest(Instant planned, Instant now);

    /** Returns a time since which at least one run was planned. For a calendar it is the last planned time. */
    Instant earliestLastRun(Instant now);

    /** Tells whether runs wait for a time of the wall clock. Otherwise they wait for time to pass, whatever that clock shows. */
    boolean followsWallClock();

    /** Returns the maximum number of runs in any window of this length. Ignores the clock, since a wrong one could point to a time without runs. */
    long runsIn(Duration duration);

    /** Returns the age of the oldest of the last {@code runs} runs. It is lowest just after a run, and highest just before the next. */
    DurationRange ageOfLast(long runs);

    /** Returns the age of the oldest kept run, if the last run is kept for each of the latest days, weeks, months or years that have one. */
    DurationRange ageOfLast(int periods, ChronoUnit unit);

    /** Returns words such as {@code 4 backups a day}, for the noun {@code backup}. */
    String frequency(String noun);

    /** Returns words such as {@code every 6h} or {@code at 02:00 (UTC)}. */
    String describe();
}
