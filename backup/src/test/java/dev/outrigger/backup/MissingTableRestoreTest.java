package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a single node takes traffic while its table {@code users} is restored, and what becomes of a table that a client creates meanwhile. */
class MissingTableRestoreTest {

    private static final TableName ORDERS = new TableName("orders");
    private static final TableName USERS = new TableName("users");
    private static final String ONLY_USERS = ",\"table_names\":[\"users\"]";

    @TempDir
    Path directory;

    private TestNode node;
    private AutoCloseable started = () -> {};

    @AfterEach
    void close() throws Exception {
        started.close();
    }

    private void startAndLoseUsers() throws IOException {
        node = new TestNode(directory).start();
        started = node;
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.tables.remove(USERS);
    }

    private ReplaceableNode startWithDirectories() throws IOException {
        ReplaceableNode host = new ReplaceableNode(directory);
        node = host.node;
        host.start();
        started = host;
        host.backUp("b1");
        return host;
    }

    /** Requests a restore that cannot download {@code users} until {@link #finish}. */
    private String beginRestore(String mode, String more) {
        node.store().setHook(StoreHooks.failing(Operation.READ, "users-b1.tar.zst"));
        String job = jobIdOf(node.post("/restore", backupRequest("b1", "\"restore_mode\":\"" + mode + "\"" + more)));
        await().until(() -> node.job(job).string("state").equals("pending")
                && node.job(job).optionalString("last_error").isPresent());
        return job;
    }

    private JsonObject finish(String job) {
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(1));
        return await().until(
                        () -> node.job(job),
                        now -> now.optionalString("finished_at").isPresent());
    }

    private boolean isReady() {
        return node.sidecar.gates.stream().allMatch(ReadinessGate::isOpen);
    }

    @ParameterizedTest
    @ValueSource(strings = {"skip_if_exists", "overwrite"})
    void aNodeWithAnotherTableStaysReadyAlsoAfterARestart(String mode) throws Exception {
        startAndLoseUsers();
        String job = beginRestore(mode, "");
        assertThat(isReady()).isTrue();

        node.restart();
        assertThat(isReady()).isTrue();

        assertThat(finish(job).string("state")).isEqualTo("completed");
        assertThat(node.tables.contents(USERS)).isPresent();
    }

    @Test
    void aRestartedNodeIsUnreadyUntilItCanAskItsHost() throws Exception {
        startAndLoseUsers();
        beginRestore("fail_if_exists", ONLY_USERS);
        node.close();

        node.install(new TestSidecar(), BackupsBuilder::startedByHost);
        node.sidecar.start();
        assertThat(isReady()).isFalse();

        node.backups.start();
        assertThat(isReady()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail_if_exists", "overwrite"})
    void anEmptyNodeStaysUnreadyUntilItsLastTableIsBackAlsoAfterARestart(String mode) throws Exception {
        startAndLoseUsers();
        node.tables.remove(ORDERS);
        String job = beginRestore(mode, "");
        assertThat(node.tables.contents(ORDERS)).isPresent();
        assertThat(isReady()).isFalse();

        node.restart();
        assertThat(isReady()).isFalse();

        finish(job);
        assertThat(isReady()).isTrue();
    }

    @Test
    void aNodeThatCannotListItsTablesIsUnready() throws Exception {
        startAndLoseUsers();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("list tables")) {
                    throw new IOException("still loading");
                }
            }
        });
        String job = beginRestore("fail_if_exists", ONLY_USERS);
        assertThat(isReady()).isFalse();

        assertThat(finish(job).string("state")).isEqualTo("completed");
        assertThat(isReady()).isTrue();
    }

    @Test
    @NeedsUnix("DirectoryTables")
    void aNodeWithAReplacementNoticeIsUnreadyUntilThatIsDismissed() throws Exception {
        ReplaceableNode host = startWithDirectories();
        host.loseTheDisk();
        TestFiles.remove(host.data.resolve("users"));
        host.start();
        host.eventually(() -> assertThat(host.note()).isNotEmpty());
        assertThat(isReady()).isTrue();

        beginRestore("fail_if_exists", ONLY_USERS);
        assertThat(isReady()).isFalse();
        host.restart();
        assertThat(isReady()).isFalse();

        assertThat(node.delete("/replacement")).startsWith("20");
        assertThat(isReady()).isTrue();
    }

    @Test
    void aNewNodeIsUnreadyUntilItKnowsThatItHasNoNotice() throws Exception {
        node = new TestNode(directory, builder -> builder.root("s3://bucket/other"));
        node.store("s3://bucket/other").setHook(StoreHooks.failingAlways());
        started = node.start();
        assertThat(node.backUp("b1")).startsWith("200 ");
        node.tables.remove(USERS);
        beginRestore("fail_if_exists", ONLY_USERS);
        assertThat(isReady()).isFalse();

        node.store("s3://bucket/other").setHook(StoreHooks.NONE);
        await().until(() -> {
            node.clock.advance(Duration.ofSeconds(2));
            node.sidecar.checks.get("backup-state").check();
            return isReady();
        });
        assertThat(node.tables.contents(USERS)).isEmpty();
    }

    @ParameterizedTest
    @NeedsUnix("DirectoryTables")
    @CsvSource({
        "fail_if_exists, false, failed, written meanwhile",
        "fail_if_exists, true, failed, written meanwhile",
        "skip_if_exists, false, skipped, written meanwhile",
        "skip_if_exists, true, skipped, written meanwhile",
        "overwrite, false, completed, real",
        "overwrite, true, completed, real"
    })
    void aTableThatAppearsDuringTheDownloadIsTreatedAsTheModeSays(
            String mode, boolean restarts, String status, String rows) throws Exception {
        ReplaceableNode host = startWithDirectories();
        TestFiles.remove(host.data.resolve("users"));
        String job = beginRestore(mode, ONLY_USERS);
        assertThat(isReady()).isTrue();
        TestFiles.write(host.data.resolve("users/rows"), "written meanwhile");
        if (restarts) {
            host.restart();
        }

        assertThat(statusOfUsers(finish(job))).isEqualTo(status);
        assertThat(host.data.resolve("users/rows")).hasContent(rows);
        assertThat(isReady()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "fail_if_exists, failed, written meanwhile",
        "skip_if_exists, skipped, written meanwhile",
        "overwrite, completed, gamma"
    })
    void aTableThatAppearsRightBeforeTheCommitIsTreatedAsTheModeSays(String mode, String status, String content)
            throws Exception {
        startAndLoseUsers();
        String job = beginRestore(mode, ONLY_USERS);
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    node.tables.put("users", Map.of("0/data/c", "written meanwhile"));
                }
            }
        });

        assertThat(statusOfUsers(finish(job))).isEqualTo(status);
        assertThat(node.tables.contents(USERS).orElseThrow()).containsEntry("shards/0/data/c", content);
        assertThat(node.tables.leftovers()).isEmpty();
    }

    /** A job without any restored or skipped table fails, and has no result. */
    private static String statusOfUsers(JsonObject job) {
        return job.string("state").equals("failed") && job.string("last_error").contains("Table 'users' exists already")
                ? "failed"
                : job.object("result").objects("tables").get(0).string("status");
    }
}
