package dev.outrigger.ops;

import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.ManualTimers;
import java.time.Duration;

/** An event loop whose clock a test advances. Tasks run at once on the calling thread. */
public final class ManualScheduler implements EventLoopScheduler {

    private final ManualTimers timers;
    private boolean failing;

    public ManualScheduler(ManualClock clock) {
        this.timers = new ManualTimers(clock);
    }

    @Override
    public void execute(Runnable task) {
        if (failing) {
            failing = false;
            throw new OutOfMemoryError("on purpose");
        }
        task.run();
    }

    @Override
    public Timer schedule(Runnable task, Duration delay) {
        return timers.schedule(task, delay)::run;
    }

    /** Lets the next task fail, as if there were no memory for it. */
    public void failOnce() {
        failing = true;
    }

    /** Returns the number of active timers. */
    public int timers() {
        return timers.delays().size();
    }

    public void runDue() {
        timers.runDue();
    }
}
