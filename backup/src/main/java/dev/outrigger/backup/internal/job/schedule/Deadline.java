package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;

/**
 * What is due of a scheduled job: the run whose success is still missing. {@link Instant#EPOCH} stands for an event that has not happened.
 *
 * @param schedule the {@linkplain JobTimetable#signature signature} of the schedule that has planned it
 * @param succeeded when the job last succeeded
 * @param planned the first planned time without a success
 * @param resumed the first end of a downtime or a pause after that time
 */
public record Deadline(String schedule, Instant succeeded, Instant planned, Instant resumed) {

    /** All members must choose the same of two records, or they would overwrite each other's forever. */
    private static final Comparator<Deadline> BEST_FIRST = Comparator.comparing(Deadline::succeeded)
            .reversed()
            .thenComparing(Deadline::planned)
            .thenComparing(run -> run.isResumed() ? run.resumed() : Instant.MAX);

    public Deadline {
        // Times are stored in milliseconds.
        succeeded = succeeded.truncatedTo(ChronoUnit.MILLIS);
        planned = planned.truncatedTo(ChronoUnit.MILLIS);
        resumed = resumed.truncatedTo(ChronoUnit.MILLIS);
    }

    boolean isOverdue(JobTimetable timing, Instant now) {
        return now.isAfter(timing.deadline(planned)) && (!isResumed() || now.isAfter(timing.deadline(resumed)));
    }

    /** Records the end of a downtime or pause, but only the first. Otherwise a node that restarts every few hours would never be overdue. */
    Deadline resumedAt(Instant time) {
        return !isResumed() && time.isAfter(planned) ? new Deadline(schedule, succeeded, planned, time) : this;
    }

    private boolean isResumed() {
        return !resumed.equals(Instant.EPOCH);
    }

    /** Tells whether a clock that was far ahead has written this. It would hide all failures until that time. */
    boolean isFarAhead(JobTimetable timing, Instant now) {
        Instant limit = now.plus(BackupScheduler.MAX_SETBACK);
        return succeeded.isAfter(limit)
                || resumed.isAfter(limit)
                || (schedule.equals(timing.signature())
                        && planned.isAfter(timing.schedule().next(limit)));
    }

    /** Returns the more informative of two records. A record of another schedule wins only if it has a later success. */
    Deadline merge(Deadline other) {
        boolean isComparable = schedule.equals(other.schedule) || !succeeded.equals(other.succeeded);
        return isComparable && BEST_FIRST.compare(other, this) < 0 ? other : this;
    }

    void write(JsonWriter json) {
        json.field("schedule", schedule)
                .field("succeeded_at", succeeded)
                .field("planned_at", planned)
                .field("resumed_at", resumed);
    }

    static Deadline read(JsonObject json) {
        return new Deadline(
                json.string("schedule"),
                Instant.parse(json.string("succeeded_at")),
                Instant.parse(json.string("planned_at")),
                Instant.parse(json.string("resumed_at")));
    }
}
