package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.TaskQuery;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.task.TaskProgress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says for {@code GET /?verbose} which jobs run, and what the others wait for. */
public final class UnfinishedJobsText {

    private static final int SHOWN = 3;

    private UnfinishedJobsText() {}

    /** Returns a line such as {@code restore is running: table orders, 13 of 16 shards, 40 s left}. Reads no file. */
    public static String describe(TaskQueue queue) {
        List<Job> jobs = Stream.of(TaskState.RUNNING, TaskState.PENDING)
                .flatMap(state ->
                        queue.list(new TaskQuery(Optional.of(state), Optional.empty(), Integer.MAX_VALUE)).stream())
                .sorted(Comparator.comparingInt(UnfinishedJobsText::rank).thenComparing(Job::due))
                .toList();
        if (jobs.isEmpty()) {
            return "none running";
        }
        return jobs.stream()
                        .limit(SHOWN)
                        .map(job -> describe(job, name(job, queue), queue.now()))
                        .collect(Collectors.joining("; "))
                + (jobs.size() > SHOWN ? "; and more" : "");
    }

    /** Jobs that run come first, then those that wait for a store, and last those that wait for their turn or their time. */
    private static int rank(Job job) {
        if (job.state() == TaskState.RUNNING) {
            return 0;
        }
        return job.lastError().isPresent() ? 1 : 2;
    }

    private static String describe(Job job, String name, Instant now) {
        if (job.state() == TaskState.RUNNING) {
            return name + " is running" + describe(job.progress());
        }
        String time = job.due().isAfter(now) ? " until " + ReadableUnits.time(job.due()) : "";
        return name + " waits" + time
                + job.lastError().map(error -> " (" + error + ")").orElse("");
    }

    private static String name(Job job, TaskQueue queue) {
        if (job.type().equals(BackupScheduler.JOB.name())) {
            return "next "
                    + ScheduledJob.of(job).map(next -> next.kind().noun()).orElse("scheduled job");
        }
        // A part has the noun of its whole job, which may be in the same line.
        return queue.subjectOf(job).role() == JobSubject.Role.PART ? job.type() : queue.nounOf(job);
    }

    private static String describe(TaskProgress progress) {
        StringBuilder line = new StringBuilder(progress.phase().isEmpty() ? "" : ": " + progress.phase());
        progress.totalShards()
                .ifPresent(total -> line.append(", ")
                        .append(progress.doneShards())
                        .append(" of ")
                        .append(total)
                        .append(" shards"));
        progress.remainingSeconds()
                .ifPresent(seconds -> line.append(", ").append(seconds).append(" s left"));
        return line.toString();
    }
}
