package dev.outrigger.backup.internal.job.queue;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a task.
 *
 * <pre>
 *   enqueue ──▶ pending ──────▶ running ──▶ completed
 *                │  ▲  ▲           │
 *                │  │  └─ failed, ─┤ with attempts left; or the queue closes
 *                │  │              │
 *         cancel ▼  └── retry ──┐  ├──▶ failed ────┐
 *             canceled ─────────┤  └──▶ canceled ──┤
 *                               └──────────────────┘
 * </pre>
 */
public enum TaskState {

    /** Waits until it is due, or for a free worker. */
    PENDING,

    /** A worker runs it, or did when the process ended. */
    RUNNING,

    /** Succeeded. */
    COMPLETED,

    /** Failed permanently, or in its last attempt. */
    FAILED,

    /** Canceled by a caller. */
    CANCELED;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** Returns the state with a label. */
    public static Optional<TaskState> of(String label) {
        return Stream.of(values()).filter(state -> state.label.equals(label)).findFirst();
    }

    /** Returns the name of this state in HTTP responses and in stored tasks. */
    public String label() {
        return label;
    }

    /** Returns whether a task in this state only changes if a caller retries it. */
    public boolean isFinal() {
        return switch (this) {
            case PENDING, RUNNING -> false;
            case COMPLETED, FAILED, CANCELED -> true;
        };
    }
}
