package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node stops in the middle of a backup, and the backup tool replaces its tables. */
@NeedsUnix("DirectoryTables")
class BackupAcrossToolRestoreTest {

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private TestNode node;

    @BeforeEach
    void backUpAndSpoilTheData() throws IOException {
        host = new ReplaceableNode(directory);
        node = host.node;
        host.start();
        host.backUp("good");
        host.write("bad");
        node.store().setHook(new Outage(MemoryStore.Operation.WRITE, "shard-0-users"));
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    /** Returns the job of the backup, which has written its first table. */
    private String stopAndRestore() throws Exception {
        String job = await().until(() -> node.jobs("backup").get(0), now -> now.longValue("waits") > 0)
                .string("id");
        host.close();
        node.store().setHook(StoreHooks.NONE);
        host.restoreWithTool("good");
        host.start();
        return job;
    }

    @Test
    void aRequestedBackupFailsAndDisplacesNothing() throws Exception {
        node.post("/backup?wait=0", backupRequest("mixed", "\"rule\":\"default\""));
        String job = stopAndRestore();
        host.restart(); // The markers of the tool are gone now.

        node.advance(Duration.ofSeconds(10));

        assertThat(node.await(job, "failed").string("last_error")).contains("discarded");
        assertThat(node.stored("mixed").isLocked()).isFalse();
        assertThat(host.kept()).containsExactly("good");
        host.backUp("next");
    }

    @Test
    void aScheduledBackupBeginsAgainWithTheRestoredTables() throws Exception {
        host.policy = host.policy.backupEvery(Duration.ofHours(1), Duration.ZERO);
        host.restart();
        node.advance(Duration.ofHours(1));
        String job = stopAndRestore();

        node.advance(Duration.ofSeconds(10));

        node.await(job, "failed");
        JsonObject successor = node.await(node.jobs("backup").get(0).string("id"), "completed");
        assertThat(node.stored(successor.object("result").string("backup_id"))
                        .contents()
                        .values())
                .hasSize(2)
                .allSatisfy(files -> assertThat(files).containsValue("from the tool"));
    }

    @Test
    void aLaterRestoreDoesNotWaitForThatBackup() throws Exception {
        node.post("/backup?wait=0", backupRequest("mixed"));
        stopAndRestore();

        host.restore("good", "");

        assertThat(host.data.resolve("users/rows")).hasContent("real");
    }
}
