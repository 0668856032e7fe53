package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds running upkeep jobs that make no progress. Such a job blocks all later runs. Safe for use by many threads. */
final class HangingJobs {

    /** This is long, since a host may pause jobs while it is busy, and a cleanup reports no progress while it reads manifests. */
    static final Duration MAX_STANDSTILL = Duration.ofDays(1);

    private Map<Position, Long> reachedAt = Map.of(); // guarded by this

    /** How far a job has got. This includes its estimate, because nothing else changes while it repeats the work of an earlier attempt. */
    private record Position(TaskId job, long attempt, TaskProgress progress) {

        static Position of(Job job) {
            return new Position(job.id(), job.fencingToken(), job.progress());
        }
    }

    /** Returns a problem for each running job whose position has not changed for {@link #MAX_STANDSTILL}. */
    synchronized List<UpkeepProblem> find(List<ScheduledJob> recurring, Collection<Job> jobs, long nanoTime) {
        Map<Position, Long> before = reachedAt;
        reachedAt = new HashMap<>();
        List<UpkeepProblem> found = new ArrayList<>();
        for (ScheduledJob kind : recurring) {
            for (Job job : kind.unfinished(jobs)
                    .filter(each -> each.state() == TaskState.RUNNING)
                    .toList()) {
                long since = before.getOrDefault(Position.of(job), nanoTime);
                reachedAt.put(Position.of(job), since);
                if (nanoTime - since >= MAX_STANDSTILL.toNanos()) {
                    found.add(new UpkeepProblem(
                            kind.describe() + " has made no progress for a day",
                            "Check whether the disk or store hangs, or the host's throttle holds up job " + job.id()
                                    + ". A restart of the node begins that job again"));
                }
            }
        }
        return found;
    }
}
