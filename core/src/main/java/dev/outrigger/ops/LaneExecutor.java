package dev.outrigger.ops;

import java.util.concurrent.Executor;

/**
 * Runs tasks of accepted requests on a lane.
 *
 * <p>A task is rejected only after the lane is closed.
 */
public interface LaneExecutor extends Executor {

    /** Adds a thread to the lane, because one of its threads is blocked by a call that does not return. */
    void addSpareThread();

    /** Removes the additional thread after the call has returned. */
    void removeSpareThread();

    /** Returns whether the lane is closed, so that a long task can end early. */
    default boolean isClosed() {
        return false;
    }
}
