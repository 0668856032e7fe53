package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.task.Task;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds jobs of the upkeep that run and make no progress. No later run begins beside such a job. Safe for use by many threads. */
final class HangingJobs {

    /** Long, since a host may pause jobs while it is busy, and a collection reports nothing while it reads manifests. */
    static final Duration MAX_STANDSTILL = Duration.ofDays(1);

    private Map<Position, Long> reachedAt = Map.of(); // guarded by this

    /** While a job repeats the work of an earlier attempt, only its estimate changes. */
    private record Position(TaskId job, long attempt, TaskProgress progress) {

        static Position of(Task job) {
            return new Position(job.id(), job.fencingToken(), job.progress());
        }
    }

    /** Compares the jobs with what earlier calls have seen. */
    synchronized List<UpkeepProblem> find(List<RecurringJob> recurring, Collection<Task> jobs, long nanoTime) {
        Map<Position, Long> before = reachedAt;
        reachedAt = new HashMap<>();
        List<UpkeepProblem> found = new ArrayList<>();
        for (RecurringJob kind : recurring) {
            for (Task job : kind.unfinished(jobs)
                    .filter(each -> each.state() == TaskState.RUNNING)
                    .toList()) {
                long since = before.getOrDefault(Position.of(job), nanoTime);
                reachedAt.put(Position.of(job), since);
                if (nanoTime - since >= MAX_STANDSTILL.toNanos()) {
                    found.add(new UpkeepProblem(
                            kind.name() + " at " + kind.location() + " has made no progress for a day",
                            "Check whether the disk or store hangs, or the host pauses job " + job.id()
                                    + ". A restart of the node begins that job again"));
                }
            }
        }
        return found;
    }
}
