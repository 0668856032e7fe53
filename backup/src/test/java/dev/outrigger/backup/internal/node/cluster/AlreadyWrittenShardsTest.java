package dev.outrigger.backup.internal.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlreadyWrittenShardsTest {

    @Test
    void shardsThatWereSavedInAnUnknownLayoutAreWrittenAgain() {
        ShardBackupRequest request = new ShardBackupRequest(
                "o1",
                new BackupId("b1"),
                "s3://backups",
                "token",
                "attempt",
                Instant.EPOCH,
                new TableName("orders"),
                List.of(0),
                "",
                Recipients.NONE,
                Optional.empty(),
                false,
                SnapshotAttempts.next(new BackupId("b1")),
                false,
                0);
        Job earlier = new Job(
                new TaskId("t1"),
                1,
                ShardTask.JOB.request(request),
                Optional.of(request),
                TaskState.FAILED,
                1,
                0,
                Instant.EPOCH,
                1,
                false,
                TaskProgress.NONE,
                Optional.of("{\"shards\":7}"),
                Optional.of("interrupted"),
                Job.StoreFault.NONE,
                TaskResult.none(),
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.of(Instant.EPOCH));

        assertThat(AlreadyWrittenShards.of(Stream.of(earlier), request).isEmpty())
                .isTrue();
    }
}
