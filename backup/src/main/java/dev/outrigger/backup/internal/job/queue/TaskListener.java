package dev.outrigger.backup.internal.job.queue;

/**
 * Receives the events of one task.
 *
 * <p>Called in the order of the events, and never by two threads at the same time: by threads {@code outrigger-task-…}, and by those that
 * watch, enqueue, cancel and retry. It must not block or call the queue, since this would delay the task and its other listeners.
 */
@FunctionalInterface
public interface TaskListener {

    /**
     * Receives one event.
     *
     * @return whether to continue; false ends the subscription
     */
    boolean onEvent(TaskEvent event);

    /**
     * Called at most once, after the last event: the task has ended or the queue closes. Not called if the listener ended the subscription.
     */
    default void onEnd() {}
}
