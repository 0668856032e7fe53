package dev.outrigger.backup.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.task.TaskProgress;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class JobProgressTest {

    private long nanoTime = -Duration.ofDays(1).toNanos();

    private final JobProgress progress = progressAfter(TaskProgress.NONE);

    private JobProgress progressAfter(TaskProgress earlier) {
        return new JobProgress(earlier, () -> nanoTime);
    }

    private void transfer(JobProgress job, int seconds, long bytesPerSecond) {
        for (int i = 0; i < seconds; i++) {
            job.transferred(bytesPerSecond);
            nanoTime += Duration.ofSeconds(1).toNanos();
        }
    }

    @Test
    void allPhasesOfAJobCount() {
        progress.total(300, 3);
        progress.phase("table a", 200, 2);
        progress.transferred(150);
        progress.shardDone();
        assertThat(progress.report())
                .isEqualTo(TaskProgress.ofPhase("table a").bytes(150, 300).shards(1, 3));

        progress.phase("table b", 100, 1); // The rest of the first table failed.
        progress.transferred(10);
        assertThat(progress.report())
                .isEqualTo(TaskProgress.ofPhase("table b").bytes(210, 300).shards(2, 3));
    }

    @Test
    void aTableThatBeginsBesideAnotherDoesNotEndIt() {
        progress.total(300, 3);
        progress.phase("table a", 200, 2);
        progress.continuePhase("table a", 100, 1);
        progress.transferred(100);
        progress.shardDone();
        assertThat(progress.report())
                .isEqualTo(TaskProgress.ofPhase("table a").bytes(100, 300).shards(1, 3));
    }

    @Test
    void theTotalIsUnknownUntilAllTablesAreListed() {
        progress.phase("table a", 200, 2);
        assertThat(progress.report().totalBytes()).isEmpty();
        progress.total(300, 3);
        assertThat(progress.report().totalBytes()).hasValue(300);
    }

    @Test
    void workThatIsDoneAgainCountsWhenItExceedsWhatWasReported() {
        progress.total(300, 3);
        progress.phase("table a", 300, 3);
        progress.transferred(200);

        JobProgress second = progressAfter(progress.report());
        second.total(300, 3);
        second.phase("table a", 300, 3);
        second.transferred(150);
        assertThat(second.report().doneBytes()).isEqualTo(200);
        second.transferred(100);
        assertThat(second.report().doneBytes()).isEqualTo(250);
    }

    @Test
    void whatAnEarlierAttemptHasStagedIsDone() {
        progress.total(300, 3);
        progress.phase("table a", 300, 3);
        progress.remaining(100, 1);
        assertThat(progress.report())
                .isEqualTo(TaskProgress.ofPhase("table a").bytes(200, 300).shards(2, 3));
    }

    @Test
    void theTotalIsNeverLessThanWhatIsDone() {
        JobProgress second = progressAfter(TaskProgress.ofPhase("table a").bytes(250, 300));
        second.total(200, 1); // The table has become smaller.
        assertThat(second.report().totalBytes()).hasValue(250);
    }

    @Test
    void theRemainingTimeFollowsFromTheRateOfThisAttempt() {
        progress.phase("table a", 1_000, 1);
        transfer(progress, 3, 10);
        assertThat(progress.report().remainingSeconds()).isEmpty();
        transfer(progress, 7, 10);
        assertThat(progress.report().remainingSeconds()).isEmpty();
        progress.total(1_000, 1);
        assertThat(progress.report().remainingSeconds()).hasValue(90);
        transfer(progress, 1, 100);
        assertThat(progress.report().remainingSeconds()).hasValue(44);
    }

    @Test
    void workThatIsDoneAgainTakesTimeAgain() {
        JobProgress second = progressAfter(TaskProgress.ofPhase("table a").bytes(900, 1_000));
        second.total(1_000, 1);
        second.phase("table a", 1_000, 1);
        transfer(second, 10, 10);
        assertThat(second.report())
                .isEqualTo(TaskProgress.ofPhase("table a")
                        .bytes(900, 1_000)
                        .shards(0, 1)
                        .remainingSeconds(OptionalLong.of(90)));
    }
}
