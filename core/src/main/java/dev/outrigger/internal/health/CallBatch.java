package dev.outrigger.internal.health;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The calls that start together. Only the last one to end wakes the monitor, which then publishes one report for all. If one of
 * them is slow, the monitor finds the other results by itself within 100 ms.
 *
 * <p>Filled and submitted by the monitor thread. A call runs this object when it ends, unless it wakes the monitor in another way.
 */
final class CallBatch implements Runnable {

    private final List<TimedCall<?>> calls = new ArrayList<>();

    /** Has the executor of each call. */
    private final List<Executor> executors = new ArrayList<>();

    private final AtomicInteger ended = new AtomicInteger();
    private final Runnable wake;

    /** How many calls will run this object. Written before they are submitted. */
    private int expected;

    CallBatch(Runnable wake) {
        this.wake = wake;
    }

    void add(TimedCall<?> call, Executor executor) {
        executors.add(executor);
        calls.add(call);
        expected += call.endsWith(this) ? 1 : 0;
    }

    void submit() {
        for (int i = 0; i < calls.size(); i++) {
            calls.get(i).submitTo(executors.get(i));
        }
    }

    @Override
    public void run() {
        if (ended.incrementAndGet() == expected) {
            wake.run();
        }
    }
}
