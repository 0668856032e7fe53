package dev.outrigger.backup.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.internal.job.queue.ManualTaskQueue;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class UnfinishedJobsTextTest {

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.task", Level.INFO);

    private final List<String> whileRunning = new ArrayList<>();

    private final ManualTaskQueue jobs = ManualTaskQueue.of(builder -> builder.maxPending(9)
            .declare(List.of(BackupScheduler.JOB))
            .type("restore", TaskOptions.defaults(), context -> {
                context.progress(
                        TaskProgress.ofPhase("table orders").shards(13, 16).remainingSeconds(OptionalLong.of(40)));
                whileRunning.add(line());
                return TaskResult.of(json -> json.field("status", "completed"));
            })
            .type("schedule", TaskOptions.defaults(), context -> TaskResult.none())
            .type("backup", TaskOptions.defaults(), context -> {
                throw TaskFailure.waiting("the store does not answer", new IOException("refused"));
            }));

    private String line() {
        return UnfinishedJobsText.describe(jobs.queue());
    }

    @Test
    void aRunningJobIsShownWithItsProgress() {
        assertThat(line()).isEqualTo("none running");
        jobs.enqueue("restore", "");
        assertThat(line()).isEqualTo("restore waits");
        jobs.tick();
        assertThat(whileRunning).containsExactly("restore is running: table orders, 13 of 16 shards, 40 s left");
        assertThat(line()).isEqualTo("none running");
    }

    @Test
    void aJobThatWaitsSaysForWhatThereAndInOneLineOfTheLog() {
        String id = jobs.enqueue("backup", "").id().value();
        jobs.tick();
        assertThat(line()).isEqualTo("backup waits until 2026-11-21 12:00:10 UTC (the store does not answer)");
        jobs.clock().advance(Duration.ofSeconds(10));
        assertThat(line()).isEqualTo("backup waits (the store does not answer)");
        assertThat(log.lines())
                .containsExactly("WARN The backup job waits, and is tried again. the store does not answer. task=" + id
                        + " type=backup attempt=1 reason=java.io.IOException: refused");
        assertThat(log.events().get(0).getThrowableProxy()).isNull();
    }

    @Test
    void aJobThatWaitsForAStoreIsShownBeforeThoseThatWaitForTheirTime() {
        jobs.enqueue("backup", "");
        jobs.tick();
        Instant due = Instant.parse("2100-01-01T03:00:00.123Z");
        for (int i = 0; i < 5; i++) {
            jobs.queue().enqueue(TaskRequest.of("restore", "").due(due));
        }
        assertThat(line())
                .startsWith(
                        "backup waits until 2026-11-21 12:00:10 UTC (the store does not answer); restore waits until 2100-01-01 03:00:00 UTC; ");
    }

    private static String run(String kind) {
        return """
                {"version":2,"job":"%s s3://bucket/kv","schedule":"","after":"2100-01-01T00:00:00Z","planned_at":"2100-01-01T03:00:00Z"}""".formatted(kind);
    }

    @Test
    void aScheduledJobIsNamedByWhatItWillDo() {
        Instant due = Instant.parse("2100-01-01T03:00:00Z");
        jobs.queue().enqueue(TaskRequest.of("schedule", run("backup")).due(due));
        jobs.queue().enqueue(TaskRequest.of("schedule", run("prove")).due(due.plusSeconds(60)));
        assertThat(line())
                .isEqualTo("next backup waits until 2100-01-01 03:00:00 UTC; "
                        + "next test restore waits until 2100-01-01 03:01:00 UTC");
    }

    @Test
    void ofManyJobsOnlyTheFirstAreShown() {
        for (int i = 0; i < 5; i++) {
            jobs.enqueue("restore", "");
        }
        assertThat(line()).isEqualTo("restore waits; restore waits; restore waits; and more");
    }
}
