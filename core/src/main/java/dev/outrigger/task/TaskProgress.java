package dev.outrigger.task;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.text.Bounds;
import java.util.OptionalLong;

/**
 * The progress of a task. Immutable.
 *
 * @param phase the current step in a few words, at most 100 characters; empty if it is not reported
 * @param doneBytes the processed bytes, at least 0
 * @param totalBytes the expected bytes; empty if unknown
 * @param doneShards the processed shards, at least 0
 * @param totalShards the expected shards; empty if unknown
 * @param remainingSeconds how much longer the task will probably run; empty if unknown, and while it does not run
 */
public record TaskProgress(
        String phase,
        long doneBytes,
        OptionalLong totalBytes,
        long doneShards,
        OptionalLong totalShards,
        OptionalLong remainingSeconds) {

    /** The progress of a task that has not reported any yet. */
    public static final TaskProgress NONE = ofPhase("");

    private static final int MAX_PHASE = 100;

    public TaskProgress {
        if (phase.length() > MAX_PHASE) {
            throw new IllegalArgumentException(
                    "phase: " + phase.length() + " characters (expected: at most " + MAX_PHASE + ")");
        }
        Bounds.requireAtLeast(0, "done bytes", doneBytes);
        Bounds.requireAtLeast(
                0, "total bytes", requireNonNull(totalBytes, "totalBytes").orElse(0));
        Bounds.requireAtLeast(0, "done shards", doneShards);
        Bounds.requireAtLeast(
                0, "total shards", requireNonNull(totalShards, "totalShards").orElse(0));
        Bounds.requireAtLeast(
                0,
                "remaining seconds",
                requireNonNull(remainingSeconds, "remainingSeconds").orElse(0));
    }

    /** Returns the start of a phase, with unknown totals. */
    public static TaskProgress ofPhase(String phase) {
        return new TaskProgress(phase, 0, OptionalLong.empty(), 0, OptionalLong.empty(), OptionalLong.empty());
    }

    /** Returns a copy with the number of bytes and their total. */
    public TaskProgress bytes(long done, long total) {
        return new TaskProgress(phase, done, OptionalLong.of(total), doneShards, totalShards, remainingSeconds);
    }

    /** Returns a copy with the number of bytes and an unknown total. */
    public TaskProgress bytes(long done) {
        return new TaskProgress(phase, done, OptionalLong.empty(), doneShards, totalShards, remainingSeconds);
    }

    /** Returns a copy with the number of shards and their total. */
    public TaskProgress shards(long done, long total) {
        return new TaskProgress(phase, doneBytes, totalBytes, done, OptionalLong.of(total), remainingSeconds);
    }

    /** Returns a copy with the time that the rest will probably take; empty if unknown. */
    public TaskProgress remainingSeconds(OptionalLong seconds) {
        return new TaskProgress(phase, doneBytes, totalBytes, doneShards, totalShards, seconds);
    }
}
