package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PeriodicTasksTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Long> stepMillis = new ArrayList<>();
    private long nanos;
    private final CachedClock clock = new CachedClock(() -> nanos, () -> Instant.EPOCH);
    private boolean needsFastTicks;

    @AfterEach
    void close() {
        channel.close();
    }

    @Test
    void ticksAreSlowUnlessSomethingNeedsFastOnes() {
        PeriodicTasks ticker = start(step -> false);
        run(6_000);
        assertThat(stepMillis).containsExactly(250L, 1_750L, 2_000L, 2_000L);

        stepMillis.clear();
        needsFastTicks = true;
        ticker.speedUp();
        run(500);
        needsFastTicks = false;
        run(1_500);
        assertThat(stepMillis).containsExactly(250L, 250L, 250L, 1_250L);
    }

    @Test
    void aPauseCountsAsLittleMoreThanOneInterval() {
        start(step -> false);
        run(2_000);
        stepMillis.clear();
        needsFastTicks = true;

        pause(60_000);
        pause(60_000);

        assertThat(stepMillis).containsExactly(2_250L, 500L, 0L);
    }

    @Test
    void severalPausesWithRequestsBetweenThemCountAsOne() {
        start(step -> false);
        run(2_000);
        stepMillis.clear();

        for (int i = 0; i < 3; i++) {
            nanos += TimeUnit.MILLISECONDS.toNanos(2_500);
            clock.refreshIfOld();
        }
        pause(2_000);

        assertThat(stepMillis).containsExactly(2_250L);
    }

    @Test
    void aTaskThatFailsRunsAgainAndStopsNoOther() {
        start(step -> {
            throw new OutOfMemoryError("test");
        });

        run(500);

        assertThat(stepMillis).containsExactly(250L, 250L);
    }

    private PeriodicTasks start(LongPredicate first) {
        channel.freezeTime();
        LongPredicate second = step -> {
            stepMillis.add(TimeUnit.NANOSECONDS.toMillis(step));
            return needsFastTicks;
        };
        PeriodicTasks ticker = new PeriodicTasks(channel.eventLoop(), clock, List.of(first, second));
        ticker.start();
        return ticker;
    }

    private void run(long millis) {
        for (long left = millis; left > 0; left -= 250) {
            pause(250);
        }
    }

    private void pause(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }
}
