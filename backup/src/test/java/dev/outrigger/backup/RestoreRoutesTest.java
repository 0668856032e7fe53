package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.problem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreRoutesTest {

    private static final TableName ORDERS = new TableName("orders");
    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private String post(String body) {
        return node.post("/restore", body);
    }

    /** Runs a restore, and returns the result of its job. */
    private JsonObject restored(String body) {
        String response = post(body);
        assertThat(response).startsWith("202 ");
        return node.await(jobIdOf(response), "completed").object("result");
    }

    private static List<String> statuses(JsonObject outcome) {
        return outcome.objects("tables").stream()
                .map(table -> table.string("name") + " " + table.string("status"))
                .toList();
    }

    @Test
    void theResponseListsTheTablesAndTheJobTheirOutcome() throws Exception {
        Map<TableName, Map<String, String>> before = node.tables.contents();
        node.tables.remove(ORDERS);
        node.tables.remove(USERS);
        String response = post(backupRequest("b1", "\"table_names\":[\"users\",\"orders\"]"));

        String job = jobIdOf(response);
        assertThat(response)
                .isEqualTo("202 {\"job_id\":\"" + job + "\",\"tables\":["
                        + "{\"name\":\"users\",\"status\":\"triggered\",\"error\":null},"
                        + "{\"name\":\"orders\",\"status\":\"triggered\",\"error\":null}],\"status\":\"triggered\"}"
                        + " Location: /api/v1/jobs/" + job);
        JsonObject result = node.await(job, "completed").object("result");
        assertThat(statuses(result)).containsExactly("users completed", "orders completed");
        assertThat(result.string("status")).isEqualTo("completed");
        assertThat(node.tables.contents().keySet()).isEqualTo(before.keySet());
        assertThat(node.tables.contents(USERS).orElseThrow()).containsEntry("shards/0/data/c", "gamma");
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.plans.list()).isEmpty();
    }

    @Test
    void theHostGetsTheNamesOfItsShardsBack() throws Exception {
        restored(backupRequest("b1", "\"table_names\":[\"orders\"],\"restore_mode\":\"overwrite\""));
        assertThat(node.backUp("b2")).startsWith("200 ");

        assertThat(node.stored("b2")
                        .manifest()
                        .orElseThrow()
                        .table(ORDERS)
                        .orElseThrow()
                        .shards())
                .extracting(ManifestShard::describe)
                .containsExactly("0 (part-0)", "1 (part-1)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|\"tables\":[\"users\"]|tables: unknown (expected: table_names)",
                "''|\"tableNames\":[\"users\"]|tableNames: unknown (expected: table_names)",
                "''|\"renmae\":{}|renmae: unknown (expected: rename)",
                "''|\"table_names\":[]|table_names: empty (expected: names, or no such field for all tables)",
                "?Dry-Run=files|\"rename\":{}|Dry-Run: unknown (expected: dry_run)",
                "?table=users|\"rename\":{}|table: has no effect here (expected: table_names in the body)"
            })
    void aMisspeltMisplacedOrEmptyNameReplacesNoTable(String query, String field, String error) {
        assertThat(node.post("/restore" + query, backupRequest("b1", "\"restore_mode\":\"overwrite\"," + field)))
                .isEqualTo(problem(400, error));
        assertThat(node.jobs("restore")).isEmpty();
    }

    @Test
    void otherUnknownNamesAreIgnoredAndNoTableNamesMeanAllUnlessTheyAreOverwritten() {
        String fields = "\"restore_mode\":\"skip_if_exists\",\"table_names\":[],\"comment\":\"drill\"";
        assertThat(node.post("/restore?dry_run=files&pretty", backupRequest("b1", fields)))
                .startsWith("200 ")
                .contains("\"orders\"", "\"users\"");
        assertThat(node.post("/backup?wait=0&trace=1&dry_run=false", backupRequest("b2")))
                .startsWith("202 ");
    }

    @Test
    void aRejectionNamesAllTablesThatExist() throws Exception {
        assertThat(post(backupRequest("b1")))
                .startsWith("409 ")
                .contains("Nothing was restored, since 2 of the tables exist: orders, users. ");
    }

    @Test
    void anExistingTableIsRejectedSkippedOrReplaced() throws Exception {
        node.tables.put("orders", Map.of("0/data/a", "changed"));
        node.tables.remove(USERS);
        assertThat(post(backupRequest("b1")))
                .isEqualTo(
                        problem(
                                409,
                                "Nothing was restored. Table 'orders' exists already, so it was not restored."
                                        + " To leave it as it is, set restore_mode to skip_if_exists."
                                        + " To replace it and lose its present data, set restore_mode to overwrite."
                                        + " To get the backup's data as well, restore the table under another name, if the application"
                                        + " allows further tables. The field rename of the request maps old names to new ones."));
        assertThat(post(backupRequest("b1", "\"restore_mode\":\"fail_if_exists\"")))
                .startsWith("409 ");
        assertThat(post(backupRequest("b1", "\"restore_mode\":\"FAIL\"")))
                .isEqualTo(
                        problem(400, "restore_mode: unknown (expected: fail_if_exists, skip_if_exists or overwrite)"));

        assertThat(statuses(restored(backupRequest("b1", "\"restore_mode\":\"skip_if_exists\""))))
                .containsExactly("orders skipped", "users completed");
        assertThat(node.tables.contents(ORDERS).orElseThrow()).containsEntry("shards/0/data/a", "changed");
        assertThat(statuses(restored(backupRequest("b1", "\"restore_mode\":\"overwrite\""))))
                .containsExactly("orders completed", "users completed");
        assertThat(node.tables.contents(ORDERS).orElseThrow()).containsEntry("shards/0/data/a", "alpha");
    }

    @Test
    void aTableIsRestoredUnderAnotherNameNextToTheOriginal() throws Exception {
        assertThat(statuses(
                        restored(backupRequest("b1", "\"table_names\":[\"users\"],\"rename\":{\"users\":\"users2\"}"))))
                .containsExactly("users2 completed");
        assertThat(node.tables.contents(new TableName("users2")).orElseThrow())
                .containsEntry("shards/0/data/c", "gamma");
        assertThat(node.tables.contents(USERS)).isPresent();
    }

    @Test
    void renameWithOverwriteReplacesNoTableThatItDoesNotName() throws Exception {
        String fields = "\"restore_mode\":\"overwrite\",\"rename\":{\"users\":\"users2\"}";
        String refusal = problem(
                400,
                "Nothing was restored, since the request would also replace tables that it does not name: orders."
                        + " The field rename does not select tables. List the tables to restore in table_names.");
        assertThat(post(backupRequest("b1", fields))).isEqualTo(refusal);
        assertThat(node.post("/restore?dry_run=true", backupRequest("b1", fields)))
                .isEqualTo(refusal);
        assertThat(node.jobs("restore")).isEmpty();

        assertThat(statuses(restored(backupRequest("b1", fields + ",\"table_names\":[\"orders\",\"users\"]"))))
                .containsExactly("orders completed", "users2 completed");
        node.tables.remove(ORDERS);
        assertThat(statuses(restored(backupRequest("b1", fields))))
                .containsExactly("orders completed", "users2 completed");
    }

    @Test
    void aMisspeltNameInRenameIsRejected() {
        String overwrite = "\"restore_mode\":\"overwrite\",";
        assertThat(post(backupRequest("b1", overwrite + "\"rename\":{\"user\":\"users2\"}")))
                .isEqualTo(problem(400, "rename: 'user' (expected: a table of the backup that this request restores)"));
        assertThat(post(backupRequest("b1", overwrite + "\"rename\":{\"users\":\"orders\"}")))
                .isEqualTo(problem(400, "rename: two tables to 'orders' (expected: a name of its own for each)"));
        assertThat(post(backupRequest("b1", "\"rename\":{\"users\":7}"))).startsWith("400 {\"error\":\"users: ");
        assertThat(post(backupRequest("b1", "\"rename\":{\"users\":\"\"}"))).startsWith("400 {\"error\":\"table: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"files", "metadata"})
    void aDryRunChangesNothing(String depth) throws Exception {
        node.tables.remove(ORDERS);
        assertThat(node.post("/restore?dry_run=" + depth, backupRequest("b1", "\"restore_mode\":\"skip_if_exists\"")))
                .matches(
                        "200 \\{\"job_id\":null,\"tables\":\\["
                                + "\\{\"name\":\"orders\",\"status\":\"triggered\",\"error\":null,\"replaces\":false},"
                                + "\\{\"name\":\"users\",\"status\":\"skipped\",\"error\":null,\"replaces\":false}],\"status\":\"checked\","
                                + "\"download_bytes\":\\d+,\"restored_bytes\":8192,\"usable_bytes\":null,\"estimated_seconds\":null}");
        assertThat(node.jobs("restore")).isEmpty();
        assertThat(node.plans.list()).isEmpty();
        assertThat(node.tables.contents(ORDERS)).isEmpty();
    }

    @Test
    void aDryRunTellsWhatTheRestoreWouldReplaceAndHowLongItTakes() throws Exception {
        node.tables.remove(ORDERS);
        node.tables.usableBytes(1_000_000);
        restored(backupRequest("b1", "\"restore_mode\":\"skip_if_exists\""));
        node.tables.remove(ORDERS);

        String response = node.post("/restore?dry_run=metadata", backupRequest("b1", "\"restore_mode\":\"overwrite\""));
        assertThat(response)
                .contains("\"orders\",\"status\":\"triggered\",\"error\":null,\"replaces\":false")
                .contains("\"users\",\"status\":\"triggered\",\"error\":null,\"replaces\":true")
                .contains("\"usable_bytes\":1000000")
                .containsPattern("\"estimated_seconds\":\\d+}$");
    }

    @Test
    void aDryRunOfAllDataIsAJob() {
        String response = node.post("/restore?dry_run=data", backupRequest("b1", "\"restore_mode\":\"overwrite\""));

        assertThat(response).startsWith("202 ").endsWith("Location: /api/v1/jobs/" + jobIdOf(response));
        JsonObject job = node.await(jobIdOf(response), "completed");
        assertThat(job.string("type")).isEqualTo("verify");
        assertThat(job.object("result").string("status")).isEqualTo("fine");
    }

    @Test
    void aDryRunRejectsWhatTheRestoreWouldReject() throws Exception {
        assertThat(node.post("/restore?dry_run=all", backupRequest("b1")))
                .isEqualTo(problem(400, "dry_run: unknown (expected: true, false, files, metadata or data)"));
        for (String depth : List.of("files", "metadata", "data")) {
            assertThat(node.post("/restore?dry_run=" + depth, backupRequest("b1")))
                    .startsWith("409 ");
            assertThat(node.post("/restore?dry_run=" + depth, backupRequest("b2")))
                    .startsWith("404 ");
        }
        assertThat(node.jobs("verify")).isEmpty();
    }

    @Test
    void everythingIsCheckedBeforeAnythingIsChanged() throws Exception {
        node.tables.remove(ORDERS);
        node.tables.remove(USERS);
        assertThat(post(backupRequest("b2")))
                .isEqualTo(
                        problem(
                                404,
                                "There is no backup 'b2' at this location. Check the location, and take the id from its list of backups."));
        assertThat(post(backupRequest("b1", "\"table_names\":[\"none\"]")))
                .isEqualTo(problem(400, "There is no table 'none' that is in the backup. Choose from: orders, users."));
        assertThat(post("{\"backup_id\":\"b1\",\"location\":\"s3://other/x\"}")).startsWith("403 ");
        node.tables.usableBytes(3);
        assertThat(post(backupRequest("b1"))).startsWith("507 {\"error\":\"The restore needs ");
        node.tables.usableBytes(Long.MAX_VALUE);
        node.store().delete(new ObjectName("shard-0-users-b1.tar.zst"));
        assertThat(post(backupRequest("b1")))
                .isEqualTo(
                        problem(
                                422,
                                "The file shard-0-users-b1.tar.zst of backup b1 is missing."
                                        + " Restore another backup, or put an intact copy of the file at the location and try again."));
        node.store().replace(new ObjectName("b1-cluster-metadata.json"), "{canary".getBytes(StandardCharsets.UTF_8));
        assertThat(post(backupRequest("b1"))).startsWith("422 ").doesNotContain("canary");

        assertThat(node.plans.list()).isEmpty();
        assertThat(node.jobs("restore")).isEmpty();
        assertThat(node.tables.contents()).isEmpty();
        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void anotherProductsBackupIs422() throws Exception {
        try (TestNode other = new TestNode(directory.resolve("other"))) {
            Backups backups = Backups.builder("n", "other", "1", other.tables, other.tables, directory.resolve("ops2"))
                    .root("s3://bucket")
                    .opener(location -> node.store().newClient())
                    .open();
            try (backups) {
                other.sidecar = new TestSidecar();
                other.backups = backups;
                backups.install(other.sidecar);
                other.sidecar.start();
                assertThat(other.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")))
                        .isEqualTo(
                                problem(
                                        422,
                                        "Backup 'b1' was made by the product 'kv-node', but this node is 'other'. Choose a backup of this product, or check the location."));
            }
        }
    }

    @Test
    void aTableOfARunningRestoreIsRejected() throws Exception {
        node.tables.remove(ORDERS);
        CountDownLatch release = new CountDownLatch(1);
        node.store().setHook(StoreHooks.blockingReads("shard-", release));
        String first = post(backupRequest("b1", "\"table_names\":[\"orders\"]"));
        assertThat(first).startsWith("202 ");
        assertThat(post(backupRequest("b1", "\"table_names\":[\"orders\"],\"restore_mode\":\"overwrite\"")))
                .isEqualTo(
                        problem(
                                409,
                                "Another restore of table 'orders' is still running. Wait for that restore, or cancel its job."));
        release.countDown();
        node.await(jobIdOf(first), "completed");
    }

    @Test
    void aPlanWhoseJobCannotBeRecordedIsRemoved() throws Exception {
        node.tables.remove(ORDERS);
        node.backups.close();

        assertThat(post(backupRequest("b1", "\"table_names\":[\"orders\"]")))
                .isEqualTo(problem(
                                503,
                                "The node is shutting down. Try again after its restart, or in a cluster ask another member.")
                        + " Retry-After: 5");
        assertThat(node.plans.list()).isEmpty();
    }

    @Test
    void aPlanIsRemovedIfItsWriteFails() throws Exception {
        node.tables.remove(ORDERS);
        node.plans.setListener(new StepListener() {
            @Override
            public void after(String step) throws IOException {
                if (step.equals("write plan")) {
                    throw new IOException("no reply");
                }
            }
        });
        assertThat(post(backupRequest("b1", "\"table_names\":[\"orders\"]"))).startsWith("503 ");
        node.plans.setListener(StepListener.NONE);
        assertThat(node.plans.list()).isEmpty();
        node.restart();
        assertThat(node.jobs("restore")).isEmpty();
    }

    @Test
    void exceptionsOfTheHostAreNotSentToClients() throws Exception {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("exists")) {
                    throw new IllegalArgumentException("canary: /var/secret");
                }
            }
        });
        assertThat(post(backupRequest("b1")))
                .startsWith("500 unexpected: "); // The dispatcher handles it, and sends no details to the client.
    }

    @Test
    void aRestoreWhoseTablesAllFailHasFailed() throws Exception {
        node.tables.remove(USERS);
        byte[] archive = "no archive".getBytes(StandardCharsets.UTF_8);
        ObjectName name = new ObjectName("shard-0-users-b1.tar.zst");
        int bytes = Math.toIntExact(node.store().stat(name).orElseThrow().bytes());
        node.store().replace(name, Arrays.copyOf(archive, bytes));
        String response = post(backupRequest("b1", "\"table_names\":[\"users\"]"));

        JsonObject job = node.await(jobIdOf(response), "failed");
        assertThat(job.string("last_error")).startsWith("No table was restored. ");
        assertThat(node.plans.list()).isEmpty();
        assertThat(node.sidecar.gates.get(0).isOpen()).isTrue();
        assertThat(node.post("/jobs/" + jobIdOf(response) + "/retry", "")).startsWith("200 ");
        node.await(jobIdOf(response), "failed");
    }

    @Test
    void aRestoreWithOneFailedTableIsPartial() throws Exception {
        node.tables.remove(USERS);
        node.tables.remove(ORDERS);
        ObjectName name = new ObjectName("shard-0-users-b1.tar.zst");
        int bytes = Math.toIntExact(node.store().stat(name).orElseThrow().bytes());
        node.store().replace(name, new byte[bytes]);

        JsonObject result = restored(backupRequest("b1"));
        assertThat(result.string("status")).isEqualTo("partial");
        assertThat(statuses(result)).containsExactly("orders completed", "users failed");
    }

    @Test
    void theStatusTellsOfAPartialRestoreForADayThoughOtherTablesAreRestored() throws Exception {
        node.tables.remove(USERS);
        node.tables.remove(ORDERS);
        ObjectName name = new ObjectName("shard-0-users-b1.tar.zst");
        node.store()
                .replace(
                        name,
                        new byte
                                [Math.toIntExact(
                                        node.store().stat(name).orElseThrow().bytes())]);
        restored(backupRequest("b1"));
        node.tables.remove(ORDERS);
        restored(backupRequest("b1", "\"table_names\":[\"orders\"]"));

        assertThat(node.sidecar.statusLines.get("restore").get()).contains("has not restored table users.");
        assertThat(node.get("/backups")).contains("\"partial_restore\":{\"job_id\":");

        node.clock.advance(Duration.ofHours(25));
        assertThat(node.sidecar.statusLines.get("restore").get()).isEmpty();
    }

    @Test
    void aPlanThatDoesNotFitIntoTheStateDirectoryIs507() throws Exception {
        MemoryPlanStore plans = new MemoryPlanStore();
        node.close();
        node.install(new TestSidecar(), builder -> builder.plans(plans));
        node.sidecar.start();
        plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("write plan")) {
                    throw new IOException("No space left on device");
                }
            }
        });
        assertThat(post(backupRequest("b1", "\"restore_mode\":\"overwrite\"")))
                .isEqualTo(
                        problem(
                                507,
                                "The job cannot be recorded, since the node's state directory is full. That is the local directory in which the application lets it record jobs, and the node's log has its path. Free space on that disk, or enlarge it."));
    }
}
