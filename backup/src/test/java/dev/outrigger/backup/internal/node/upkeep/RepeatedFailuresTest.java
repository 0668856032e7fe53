package dev.outrigger.backup.internal.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.schedule.EndedRun;
import dev.outrigger.backup.internal.job.schedule.ScheduleRow;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatedFailuresTest {

    private static final Location AT = Location.parse("s3://bucket/backups");
    private static final ScheduledJob DAILY = new ScheduledJob(ScheduledJob.Kind.TEST_RESTORE, AT);
    private static final StoredBackupTaskPayload SCHEDULED = new StoredBackupTaskPayload.All(AT, false);
    private static final StoredBackupTaskPayload REQUESTED =
            new StoredBackupTaskPayload.One(AT, new BackupId("b1"), false);

    private static Instant day(int number) {
        return Instant.EPOCH.plus(Duration.ofDays(number));
    }

    private static Job job(int day, StoredBackupTaskPayload request, TaskState state) {
        return job(day, request, state, TaskProgress.NONE);
    }

    private static Job job(int day, StoredBackupTaskPayload request, TaskState state, TaskProgress progress) {
        return new Job(
                new TaskId("00000000000" + day + "-0000-0000000000000000"),
                1,
                TestRestoreTask.JOB.request(request),
                Optional.of(request),
                state,
                1,
                0,
                day(day),
                1,
                false,
                progress,
                Optional.empty(),
                Optional.of("no space"),
                Job.StoreFault.NONE,
                TaskResult.none(),
                day(day),
                day(day),
                Optional.of(day(day)).filter(any -> state.isFinal()));
    }

    private static Optional<UpkeepProblem> problem(List<Job> newestFirst, Instant settledUntil) {
        return new RepeatedFailures(DAILY, row(newestFirst)).problem(List.of(), settledUntil, AdminApi.withoutPrefix());
    }

    private static ScheduleRow row(List<Job> newestFirst) {
        ScheduleRow row = ScheduleRow.EMPTY;
        for (Job job : newestFirst.reversed()) {
            row = DAILY.isDoneBy(job) ? row.with(EndedRun.of(job).orElseThrow()) : row;
        }
        return row;
    }

    private static Job failed(int day) {
        return job(day, SCHEDULED, TaskState.FAILED);
    }

    @Test
    void aMemberForgetsTheFailuresBeforeASuccessOfAnother() {
        assertThat(problem(List.of(failed(4), failed(2)), day(1))).isPresent();
        assertThat(problem(List.of(failed(4), failed(2)), day(3))).isEmpty();
    }

    @Test
    void aRequestedTestRestoreCountsOnlyIfItSucceeds() {
        assertThat(problem(List.of(job(2, REQUESTED, TaskState.FAILED), failed(1)), day(0)))
                .isEmpty();
        assertThat(problem(List.of(job(3, REQUESTED, TaskState.COMPLETED), failed(2), failed(1)), day(0)))
                .isEmpty();
    }

    @Test
    void aJobHangsIfItRunsForADayWithoutProgress() {
        HangingJobs hanging = new HangingJobs();
        long day = Duration.ofDays(1).toNanos();
        List<Job> first = List.of(job(1, SCHEDULED, TaskState.RUNNING));
        List<Job> second = List.of(job(2, SCHEDULED, TaskState.RUNNING));

        assertThat(hanging.find(List.of(DAILY), first, 0)).isEmpty();
        assertThat(hanging.find(List.of(DAILY), second, day)).isEmpty();
        assertThat(hanging.find(List.of(DAILY), second, 2 * day)).hasSize(1);
    }

    /** Its counts stay at those of the earlier attempt until it has caught up, which takes days at a low rate. */
    @Test
    void aJobThatReadsAgainAfterARestartDoesNotHang() {
        HangingJobs hanging = new HangingJobs();
        Duration day = Duration.ofDays(1);

        for (int days = 0; days < 3; days++) {
            TaskProgress progress = TaskProgress.NONE.remainingSeconds(OptionalLong.of((5 - days) * day.toSeconds()));
            List<Job> jobs = List.of(job(1, SCHEDULED, TaskState.RUNNING, progress));

            assertThat(hanging.find(List.of(DAILY), jobs, days * day.toNanos())).isEmpty();
        }
    }

    @Test
    void aRowIsBoundedAndStillTellsSinceWhenTheJobFails() {
        List<Job> all = new ArrayList<>(List.of(failed(1), job(2, SCHEDULED, TaskState.COMPLETED)));
        IntStream.range(3, 40).forEach(day -> all.add(failed(day)));

        assertThat(row(all.reversed()).runs()).hasSize(10);
        assertThat(problem(all.reversed(), day(0)))
                .isPresent()
                .isEqualTo(problem(List.of(failed(39), failed(3)), day(0)));
    }
}
