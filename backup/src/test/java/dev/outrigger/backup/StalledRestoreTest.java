package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups to a healthy location while a restore of their tables waits for the store of another. */
class StalledRestoreTest {

    private static final Duration INTERVAL = Duration.ofHours(1);

    private final HeldSnapshot second = new HeldSnapshot(2);
    private Hang hang = Hang.at(Operation.READ, "shard-0-orders");
    private TestNode node;

    @BeforeEach
    void backUpAndWrite(@TempDir Path directory) throws IOException {
        BackupPolicy policy = BackupPolicy.at(TwoLocations.UP).backupEvery(INTERVAL, Duration.ZERO);
        node = new TestNode(directory, builder -> builder.policy(policy).parallelShards(1)).start();
        node.backUp("yesterday");
        node.tables.put("orders", Map.of("0/data/a", "orders today"));
        node.tables.put("users", Map.of("0/data/c", "users today"));
    }

    @AfterEach
    void close() throws Exception {
        hang.close();
        second.release();
        node.close();
    }

    private String restore() {
        return jobIdOf(node.post("/restore", backupRequest("yesterday", "\"restore_mode\":\"overwrite\"")));
    }

    private String awaitStall(String job) {
        hang.awaitRequest();
        node.advance(StoreWaitTracker.MAX_SILENCE);
        Outage.awaitWaiting(() -> node.job(job));
        return job;
    }

    private String stalledRestore() {
        node.store().setHook(hang);
        return awaitStall(restore());
    }

    private String newestBackup() {
        return node.jobs("backup").get(0).string("id");
    }

    private String scheduledBackup() {
        String before = newestBackup();
        node.advance(INTERVAL);
        return await().until(this::newestBackup, job -> !job.equals(before));
    }

    private String awaitPause(String job) {
        return await().until(() -> node.job(job), now -> now.longValue("waits") > 0)
                .string("last_error");
    }

    private List<String> rowsOf(String job) throws Exception {
        BackupId id = new BackupId(node.await(job, "completed").object("result").string("backup_id"));
        StoredBackup backup = new StoredBackup(node.store(TwoLocations.UP), id);
        return backup.contents().values().stream()
                .flatMap(files -> files.values().stream())
                .toList();
    }

    @Test
    void aScheduledBackupGoesOn() throws Exception {
        String restore = stalledRestore();

        assertThat(rowsOf(scheduledBackup())).contains("orders today", "users today");

        hang.close();
        node.await(restore, "completed");
    }

    @Test
    void itGoesOnIfTheRestoreWaitsForAStalledBackup() throws Exception {
        hang = Hang.at(Operation.WRITE, "shard-");
        node.store().setHook(hang);
        awaitStall(jobIdOf(node.post("/backup?wait=0", backupRequest("safety"))));
        awaitPause(restore());

        assertThat(rowsOf(scheduledBackup())).contains("orders today", "users today");
    }

    @Test
    void itBeginsAgainIfTheRestoreEndsFirst() throws Exception {
        String restore = stalledRestore();
        node.tables.setListener(second);
        String overtaken = scheduledBackup();
        second.awaitReached();

        hang.close();
        node.await(restore, "completed");
        second.release();

        assertThat(node.await(overtaken, "failed").string("last_error")).contains("A new job takes its place");
        assertThat(rowsOf(newestBackup())).contains("alpha", "gamma");
    }

    @Test
    void itWaitsIfATableIsAlreadyReplaced() {
        hang = Hang.at(Operation.READ, "shard-0-users");
        String restore = stalledRestore();

        assertThat(awaitPause(scheduledBackup())).contains(restore);
    }

    @Test
    void aRequestedBackupKeepsItsPlaceAndNamesTheWayOut() {
        String restore = stalledRestore();

        String job = jobIdOf(node.post("/backup?wait=0", TwoLocations.body("later", TwoLocations.UP, "")));

        assertThat(awaitPause(job)).contains(restore, "cancel it");
    }
}
