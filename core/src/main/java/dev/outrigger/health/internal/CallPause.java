package dev.outrigger.health.internal;

import java.util.Optional;

/**
 * Why the {@linkplain HostCalls host is not called} at the moment of a report. Anybody who may call a probe can read it. Immutable.
 *
 * @param job the job that closes a table; empty if the node stops
 * @param isOutage whether that job has kept the whole engine closed for so long that the node is not ready
 */
public record CallPause(Optional<JobPauses.Job> job, boolean isOutage) {

    /** Returns the job for whose sake the node is not ready. */
    public Optional<JobPauses.Job> outageBy() {
        return isOutage ? job : Optional.empty();
    }

    /** Returns the cause as a clause, such as {@code backup job 7 has closed the engine}. */
    public String cause() {
        return job.map(found -> found.label() + (isOutage ? " has closed the engine" : " has closed a table"))
                .orElse("the node stops");
    }

    /** Tells operators that what they read is not current. */
    public String describe() {
        return "the host's checks, shards and metrics show their last values, since " + cause();
    }
}
