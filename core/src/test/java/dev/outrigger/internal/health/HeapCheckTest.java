package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeapCheckTest {

    private static final long MEBIBYTE = 1024 * 1024;

    private final ManualClock clock = new ManualClock();
    private HeapUsage usage = new HeapUsage(0, 0, 100 * MEBIBYTE, HeapUsage.Part.WHOLE_HEAP);
    private final HeapCheck check = new HeapCheck(0.9, Duration.ofSeconds(30), clock, () -> Optional.of(usage));

    @Test
    void collectionsThatLeaveTheHeapFullForThirtySecondsFailTheCheck() {
        for (int seconds = 0; seconds < 30; seconds += 5) {
            assertThat(collect(95).after(5)).isEqualTo(HealthStatus.HEALTHY);
        }

        assertThat(collect(95).after(5)).isEqualTo(HealthStatus.UNHEALTHY);
        HealthResult result = check.check();
        assertThat(result.message())
                .hasValue("The heap is still 95% full after garbage collections, with 95 of 100 MiB in use.");
        assertThat(result.details())
                .containsExactly(entry("used_after_gc_bytes", 95 * MEBIBYTE), entry("max_bytes", 100 * MEBIBYTE));
        assertThat(result.action()).hasValue(BuiltInProblem.HEAP.action());
        assertThat(check.reading()).hasValue(0.95);
    }

    @Test
    void oneCollectionThatFreesEnoughClearsTheCheckAndRestartsTheTime() {
        collect(95).after(5);
        assertThat(collect(95).after(30)).isEqualTo(HealthStatus.UNHEALTHY);

        assertThat(collect(90).after(5)).isEqualTo(HealthStatus.HEALTHY);
        assertThat(collect(95).after(5)).isEqualTo(HealthStatus.HEALTHY);
        assertThat(collect(95).after(25)).isEqualTo(HealthStatus.HEALTHY);
        assertThat(collect(95).after(5)).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void aShortPeakBeforeAnIdleTimeRaisesNothing() {
        collect(99).after(5);
        collect(99).after(5);

        for (int call = 0; call < 100; call++) {
            assertThat(after(5)).isEqualTo(HealthStatus.HEALTHY);
        }
        assertThat(collect(99).after(5)).as("the next peak").isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void theCheckClearsWhenItsLastCollectionIsNoLongerRecent() {
        collect(95).after(5);
        collect(95).after(30);

        assertThat(after(115)).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(after(5)).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void aHostMayCallItRarely() {
        assertThat(collect(95).after(600)).isEqualTo(HealthStatus.HEALTHY);
        assertThat(collect(95).after(600)).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void itAsksForMoreCallsOnlyWhileTheHeapIsFull() {
        collect(95).after(5);
        assertThat(check.interval()).isEqualTo(HeapCheck.INTERVAL_WHILE_FULL);

        collect(50).after(5);
        assertThat(check.interval()).isEqualTo(HeapCheck.INTERVAL);
    }

    @Test
    void aCheckThatIsForbiddenPassesAndSaysSo() {
        HeapCheck forbidden = new HeapCheck(0.9, Duration.ofSeconds(30), clock, () -> {
            throw new SecurityException();
        });

        HealthResult result = forbidden.check();

        assertThat(result.status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(result.message().orElseThrow()).startsWith("This JVM cannot tell");
        assertThat(forbidden.isSupported()).isFalse();
        assertThat(forbidden.reading()).isEmpty();
    }

    @Test
    void theHeapOfThisJvmCanBeRead() {
        System.gc();

        HeapUsage real = new HeapUsageReader().get().orElseThrow();

        assertThat(real.collections()).isPositive();
        assertThat(real.usedBytes()).isPositive().isLessThan(real.maxBytes());
    }

    private HeapCheckTest collect(int percentLeft) {
        usage = new HeapUsage(
                usage.collections() + 1, percentLeft * MEBIBYTE, usage.maxBytes(), HeapUsage.Part.WHOLE_HEAP);
        return this;
    }

    private HealthStatus after(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        return check.check().status();
    }
}
