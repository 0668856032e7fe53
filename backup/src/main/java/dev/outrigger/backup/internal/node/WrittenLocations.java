package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.task.TaskId;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells from the records of jobs where this node has written backups, or its part of them. So a restart changes nothing. Safe for use by many
 * threads.
 *
 * @param jobs returns all jobs, the newest first
 * @param locationOf returns the location of a job that writes a backup; empty for other jobs
 */
public record WrittenLocations(Supplier<Collection<Job>> jobs, Function<Job, Optional<Location>> locationOf) {

    /** How a job has fared so far. */
    record Write(TaskId job, boolean succeeded, int waits) {}

    /** Returns the latest job at or below a location that has succeeded, failed or had to wait. */
    Optional<Write> latestWrite(Location root, Predicate<Job> isStalled) {
        return jobs.get().stream()
                .filter(job -> job.state() == TaskState.COMPLETED
                        || job.state() == TaskState.FAILED
                        || (job.state() == TaskState.PENDING && job.waits() > 0)
                        || isStalled.test(job))
                .filter(job -> locationOf.apply(job).filter(root::contains).isPresent())
                .findFirst()
                .map(job -> new Write(job.id(), job.state() == TaskState.COMPLETED, job.waits()));
    }

    /** Returns where the latest job at or below a location has succeeded. */
    Optional<Location> latestSuccess(Location root) {
        return jobs.get().stream()
                .filter(job -> job.state() == TaskState.COMPLETED)
                .flatMap(job -> locationOf.apply(job).stream())
                .filter(root::contains)
                .findFirst();
    }
}
