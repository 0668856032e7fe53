package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.http.Method;
import dev.outrigger.internal.metrics.ExpositionFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupMetricsTest {

    private static final String ENDED = "outrigger_backup_ended_total{status=";

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void allMetricFamiliesExistFromTheStart() {
        for (ExpositionFormat format : List.of(ExpositionFormat.TEXT_0_0_4, ExpositionFormat.OPENMETRICS_1_0_0)) {
            List<String> lines = MetricsText.of(node, format);
            assertThat(lines)
                    .filteredOn(line -> line.contains("scrape_errors_total{"))
                    .allMatch(line -> line.endsWith(" 0"));
            assertThat(lines)
                    .contains(
                            ENDED + "\"completed\"} 0",
                            ENDED + "\"partial\"} 0",
                            ENDED + "\"failed\"} 0",
                            "outrigger_restore_ended_total{status=\"completed\"} 0",
                            "outrigger_backup_bytes_total 0",
                            "outrigger_backup_skipped_bytes_total 0",
                            "outrigger_restore_bytes_total 0",
                            "outrigger_backup_shards{state=\"missing\"} 0",
                            "outrigger_backup_shards{state=\"corrupt\"} 0",
                            "outrigger_backup_aborted_uploads_total 0",
                            "outrigger_backup_orphans 0",
                            "outrigger_backup_writer_start_timestamp_seconds{writer=\"node-1\"} "
                                    + node.clock.instant().getEpochSecond(),
                            "outrigger_backup_locked_until_timestamp_seconds 0",
                            "outrigger_backup_last_success_timestamp_seconds 0",
                            "outrigger_restore_last_success_timestamp_seconds 0",
                            "outrigger_tasks{state=\"pending\"} 0");
        }
    }

    @Test
    void aJobIsCountedOnceWhateverItsNumberOfAttempts() {
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b1-cluster-metadata.json"));
        String job = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        assertThat(MetricsText.of(node)).contains(ENDED + "\"completed\"} 0", ENDED + "\"failed\"} 0");
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(1));
        node.await(job, "completed");

        assertThat(MetricsText.of(node))
                .contains(
                        ENDED + "\"completed\"} 1",
                        ENDED + "\"failed\"} 0",
                        "outrigger_backup_last_duration_seconds 60");
    }

    @Test
    @Tag("slow")
    void aFailedJobIsCountedOnceAndACanceledJobIsNotCounted() {
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "cluster-metadata.json"));
        String failed = jobIdOf(node.post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await().until(() -> {
            node.advance(Duration.ofMinutes(10));
            return node.job(failed).string("state").equals("failed");
        });
        String canceled = jobIdOf(node.post("/backup?wait=0", backupRequest("b2")));
        Awaitility.await()
                .until(() -> node.job(canceled).optionalString("last_error").isPresent());
        node.post("/jobs/" + canceled + "/cancel", "");
        node.await(canceled, "canceled");

        assertThat(MetricsText.of(node)).contains(ENDED + "\"completed\"} 0", ENDED + "\"failed\"} 1");
    }

    @Test
    void theTimeOfTheLastSuccessSurvivesARestart() throws Exception {
        node.backUp("b1");
        node.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\""));
        node.await(node.jobs("restore").get(0).string("id"), "completed");
        List<String> before = successes();
        assertThat(before).filteredOn(line -> line.contains("_seconds 0")).hasSize(2); // the durations
        node.clock.advance(Duration.ofHours(1));
        node.restart();

        assertThat(successes()).isEqualTo(before);
    }

    @Test
    void aBackupOfOneTableIsCountedButIsNotTheLastSuccess() throws Exception {
        node.backUp("b1");
        List<String> before = successes();
        node.clock.advance(Duration.ofHours(1));

        awaitResponse(node.send(Method.POST, "/backup", backupRequest("b2", "\"table_names\":[\"users\"]")));

        assertThat(MetricsText.of(node)).contains(ENDED + "\"completed\"} 2");
        assertThat(successes()).isEqualTo(before);
        node.restart();
        assertThat(successes()).isEqualTo(before);
    }

    @Test
    void aClockThatWasAheadDoesNotChangeTheTimeOfTheLastSuccess() throws Exception {
        node.clock.jump(Duration.ofDays(365));
        node.backUp("b1");
        node.clock.jump(Duration.ofDays(-365));
        node.backUp("b2");
        List<String> before = successes();
        node.restart();

        assertThat(successes()).isEqualTo(before);
    }

    /** The latest time of several nodes would hide that none of them has made a backup since. */
    @Test
    void aTimeInTheFutureCountsAsNoSuccess() {
        node.clock.jump(Duration.ofDays(365));
        node.backUp("b1");
        node.clock.jump(Duration.ofDays(-365));
        assertThat(MetricsText.of(node)).contains("outrigger_backup_last_success_timestamp_seconds 0");
    }

    @Test
    void aDryRunCountsNoAbortedUploads() throws Exception {
        String location = "{\"location\":\"" + TEST_LOCATION + "\"}";
        node.backUp("b1");
        node.store().create(new BackupNames(new BackupId("b1")).lock(), 1);
        node.await(jobIdOf(node.post("/gc?dry_run=true", location)), "completed");
        assertThat(MetricsText.of(node)).contains("outrigger_backup_aborted_uploads_total 0");
        node.await(jobIdOf(node.post("/gc", location)), "completed");
        assertThat(MetricsText.of(node)).contains("outrigger_backup_aborted_uploads_total 1");
    }

    @Test
    void backupsAreCountedByWriterAndRule() throws Exception {
        node.backUp("b1");
        node.backUp("b2");
        long bytes = node.stored("b1").manifest().orElseThrow().sizeBytes()
                + node.stored("b2").manifest().orElseThrow().sizeBytes();
        awaitResponse(node.send(Method.POST, "/backup", backupRequest("b3", "\"rule\":\"daily\"")));
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        assertThat(MetricsText.of(node))
                .contains(
                        "outrigger_backup_stored{writer=\"node-1\",rule=\"\"} 2",
                        "outrigger_backup_stored{writer=\"node-1\",rule=\"daily\"} 1",
                        "outrigger_backup_stored_bytes{writer=\"node-1\",rule=\"\"} " + bytes);
    }

    @Test
    void damageThatAnyVerificationFindsIsCountedUntilTheBackupIsDeleted() throws Exception {
        String location = "{\"location\":\"" + TEST_LOCATION + "\"}";
        node.backUp("b1");
        node.store().delete(new ObjectName("shard-0-users-b1.tar.zst"));
        node.store().replace(new ObjectName("shard-0-orders-b1.tar.zst"), new byte[1]);
        node.await(jobIdOf(node.post("/backups/b1/verify", location)), "completed");
        assertThat(MetricsText.of(node))
                .contains(
                        "outrigger_backup_shards{state=\"missing\"} 1", "outrigger_backup_shards{state=\"corrupt\"} 1");
        assertThat(node.sidecar.statusLines.get("backup").get()).endsWith(" min ago; damaged backups: 1");

        node.await(jobIdOf(node.delete("/backups/b1?last=true&location=" + TEST_LOCATION)), "completed");
        assertThat(MetricsText.of(node))
                .contains(
                        "outrigger_backup_shards{state=\"missing\"} 0", "outrigger_backup_shards{state=\"corrupt\"} 0");
    }

    @Test
    void damageThatARestoreFindsIsCountedAndStored() throws Exception {
        String overwrite = backupRequest("b1", "\"restore_mode\":\"overwrite\"");
        ObjectName archive = new ObjectName("shard-0-users-b1.tar.zst");
        node.backUp("b1");
        byte[] content = node.store().read(archive, Integer.MAX_VALUE).orElseThrow();
        content[content.length / 2] ^= 1;
        node.store().replace(archive, content);
        String job = jobIdOf(node.post("/restore", overwrite));
        node.await(job, "completed");
        assertThat(node.get("/jobs/" + job))
                .contains("The file " + archive + " of backup b1 is damaged. Restore another backup");
        assertThat(MetricsText.of(node)).contains("outrigger_backup_shards{state=\"corrupt\"} 1");
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION))
                .contains("\"status\":\"damaged\",\"fine\":0,\"missing\":0,\"corrupt\":1,\"findings\":[{\"file\":\""
                        + archive);

        node.store().delete(archive);
        assertThat(node.post("/restore", overwrite)).startsWith("422 ");
        assertThat(MetricsText.of(node)).contains("outrigger_backup_shards{state=\"missing\"} 1");
    }

    private List<String> successes() {
        return MetricsText.of(node).stream()
                .filter(line -> line.contains("last_success") || line.contains("last_duration"))
                .toList();
    }
}
