package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The run of a scheduled job whose success is still missing. {@link Instant#EPOCH} stands for an event that has not happened.
 *
 * @param schedule the {@linkplain JobTimetable#signature signature} of the schedule that has planned it
 * @param succeeded when the job last succeeded
 * @param planned the first planned time without a success
 * @param resumed the first end of a downtime or a pause after that time
 */
record OutstandingRun(String schedule, Instant succeeded, Instant planned, Instant resumed) {

    private static final int VERSION = 1;

    /** All members must choose the same of two records, or they would overwrite each other's forever. */
    private static final Comparator<OutstandingRun> BEST_FIRST = Comparator.comparing(OutstandingRun::succeeded)
            .reversed()
            .thenComparing(OutstandingRun::planned)
            .thenComparing(run -> run.isResumed() ? run.resumed() : Instant.MAX);

    OutstandingRun {
        // Times are stored in milliseconds.
        succeeded = succeeded.truncatedTo(ChronoUnit.MILLIS);
        planned = planned.truncatedTo(ChronoUnit.MILLIS);
        resumed = resumed.truncatedTo(ChronoUnit.MILLIS);
    }

    boolean isOverdue(JobTimetable timing, Instant now) {
        return now.isAfter(timing.deadline(planned)) && (!isResumed() || now.isAfter(timing.deadline(resumed)));
    }

    /** Records the end of a downtime or pause, but only the first. Otherwise a node that restarts every few hours would never be overdue. */
    OutstandingRun resumedAt(Instant time) {
        return !isResumed() && time.isAfter(planned) ? new OutstandingRun(schedule, succeeded, planned, time) : this;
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
    OutstandingRun merge(OutstandingRun other) {
        boolean isComparable = schedule.equals(other.schedule) || !succeeded.equals(other.succeeded);
        return isComparable && BEST_FIRST.compare(other, this) < 0 ? other : this;
    }

    /** @param runs by the {@linkplain ScheduledJob#encode text} of their jobs */
    static byte[] encode(Map<String, OutstandingRun> runs) {
        return JsonWriter.object(json -> json.field("version", VERSION)
                .object("jobs", all -> new TreeMap<>(runs).forEach((job, run) -> all.object(job, run::write))));
    }

    private void write(JsonWriter json) {
        json.field("schedule", schedule)
                .field("succeeded_at", succeeded)
                .field("planned_at", planned)
                .field("resumed_at", resumed);
    }

    /** Returns empty for a later version. Malformed content has no runs, so that it is replaced. */
    static Optional<Map<String, OutstandingRun>> decode(byte[] content) {
        try {
            JsonObject json = JsonReader.object(content, RestorePlan.MAX_BYTES);
            if (json.longValue("version") > VERSION) {
                return Optional.empty();
            }
            JsonObject all = json.object("jobs");
            Map<String, OutstandingRun> runs = new TreeMap<>();
            all.names().forEach(job -> runs.put(job, read(all.object(job))));
            return Optional.of(runs);
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.of(Map.of());
        }
    }

    private static OutstandingRun read(JsonObject json) {
        return new OutstandingRun(
                json.string("schedule"),
                Instant.parse(json.string("succeeded_at")),
                Instant.parse(json.string("planned_at")),
                Instant.parse(json.string("resumed_at")));
    }
}
