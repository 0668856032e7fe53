package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskId;
import java.util.Collection;

/** Remembers how tasks have ended, for longer than the bounded history of a queue does. Called under the queue's lock, so it must change no task. */
public interface TaskDigest {

    /** Remembers nothing. */
    TaskDigest NONE = new TaskDigest() {};

    /** Receives the tasks of earlier processes, the newest first, before the queue removes any of them. */
    default void loaded(Collection<Job> newestFirst) {}

    /** Receives a task that ends, before that is stored. So a crash hides no end, but the same task may end again. */
    default void ending(Job task) {}

    /** Tells whether the record of an ended task must stay beyond the history. */
    default boolean needs(TaskId task) {
        return false;
    }
}
