package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What last happened to a recurring job on this node, and what is due.
 *
 * @param runs the last success, if there was one, and the runs that have ended since, in the order of their ends
 * @param deadline empty if the job has no planned times, or none has been planned yet
 */
public record ScheduleRow(List<EndedRun> runs, Optional<Deadline> deadline) {

    public static final ScheduleRow EMPTY = new ScheduleRow(List.of(), Optional.empty());

    private static final int MAX_RUNS = 10;

    public ScheduleRow {
        runs = List.copyOf(runs);
    }

    /** Adds a run. If its job has ended before, and was then retried, only the new end counts. */
    public ScheduleRow with(EndedRun run) {
        List<EndedRun> next = new ArrayList<>(run.isFailure() ? runs : List.of());
        next.removeIf(earlier -> earlier.job().equals(run.job()));
        next.add(run);
        if (next.size() > MAX_RUNS) {
            next.remove(2); // The success and the first failure tell since when the job fails.
        }
        return new ScheduleRow(next, deadline);
    }

    ScheduleRow with(Deadline next) {
        return new ScheduleRow(runs, Optional.of(next));
    }

    public Optional<EndedRun> last() {
        return runs.reversed().stream().findFirst();
    }

    /**
     * Tells whether a run is surely later than all of this row. Its time alone does not show that, since the clock may have been set back.
     *
     * @param endedBefore the jobs that have ended before the run. If its job was retried, they include newer ones
     */
    boolean precedes(EndedRun run, Set<TaskId> endedBefore) {
        return last().map(last -> run.at().isAfter(last.at())
                        && (run.job().compareTo(last.job()) >= 0 || endedBefore.contains(last.job())))
                .orElse(true);
    }

    /** Returns the runs that have failed since the last success, the oldest first. A run that was canceled is not among them. */
    public List<EndedRun> failures() {
        return runs.stream()
                .filter(run -> run.isFailure() && run.kind() != EndedRun.Kind.CANCELED)
                .toList();
    }

    /** Returns the end of the last success; {@link Instant#EPOCH} if there is none, or a wrong clock has dated it in the future. */
    Instant succeeded(Instant now) {
        return runs.stream()
                .filter(run -> !run.isFailure() && !run.isInFuture(now))
                .map(EndedRun::at)
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    void write(JsonWriter json) {
        json.objects("runs", runs, (fields, run) -> run.write(fields))
                .optionalObject("deadline", deadline, (fields, due) -> due.write(fields));
    }

    static ScheduleRow read(JsonObject json) {
        return new ScheduleRow(
                json.objects("runs").stream().map(EndedRun::read).toList(),
                json.optionalObject("deadline").map(Deadline::read));
    }
}
