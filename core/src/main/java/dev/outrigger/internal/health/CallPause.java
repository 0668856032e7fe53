package dev.outrigger.internal.health;

import java.util.Optional;

/**
 * Why the {@linkplain HostCalls host is not called} at the moment of a report. Anybody who may call a probe can read it. Immutable.
 *
 * @param job the job that closes a table; empty if the node stops
 */
public record CallPause(Optional<JobPauses.Job> job, Stage stage) {

    /** What a pause means for the verdicts, from the mildest to the worst. */
    public enum Stage {
        /** One of several tables is being closed, or the node stops. */
        PAUSED,
        /** A job has just closed the whole engine. */
        CLOSED,
        /** The engine has been closed for so long that the node is not ready. */
        OUTAGE,
        /** A close or open action has also run for so long that the liveness checks of the host fail. */
        HUNG
    }

    /** Tells whether a job has closed the whole engine. */
    public boolean isEngineClosed() {
        return stage != Stage.PAUSED;
    }

    /** Tells whether the engine has been closed for so long that the node is not ready. */
    public boolean isOutage() {
        return stage == Stage.OUTAGE || stage == Stage.HUNG;
    }

    /** Tells whether a close or open action has run for too long. */
    public boolean hangs() {
        return stage == Stage.HUNG;
    }

    /** Returns the job for whose sake the node is not ready. */
    public Optional<JobPauses.Job> outageBy() {
        return isOutage() ? job : Optional.empty();
    }

    /** Returns the cause as a clause, such as {@code backup job 7 has closed the engine}. */
    public String cause() {
        return job.map(found -> found.label() + (isEngineClosed() ? " has closed the engine" : " has closed a table"))
                .orElse("the node stops");
    }

    /** Tells operators that what they read is not current. */
    public String describe() {
        return "the host's checks, shards and metrics show their last values, since " + cause();
    }
}
