package dev.outrigger.backup.internal.job.queue;

import java.time.Instant;
import java.util.Locale;

/**
 * An event of a task. Immutable.
 *
 * @param id increases with each event of a task, also over restarts
 * @param task the task after the event
 * @param isStalled whether the task was running, and only waited for its store
 * @param line the text that the handler logged; empty for other kinds
 */
public record TaskEvent(long id, Kind kind, Instant time, Job task, boolean isStalled, String line) {

    /** What the event reports. */
    public enum Kind {

        /** The state has changed, or a new watcher gets the current one. */
        STATE,

        /** There is new progress. */
        PROGRESS,

        /** The handler has logged a line. */
        LOG,

        /** The task has ended. */
        END;

        private final String label = name().toLowerCase(Locale.ROOT);

        /** Returns the name of this kind in event streams. */
        public String label() {
            return label;
        }
    }
}
