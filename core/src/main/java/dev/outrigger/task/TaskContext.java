package dev.outrigger.task;

import java.util.Optional;

/**
 * Gives a handler access to its task, for one attempt.
 *
 * <p>Safe for use by all threads of the handler. Once the queue has closed and has stopped waiting for this attempt,
 * every method except {@link #task()} and {@link #isStopping()} throws {@link TaskStopException}, and the result
 * of the handler is ignored.
 */
public interface TaskContext {

    /** The maximum size of a saved text. */
    int MAX_SAVED_BYTES = 1024 * 1024;

    /** Returns the task as it was at the start of this attempt. {@link Task#attempts()} includes this attempt. */
    Task task();

    /** Returns the text that was {@linkplain #save(String) saved} last, by this attempt or an earlier one. */
    Optional<String> saved();

    /**
     * Saves a text for a later attempt, such as the list of finished shards, and replaces the previous one. The text is on disk when this
     * returns, which takes as long as a forced write.
     *
     * @param text at most 1 MiB in UTF-8, in any format; must not contain secrets
     * @throws IllegalStateException if the text could not be stored
     */
    void save(String text);

    /** Reports progress. Cheap enough for a tight loop: the queue publishes it twice a second and stores it every few seconds. */
    void progress(TaskProgress progress);

    /**
     * Sends a line of text to the clients that watch the task, at once.
     *
     * @param line truncated to 500 characters; must not contain secrets or paths of the machine
     */
    void log(String line);

    /**
     * Throws if the attempt must stop. Call this at least once a second; it costs one volatile read.
     *
     * @throws TaskStopException if the task was canceled, or the queue is closing
     */
    void throwIfStopping();

    /** Returns whether another attempt will follow if this one ends with {@link TaskFailure#waiting}. */
    boolean mayWait();

    /** Returns whether {@link #throwIfStopping()} would throw, for loops that an exception cannot leave. */
    boolean isStopping();
}
