package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.task.TaskProgress;
import java.util.OptionalLong;

/** What a running task waits for. People see it at the beginning of the phase. The record of the task does not store it. */
public enum WaitPhase {
    NONE(""),
    STORE("waits for the store"),
    JOB("waits for another job");

    private static final int MAX_PHASE = 100;

    private final String words;

    WaitPhase(String words) {
        this.words = words;
    }

    static WaitPhase of(StoreWaitTracker storeWaits) {
        if (storeWaits.isStalled()) {
            return STORE;
        }
        return storeWaits.isQueued() ? JOB : NONE;
    }

    /** Returns as much of a phase's name as fits into the progress of a task. */
    public static String shorten(String name) {
        return Excerpt.of(name, MAX_PHASE);
    }

    TaskProgress addTo(TaskProgress now) {
        if (this == NONE) {
            return now;
        }
        return new TaskProgress(
                shorten(now.phase().isEmpty() ? words : words + "; " + now.phase()),
                now.doneBytes(),
                now.totalBytes(),
                now.doneShards(),
                now.totalShards(),
                OptionalLong.empty());
    }
}
