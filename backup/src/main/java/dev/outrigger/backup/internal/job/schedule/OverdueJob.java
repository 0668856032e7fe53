package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.task.TaskProgress;
import java.util.Optional;

/**
 * A scheduled job whose success is overdue. Clients may read both texts.
 *
 * @param cause since when the job is overdue, and the job's progress or last error
 * @param remedy what an operator must do
 * @param isUnfinished whether its job on this node runs or waits. If not, this adds nothing to the report of the job's failure
 */
public record OverdueJob(String cause, String remedy, boolean isUnfinished) {

    /**
     * @param due the first planned time without a success
     * @param unfinished the job that does the work on this node, or waits to do it
     * @param last how the last job has ended since the last success
     * @param ofCluster a sentence about the other members, or an empty text
     */
    static OverdueJob of(
            ScheduledJob job, String due, Optional<Job> unfinished, Optional<EndedRun> last, String ofCluster) {
        String state = unfinished
                .map(OverdueJob::describe)
                .or(() -> last.map(run -> "Job " + run.job() + " "
                        + (run.isFailure() ? run.outcome() : "has ended in the future: a clock is or was wrong")))
                .orElse("This node has no record of a job for it");
        String remedy = unfinished
                .map(task -> "Find out what holds up job " + task.id()
                        + ": the host's throttle, backup-bytes-per-second, another job, the disk or the store.")
                .or(() -> last.map(
                        any -> "Once the cause is gone, run the job again, or wait for its next planned time."))
                .orElse(
                        ofCluster.isEmpty()
                                ? "Check that the host starts the jobs, and that nobody cancels those of the schedule."
                                : "Look at the jobs of the other members, and check that they can reach each other.");
        return new OverdueJob(
                Sentences.join(
                        job.describe() + " is overdue: none has succeeded since it was due at " + due,
                        state,
                        ofCluster),
                remedy,
                unfinished.isPresent());
    }

    private static String describe(Job task) {
        TaskProgress progress = task.progress();
        String phase = progress.phase().isEmpty() ? "" : progress.phase() + ", ";
        String total = progress.totalBytes().isPresent()
                ? " of " + ReadableUnits.size(progress.totalBytes().getAsLong())
                : "";
        return Sentences.join(
                "Job " + task.id() + (task.state() == TaskState.RUNNING ? " is running: " : " waits: ") + phase
                        + ReadableUnits.size(progress.doneBytes()) + total + " done",
                task.lastError().orElse(""));
    }
}
