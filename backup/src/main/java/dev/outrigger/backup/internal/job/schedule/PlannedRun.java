package dev.outrigger.backup.internal.job.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Optional;

/**
 * The payload of a task of the schedule. It is stored as:
 *
 * <pre>
 *   {"version":2,"job":"backup s3://bucket/kv","schedule":"at 02:00 (UTC) + 10m","after":"…","planned_at":"…"}
 * </pre>
 *
 * @param schedule the {@linkplain JobTimetable#signature signature} of the schedule that has planned the run; empty if none has
 * @param after the planned time of the run before, or the time at which the schedule has begun
 * @param planned the time of this run, without its random delay
 */
public record PlannedRun(ScheduledJob job, String schedule, Instant after, Instant planned) {

    private static final int VERSION = 2;

    /** Returns the run of a task; empty if it has another type, or an unreadable payload. */
    static Optional<PlannedRun> of(Job task) {
        return task.input(PlannedRun.class);
    }

    /** @throws RuntimeException if the payload is malformed, or of a later version */
    static PlannedRun decode(String payload) {
        JsonObject json = JsonReader.object(payload.getBytes(UTF_8));
        return new PlannedRun(
                ScheduledJob.decode(json.string("job"))
                        .filter(any -> json.longValue("version") == VERSION)
                        .orElseThrow(() -> new IllegalArgumentException("another version has planned this job")),
                json.string("schedule"),
                Instant.parse(json.string("after")),
                Instant.parse(json.string("planned_at")));
    }

    String encode() {
        return new String(
                JsonWriter.object(json -> json.field("version", VERSION)
                        .field("job", job.encode())
                        .field("schedule", schedule)
                        .field("after", after)
                        .field("planned_at", planned)),
                UTF_8);
    }
}
