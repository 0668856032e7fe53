package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.task.TaskRequest;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody sets the wall clock while tasks wait. */
class TaskClockTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final ManualClock clock = new ManualClock();
    private final ManualTaskQueue manual = ManualTaskQueue.withStore(new MemoryTaskStore(), clock, builder -> builder);

    private void enqueueIn(Duration wait) {
        manual.queue().enqueue(TaskRequest.of("note", "x").due(clock.instant().plus(wait)));
    }

    @ParameterizedTest
    @ValueSource(ints = {-365, 365})
    void aTaskWaitsAsLongAsIntended(int days) {
        enqueueIn(HOUR);
        clock.jump(Duration.ofDays(days));
        manual.tickAfter(HOUR.minusSeconds(1));
        assertThat(manual.handledPayloads()).isEmpty();
        assertThat(manual.queue().tick()).isEqualTo(Duration.ofSeconds(1));
        manual.tickAfter(Duration.ofSeconds(1));
        assertThat(manual.handledPayloads()).containsExactly("x");
    }

    @Test
    void afterARestartATaskWaitsNotLongerThanIntended() {
        enqueueIn(HOUR);
        clock.jump(Duration.ofDays(-365));
        ManualTaskQueue next = manual.reopen(builder -> builder);
        next.tickAfter(HOUR);
        assertThat(next.handledPayloads()).containsExactly("x");
    }

    @Test
    void theNewestTaskIsTheFirstAfterARestartWithAnEarlierClock() {
        Job earlier = manual.enqueue("note", "earlier");
        clock.jump(Duration.ofDays(-1));
        ManualTaskQueue next = manual.reopen(builder -> builder);
        Job later = next.enqueue("note", "later");
        assertThat(next.queue().tasks()).containsExactly(later, earlier);
    }

    @Test
    void aTaskCanBeDueInAThousandYears() {
        enqueueIn(Duration.ofDays(365_000));
        manual.tickAfter(HOUR);
        assertThat(manual.handledPayloads()).isEmpty();
    }
}
