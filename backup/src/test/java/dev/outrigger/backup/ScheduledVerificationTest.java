package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of the scheduled verification of a series. */
class ScheduledVerificationTest {

    private static final Duration DAY = Duration.ofDays(1);

    private TestNode node;

    @BeforeEach
    void backUpTwice(@TempDir Path directory) throws Exception {
        BackupPolicy policy = BackupPolicy.at(TEST_LOCATION).incremental(3).verifyEvery(DAY);
        node = new TestNode(directory, builder -> builder.policy(policy));
        node.tables.put("users", Map.of("0/data", "alpha"));
        node.start();
        for (String id : List.of("b1", "b2")) {
            assertThat(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, "\"rule\":\"default\""))))
                    .contains("\"status\":\"completed\"");
        }
        await().until(() ->
                node.jobs("gc").stream().allMatch(job -> job.string("state").equals("completed")));
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void theJobAndTheListSayWhichBackupsWereOnlyHashed() {
        node.advance(DAY);

        JsonObject result = awaitResult();

        assertThat(result.longValue("hashed_backups")).isEqualTo(1);
        assertThat(result.optionalString("depth")).isEmpty();
        assertThat(json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups"))
                .extracting(
                        backup -> backup.string("backup_id"),
                        backup -> backup.optionalString("depth"),
                        backup -> backup.optionalString("proven_by"))
                .containsExactlyInAnyOrder(
                        tuple("b2", Optional.empty(), Optional.of("reading")),
                        tuple("b1", Optional.of("stored"), Optional.empty()));
    }

    @Test
    void afterARestartTheJobDoesNotReadTheNewestBackupAgain() throws Exception {
        List<String> stored = new CopyOnWriteArrayList<>();
        AtomicBoolean paused = new AtomicBoolean();
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws InterruptedIOException {
                if (operation == MemoryStore.Operation.REPLACE && name.contains("-cluster-verified")) {
                    if (name.startsWith("b1") && !paused.getAndSet(true)) {
                        throw new InterruptedIOException("the process ends");
                    }
                    stored.add(name.substring(0, 2));
                }
            }
        });
        node.advance(DAY);
        await().untilTrue(paused);

        node.restart();

        assertThat(awaitResult().longValue("backups")).isEqualTo(2);
        assertThat(stored).containsExactly("b2", "b1");
    }

    @Test
    void aJobThatAnOperatorRetriesTakesOverNoResultFromBeforeItsFailure() {
        List<String> stored = new CopyOnWriteArrayList<>();
        AtomicBoolean refuses = new AtomicBoolean(true);
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                if (operation == MemoryStore.Operation.REPLACE && name.contains("-cluster-verified")) {
                    if (name.startsWith("b1") && refuses.get()) {
                        throw new IllegalStateException("a fault that lasts");
                    }
                    stored.add(name.substring(0, 2));
                }
            }
        });
        node.advance(DAY);
        String job = awaitJob("failed").string("id");
        node.advance(Duration.ofHours(1));
        refuses.set(false);
        stored.clear();

        node.post("/jobs/" + job + "/retry", "");

        awaitResult();
        assertThat(stored).containsExactly("b2", "b1");
    }

    private JsonObject awaitResult() {
        return awaitJob("completed").object("result");
    }

    private JsonObject awaitJob(String state) {
        await().until(() -> {
            node.advance(Duration.ofSeconds(10));
            return node.jobs("scrub").stream()
                    .anyMatch(job -> job.string("state").equals(state));
        });
        return node.jobs("scrub").get(0);
    }
}
