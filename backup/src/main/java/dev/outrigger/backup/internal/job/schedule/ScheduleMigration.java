package dev.outrigger.backup.internal.job.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.json.JsonReader;
import dev.outrigger.task.TaskContext;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of the migration of a state directory that reads the schedules of earlier releases. Immutable. */
public final class ScheduleMigration {

    private static final String BEFORE_RETRY = "before_retry";

    private final Path deadlines;
    private final Map<ScheduledJob, JobTimetable> timings;

    public ScheduleMigration(Path state, ConfiguredPolicies policies) {
        this.deadlines = state.resolve(".deadlines.json");
        this.timings = JobTimetable.of(policies);
    }

    /** Returns the files that mean nothing beside a stored {@link ScheduleTable}. */
    public List<Path> oldFiles() {
        return List.of(deadlines);
    }

    /** Returns the rows that 0.6.0 and 0.7.0 have stored, which have only a deadline. */
    Map<String, ScheduleRow> rows() {
        return RowDocument.DEADLINES.read(deadlines).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, row -> ScheduleRow.EMPTY.with(row.getValue())));
    }

    /** Returns how a stored job has last ended. Up to 0.7.0, a job that was retried has saved its failure until it completed or failed again. */
    Optional<EndedRun> lastEnd(Job job) {
        Optional<EndedRun> own = job.state().isFinal() ? EndedRun.of(job) : Optional.empty();
        return own.or(() -> job.saved()
                .filter(saved -> job.input().isPresent() && saved.startsWith("{\"" + BEFORE_RETRY + "\":"))
                .map(saved -> JsonReader.object(saved.getBytes(UTF_8), TaskContext.MAX_SAVED_BYTES))
                .map(saved -> EndedRun.read(saved.object(BEFORE_RETRY))));
    }

    /** Returns the payload of any job in today's layout. Up to 0.3.0, that of a {@link PlannedRun} was only the text of its job. */
    public String payload(Job stored) {
        return Optional.of(stored.payload())
                .filter(_ -> stored.type().equals(BackupScheduler.JOB.name()))
                .flatMap(ScheduledJob::decode)
                .map(job -> run(job, stored.createdAt(), stored.request().due().orElse(stored.createdAt())))
                .map(PlannedRun::encode)
                .orElse(stored.payload());
    }

    /** The record does not name its schedule, which was an interval. Today's schedule fits if the run is due one interval after it was recorded. */
    private PlannedRun run(ScheduledJob job, Instant recorded, Instant due) {
        String schedule = Optional.ofNullable(timings.get(job))
                .filter(timing -> {
                    Duration delay = Duration.between(timing.schedule().next(recorded), due);
                    return !timing.schedule().followsWallClock()
                            && delay.compareTo(timing.jitter()) <= 0
                            && delay.compareTo(BackupScheduler.MAX_CLOCK_DIFFERENCE.negated()) >= 0;
                })
                .map(JobTimetable::signature)
                .orElse("");
        return new PlannedRun(job, schedule, recorded, due);
    }
}
