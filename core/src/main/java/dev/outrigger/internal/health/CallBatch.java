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
    private final AtomicInteger ended = new AtomicInteger();
    private final Runnable wake;

    /** How many calls will run this object. Written before they are submitted. */
    private int expected;

    CallBatch(Runnable wake) {
        this.wake = wake;
    }

    void add(TimedCall<?> call) {
        calls.add(call);
        expected += call.endsWith(this) ? 1 : 0;
    }

    void submitTo(Executor executor) {
        for (int i = 0; i < calls.size(); i++) {
            calls.get(i).submitTo(executor);
        }
    }

    @Override
    public void run() {
        if (ended.incrementAndGet() == expected) {
            wake.run();
        }
    }
}
