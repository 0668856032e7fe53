package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.queue.FileTaskStore;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node knows from the table of schedules what last happened. If it has none, as after an upgrade, it reads the records of its jobs. */
@NeedsUnix("DirectoryTables")
class ReleasedScheduleTableTest {

    private static final String FAILURE = "to s3://bucket/backups failed. 403 AccessDenied.";

    @TempDir
    Path directory;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    private String latest() throws Exception {
        try (ReplaceableNode host = new ReplaceableNode(directory)) {
            SampleMemory.of(host.node).load(directory);
            host.policy = StateSampleWriter.DAILY;
            host.start();
            return StateSampleWriter.latest(host);
        }
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aFailureIsKnownWithoutTheRecordOfItsJob(String origin) throws Exception {
        ScheduleTableSampleWriter.SAMPLE.copy(origin, directory);
        for (Path file : TestFiles.list(directory.resolve("ops/tasks"))) {
            if (file.toString().endsWith(".json")) {
                Files.delete(file);
            }
        }

        assertThat(latest()).endsWith(FAILURE);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aMissingTableIsFilledFromTheRecordsOfJobs(String origin) throws Exception {
        ScheduleTableSampleWriter.SAMPLE.copy(origin, directory);
        Files.delete(directory.resolve("ops/.schedules.json"));

        assertThat(latest()).endsWith(FAILURE);
    }

    @Test
    void aFailureThatAnEarlierReleaseHasSavedForARetryIsKnown() throws Exception {
        TaskRequest request = BackupTask.JOB.request(new BackupRequest(
                new BackupId("b1"),
                Location.parse(TestNode.TEST_LOCATION),
                List.of(),
                "token",
                Instant.EPOCH,
                Optional.empty(),
                BackupRequest.Requester.OPERATOR));
        Path record;
        try (FileTaskStore store = FileTaskStore.open(directory.resolve("ops/tasks"));
                TaskQueue queue = TaskQueue.builder(store).build()) {
            TaskId job = queue.cancel(queue.enqueue(request).id()).id();
            record = directory.resolve("ops/tasks/" + job + ".json");
        }
        String saved = """
                {"before_retry":{"job_id":"j1","at":"2026-11-20T12:00:00.000Z","location":"s3://bucket/backups",\
                "all_tables":true,"kind":"failed","error":"403 AccessDenied"}}""".replace("\"", "\\\"");
        Files.writeString(record, Files.readString(record).replace("\"saved\":null", "\"saved\":\"" + saved + "\""));

        try (TestNode node = new TestNode(directory).start()) {
            assertThat(node.sidecar
                            .checks
                            .get("backup-latest")
                            .check()
                            .message()
                            .orElse(""))
                    .endsWith(FAILURE);
        }
    }
}
