package dev.outrigger.task;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * Records which queue is running a task. Only one queue at a time uses a state directory, so a task is never taken over
 * because its lease has expired.
 *
 * @param owner identifies the queue
 * @param expiresAt the end of the lease, unless it is renewed
 */
public record TaskLease(String owner, Instant expiresAt) {

    public TaskLease {
        requireNonNull(owner, "owner");
        requireNonNull(expiresAt, "expiresAt");
    }
}
