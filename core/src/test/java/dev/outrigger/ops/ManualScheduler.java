package dev.outrigger.ops;

import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An event loop whose clock a test advances. Tasks run at once on the calling thread. */
public final class ManualScheduler implements EventLoopScheduler {

    private final ManualClock clock;
    private final List<ScheduledTask> timers = new ArrayList<>();
    private boolean failing;

    public ManualScheduler(ManualClock time) {
        this.clock = time;
    }

    private record ScheduledTask(Runnable task, long dueAt) {}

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
        ScheduledTask timer = new ScheduledTask(task, clock.getAsLong() + delay.toNanos());
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    /** Lets the next task fail, as if there were no memory for it. */
    public void failOnce() {
        failing = true;
    }

    /** Returns the number of active timers. */
    public int timers() {
        return timers.size();
    }

    public void runDue() {
        for (ScheduledTask timer : List.copyOf(timers)) {
            if (timer.dueAt() <= clock.getAsLong()) {
                timers.remove(timer);
                timer.task().run();
            }
        }
    }
}
