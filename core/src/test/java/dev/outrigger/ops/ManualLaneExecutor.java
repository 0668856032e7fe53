package dev.outrigger.ops;

import dev.outrigger.internal.health.ManualExecutor;

/** A lane whose tasks a test runs. Counts the spare threads. */
public final class ManualLaneExecutor implements LaneExecutor {

    public final ManualExecutor tasks = new ManualExecutor();
    public int spareThreads;

    @Override
    public void execute(Runnable task) {
        tasks.execute(task);
    }

    @Override
    public void addSpareThread() {
        spareThreads++;
    }

    @Override
    public void removeSpareThread() {
        spareThreads--;
    }
}
