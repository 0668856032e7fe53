package dev.outrigger.testing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** The timers of a fake event loop. They run on the thread of the test, when it asks for that. Thread-safe. */
public final class ManualTimers {

    private final ManualClock clock;
    private final List<Timer> pending = new CopyOnWriteArrayList<>();

    private record Timer(Runnable task, Duration delay, long dueAt) {}

    public ManualTimers(ManualClock clock) {
        this.clock = clock;
    }

    /** Adds a timer, and returns the action that cancels it. */
    public Runnable schedule(Runnable task, Duration delay) {
        Timer timer = new Timer(task, delay, clock.getAsLong() + delay.toNanos());
        pending.add(timer);
        return () -> pending.remove(timer);
    }

    /** Returns the delays with which the pending timers were scheduled. */
    public List<Duration> delays() {
        return pending.stream().map(Timer::delay).toList();
    }

    /** Runs the timers whose delay has passed on the clock. */
    public void runDue() {
        run(timer -> timer.dueAt() <= clock.getAsLong());
    }

    /** Runs all pending timers, whatever the clock says. */
    public void runAll() {
        run(timer -> true);
    }

    private void run(Predicate<Timer> due) {
        for (Timer timer : List.copyOf(pending)) {
            if (due.test(timer) && pending.remove(timer)) {
                timer.task().run();
            }
        }
    }
}
