package dev.outrigger.internal.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** One more call of each check and of the shard provider, for which a thread of the host waits. Any thread may wait; the monitor's lock guards the rest. */
public final class OnDemandCheckRound {

    private final List<AwaitedCall> awaited = new ArrayList<>();
    private final CountDownLatch published = new CountDownLatch(1);

    /**
     * @param now the active time
     */
    OnDemandCheckRound(List<CallSchedule<?>> schedules, long now) {
        for (CallSchedule<?> schedule : schedules) {
            // Never the first call. Otherwise a race with the start would decide how many results count towards fall
            // and rise.
            awaited.add(new AwaitedCall(schedule, Math.max(schedule.calls(), 1) + 1, now + schedule.timeoutNanos()));
        }
    }

    /**
     * @param number counts the calls of the schedule from 1
     * @param giveUpAt until when to wait for an earlier call that hangs. The host may have released it just before the round
     */
    private record AwaitedCall(CallSchedule<?> schedule, long number, long giveUpAt) {

        boolean advance(long now) {
            if (schedule.isPaused()) { // A pause can last for ever, so only a call that has begun is awaited.
                return !schedule.isRunning() || schedule.isOverdue();
            }
            if (schedule.calls() >= number) {
                return schedule.calls() > number || !schedule.isRunning() || schedule.isOverdue();
            }
            if (!schedule.isRunning()) {
                schedule.makeDue();
            }
            return schedule.isOverdue() && now - giveUpAt >= 0;
        }
    }

    /** Waits, and returns whether a report with the outcomes of all calls has been published. */
    public boolean await(Duration timeout) throws InterruptedException {
        return published.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Makes the missing calls due. Returns whether all calls have an outcome. */
    boolean advance(long now) {
        awaited.removeIf(call -> call.advance(now));
        return awaited.isEmpty();
    }

    /** Ends the round if the report that was just published has all its outcomes, and returns whether it has. */
    boolean endIfComplete() {
        if (awaited.isEmpty()) {
            published.countDown();
        }
        return awaited.isEmpty();
    }
}
