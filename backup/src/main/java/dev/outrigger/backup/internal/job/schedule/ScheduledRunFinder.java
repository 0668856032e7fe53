package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskState;
import dev.outrigger.text.Sentences;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Finds the runs of one scheduled job among the jobs of this node. A requested job counts too, if it does the same work. */
record ScheduledRunFinder(ScheduledJob job, JobTimetable timing, Collection<Task> newestFirst) {

    /** Returns the end of the last success; {@link Instant#EPOCH} if there is none. A time in the future comes from a wrong clock. */
    Instant lastSuccess(Instant now) {
        return newestFirst.stream()
                .filter(task -> task.state() == TaskState.COMPLETED && isRun(task))
                .filter(task -> endOf(task).isBefore(now.plus(BackupScheduler.MAX_CLOCK_DIFFERENCE)))
                .sorted(Comparator.comparing(ScheduledRunFinder::endOf).reversed())
                .filter(task -> failure(task).isEmpty())
                .findFirst()
                .map(ScheduledRunFinder::endOf)
                .orElse(Instant.EPOCH);
    }

    /** Returns the first planned time after a time. Only the tasks of the schedule know from where an interval counts. */
    Instant plannedAfter(Instant time) {
        Schedule schedule = timing.schedule();
        return newestFirst.stream()
                .filter(task ->
                        task.type().equals(BackupScheduler.TYPE) && endOf(task).isAfter(time))
                .flatMap(task -> PlannedRun.of(task).stream())
                .filter(run -> run.job().equals(job) && run.schedule().equals(timing.signature()))
                .map(run -> run.planned().isAfter(time)
                        ? run.planned()
                        : schedule.next(schedule.latest(run.planned(), time)))
                .reduce(schedule.next(time), BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** @param ofCluster a sentence about the other members, or an empty text */
    OverdueJob describe(OutstandingRun outstanding, String ofCluster) {
        Optional<Task> last = newestFirst.stream()
                .filter(task -> isRun(task)
                        || BackupScheduler.hasLeftOut(task, job.kind().label(), job.location()))
                .filter(task -> endOf(task).isAfter(outstanding.succeeded()))
                .max(Comparator.comparing(ScheduledRunFinder::endOf)
                        .thenComparing(task -> task.state() == TaskState.RUNNING));
        return new OverdueJob(
                Sentences.join(
                        "The scheduled " + job.kind().noun() + " at " + job.location()
                                + " is overdue: none has succeeded since it was due at "
                                + timing.local(outstanding.planned()),
                        last.map(ScheduledRunFinder::describe).orElse("This node has no record of a job for it"),
                        ofCluster),
                last.map(ScheduledRunFinder::remedy)
                        .orElse(
                                ofCluster.isEmpty()
                                        ? "Check that the host starts the jobs, and that nobody cancels those of the schedule."
                                        : "Look at the jobs of the other members, and check that they can reach each other."),
                last.filter(task -> !task.state().isFinal()).isPresent());
    }

    private static String describe(Task task) {
        String name = "Job " + task.id() + " ";
        if (task.state().isFinal()) {
            return name + failure(task).orElse("has ended in the future: a clock is or was wrong");
        }
        TaskProgress progress = task.progress();
        String phase = progress.phase().isEmpty() ? "" : progress.phase() + ", ";
        String total = progress.totalBytes().isPresent()
                ? " of " + ReadableUnits.size(progress.totalBytes().getAsLong())
                : "";
        return Sentences.join(
                name + (task.state() == TaskState.RUNNING ? "is running: " : "waits: ") + phase
                        + ReadableUnits.size(progress.doneBytes()) + total + " done",
                task.lastError().orElse(""));
    }

    private static String remedy(Task task) {
        return task.state().isFinal()
                ? "Once the cause is gone, run the job again, or wait for its next planned time."
                : "Find out what holds up job " + task.id()
                        + ": the host's throttle, backup-bytes-per-second, another job, the disk or the store.";
    }

    /** Returns what became of a job that has ended; empty if it has succeeded. */
    private static Optional<String> failure(Task task) {
        if (task.state() == TaskState.CANCELED) {
            return Optional.of("was canceled");
        }
        if (task.type().equals(BackupTask.TYPE)) {
            return EndedBackup.ofBackup(task).filter(EndedBackup::isFailure).map(EndedBackup::outcome);
        }
        return task.state() == TaskState.FAILED
                ? Optional.of(Sentences.join("failed", task.lastError().orElse("")))
                : Optional.empty();
    }

    private boolean isRun(Task task) {
        return task.type().equals(job.kind().label()) && BackupScheduler.doesScheduledWork(task, job.location());
    }

    private static Instant endOf(Task task) {
        return task.finishedAt().orElse(Instant.MAX).truncatedTo(ChronoUnit.MILLIS); // As it is stored.
    }
}
