package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.text.Excerpt;
import java.util.OptionalLong;

/**
 * What a running task waits for. Its words begin the phase of the task. They are a format and must not change: the records of jobs store
 * them, and coordinators of other releases read them.
 */
public enum WaitPhase {
    NONE(""),
    STORE("waits for the store"),
    JOB("waits for another job");

    private static final int MAX_PHASE = 100;

    private final String words;

    WaitPhase(String words) {
        this.words = words;
    }

    /** Decodes the phase of a task of another member or of an earlier process. For its own tasks, a node asks its queue. */
    public static WaitPhase of(String phase) {
        if (phase.startsWith(STORE.words)) {
            return STORE;
        }
        return phase.startsWith(JOB.words) ? JOB : NONE;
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
        return this == NONE ? now : withPhase(now, now.phase().isEmpty() ? words : words + "; " + now.phase());
    }

    /** Removes the wait prefix from a stored phase. The prefix remains if the previous process has ended during a wait. */
    static TaskProgress removeFrom(TaskProgress stored) {
        WaitPhase wait = of(stored.phase());
        return wait == NONE
                ? stored
                : withPhase(
                        stored, stored.phase().substring(wait.words.length()).replaceFirst("^; ", ""));
    }

    private static TaskProgress withPhase(TaskProgress now, String phase) {
        return new TaskProgress(
                shorten(phase),
                now.doneBytes(),
                now.totalBytes(),
                now.doneShards(),
                now.totalShards(),
                OptionalLong.empty());
    }
}
