package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator changes or forgets {@code backup-writer}. Without it the writer is {@code node-1}, and the rule keeps one backup. */
@NeedsUnix("DirectoryTables")
class ChangedWriterTest {

    private ReplaceableNode host;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        host = new ReplaceableNode(directory);
        host.start();
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    @Test
    void theBackupsOfAnEarlierNameStayUntilTheNodeHasThatNameAgain() throws Exception {
        restartAs("production");
        host.backUp("b1");

        restartWithoutTheSetting();
        host.backUp("b2");
        host.backUp("b3");
        assertThat(host.kept()).containsOnly("b1", "b3");

        restartAs("production");
        host.backUp("b4");
        assertThat(host.kept()).containsOnly("b3", "b4");
        assertThat(host.note()).isEmpty();
    }

    @Test
    void aCopyThatLosesItsOwnNameDeletesNoBackupOfTheOriginal() throws Exception {
        host.policy = BackupPolicy.at(TEST_LOCATION).keepLast(3);
        host.restart();
        host.backUp("b1");
        host.backUp("b2");
        host.loseTheDisk();
        host.restoreWithTool("b2");
        host.policy = host.policy.keepLast(1);
        host.settings = builder -> builder.settings(settings("writer=staging"));
        host.start();
        host.backUp("s1");
        host.backUp("s2");
        assertThat(host.kept()).containsOnly("b1", "b2", "s2");

        restartWithoutTheSetting();
        host.backUp("s3");
        host.backUp("s4");

        assertThat(host.kept()).contains("b1", "b2", "s2", "s4");
        host.eventually(() -> assertThat(host.note()).contains("node-1"));
    }

    @Test
    void aReplacementThatGetsItsNameLateStillProtectsTheBackupsFromBeforeTheLoss() throws Exception {
        restartAs("production");
        host.backUp("real");
        host.loseTheDisk();
        host.settings = builder -> builder;
        host.start();
        host.backUp("empty1");

        restartAs("production");
        host.backUp("empty2");
        host.backUp("empty3");

        assertThat(host.kept()).contains("real");
        host.eventually(() -> assertThat(host.note()).contains("restore its backup real ("));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupThatWasBegunUnderAnotherNameBecomesTheNewest(boolean incremental) throws Exception {
        host.policy = incremental ? host.policy.incremental(10) : host.policy;
        restartAs("production");
        host.backUp("b1");
        host.backUp("b2");
        host.backUp("b3");
        restartWithoutTheSetting();
        host.backUp("stray");
        host.write("newest");
        String job = beginABackup("resumed");

        restartAs("production");
        host.eventually(() -> assertThat(host.node.job(job).string("state")).isEqualTo("completed"));

        assertThat(host.kept()).containsOnly("stray", "resumed");
        host.restore("stray", "");
        host.restore("resumed", "");
        assertThat(host.data.resolve("users/rows")).hasContent("newest");
    }

    /** Returns the job of a backup that has its number, and waits for the store. */
    private String beginABackup(String id) {
        host.node
                .store()
                .setHook(StoreHooks.failing(MemoryStore.Operation.PUT_IF_ABSENT, id + "-cluster-metadata.json"));
        String job = jobIdOf(host.node.post("/backup?wait=0", backupRequest(id, "\"rule\":\"default\"")));
        Operator.soon()
                .until(() -> host.node.job(job).optionalString("last_error").isPresent());
        return job;
    }

    private void restartAs(String writer) throws Exception {
        host.settings = builder -> builder.settings(settings("writer=" + writer));
        host.close();
        host.node.store().setHook(StoreHooks.NONE);
        host.start();
    }

    private void restartWithoutTheSetting() throws Exception {
        host.settings = builder -> builder;
        host.restart();
    }
}
