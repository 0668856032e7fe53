package dev.outrigger.backup.internal.job.queue;

/** A subscription to the events of a task. */
@FunctionalInterface
public interface TaskWatch extends AutoCloseable {

    /** Ends the subscription. A call of the listener that has already started may still finish. A second call has no effect. */
    @Override
    void close();
}
