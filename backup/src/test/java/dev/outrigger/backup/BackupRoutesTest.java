package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static dev.outrigger.backup.TestNode.responseText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRoutesTest {

    @TempDir
    Path directory;

    private TestNode node;
    private final CountDownLatch release = new CountDownLatch(1);

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory).start();
    }

    @AfterEach
    void close() throws Exception {
        release.countDown();
        node.close();
    }

    /** Blocks every backup before its first table, until the test releases it. */
    private void holdBackups() {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("snapshot")) {
                    hold();
                }
            }
        });
    }

    private void hold() throws IOException {
        try {
            release.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    private void failing(MemoryStore.Operation operation, IOException failure) {
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation begun, String name) throws IOException {
                if (begun == operation) {
                    throw failure;
                }
            }
        });
    }

    private Response submit(String body) {
        return node.send(Method.POST, "/backup", body);
    }

    private String post(String body) {
        return node.post("/backup", body);
    }

    @Test
    void theResponseArrivesWhenTheJobEndsAndListsEachTable() {
        String response = awaitResponse(submit(backupRequest("b1")));

        assertThat(response)
                .isEqualTo("200 {\"backup_id\":\"b1\",\"job_id\":\"" + jobIdOf(response) + "\",\"tables\":["
                        + "{\"name\":\"orders\",\"status\":\"completed\",\"error\":null},"
                        + "{\"name\":\"users\",\"status\":\"completed\",\"error\":null}],\"status\":\"completed\"}");
        assertThat(node.job(jobIdOf(response)).object("result").string("status"))
                .isEqualTo("completed");
        assertThat(node.sidecar.loop.delays()).isEmpty();
    }

    @Test
    void tablesAreListedInTheRequestedOrder() {
        String response =
                awaitResponse(submit(backupRequest("b1", "\"table_names\":[\"users\",\"orders\",\"users\"]")));

        assertThat(response)
                .isEqualTo("200 {\"backup_id\":\"b1\",\"job_id\":\"" + jobIdOf(response) + "\",\"tables\":["
                        + "{\"name\":\"users\",\"status\":\"completed\",\"error\":null},"
                        + "{\"name\":\"orders\",\"status\":\"completed\",\"error\":null}],\"status\":\"completed\"}");
    }

    @Test
    void aTableThatDoesNotExistIs404AndNothingIsWritten() throws Exception {
        String response = awaitResponse(submit(backupRequest("b1", "\"table_names\":[\"users\",\"none\"]")));

        assertThat(response)
                .isEqualTo(problem(404, "There is no table 'none' to back up. Choose from: orders, users."));
        assertThat(node.jobs("backup")).isEmpty();
        assertThat(node.stored("b1").names()).isEmpty();
    }

    @Test
    void aBackupWhoseTablesAllFailIs500WithTheSameBody() throws Exception {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("snapshot")) {
                    throw new IOException("canary");
                }
            }
        });
        String response = awaitResponse(submit(backupRequest("b1", "\"table_names\":[\"users\"]")));

        assertThat(response)
                .isEqualTo("500 {\"backup_id\":\"b1\",\"job_id\":\"" + jobIdOf(response) + "\",\"tables\":["
                        + "{\"name\":\"users\",\"status\":\"failed\",\"error\":\"Cannot take or read the snapshot of table users. "
                        + TableException.SEE_LOG + "\"}],"
                        + "\"status\":\"failed\"}");
        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
        node.tables.setListener(StepListener.NONE);
        assertThat(awaitResponse(submit(backupRequest("b1")))).startsWith("200 ");
    }

    @Test
    void aClientThatDoesNotWaitGetsThePathOfTheJob() {
        for (String how : List.of("?wait=0", "")) {
            String id = how.isEmpty() ? "b1" : "b0";
            TestRequest request = TestRequest.of(Method.POST, "/api/v1/backup" + how, backupRequest(id));
            String response = responseText(node.sidecar.send(
                    how.isEmpty() ? request.header("Prefer", "wait=3, Respond-Async; x=1") : request));

            assertThat(response)
                    .isEqualTo("202 {\"backup_id\":\"" + id + "\",\"job_id\":\"" + jobIdOf(response)
                            + "\",\"tables\":[],\"status\":\"running\"} Location: /api/v1/jobs/" + jobIdOf(response));
            node.await(jobIdOf(response), "completed");
        }
    }

    @Test
    void thePathOfTheJobContainsThePathPrefix() throws Exception {
        node.close();
        node.install(new TestSidecar("/ops"));
        node.sidecar.start();
        String response = responseText(
                node.sidecar.send(TestRequest.of(Method.POST, "/api/v1/backup?wait=0", backupRequest("b1"))));

        assertThat(response).endsWith(" Location: /ops/api/v1/jobs/" + jobIdOf(response));
    }

    @Test
    void aClientThatHasWaitedLongEnoughGetsARunningJob() {
        holdBackups();
        Response response = node.send(Method.POST, "/backup?wait=7", backupRequest("b1"));
        assertThat(responseText(response)).isEqualTo("not yet");
        assertThat(node.sidecar.loop.delays()).containsExactly(Duration.ofSeconds(7));

        node.sidecar.loop.runAll();
        assertThat(responseText(response)).startsWith("202 ").contains("\"status\":\"running\"");
        release.countDown();
        node.await(jobIdOf(responseText(response)), "completed");
    }

    @Test
    void aDisconnectedClientLeavesOnlyItsJob() {
        holdBackups();
        Response response = submit(backupRequest("b1"));
        assertThat(node.sidecar.loop.delays()).containsExactly(Duration.ofMinutes(10));
        ((AsyncResponse) response).onDisconnect().run();

        assertThat(node.sidecar.loop.delays()).isEmpty();
        release.countDown();
        node.await(node.jobs("backup").get(0).string("id"), "completed");
    }

    @Test
    void whenTheQueueClosesTheClientGetsARunningJobThatContinuesAtTheNextStart() throws Exception {
        holdBackups();
        Response response = submit(backupRequest("b1"));
        Thread closing = new Thread(() -> node.backups.close());
        closing.start();
        release.countDown();
        closing.join();

        assertThat(awaitResponse(response)).startsWith("20");
        assertThat(node.sidecar.loop.delays()).isEmpty();
        node.restart();
        node.await(node.jobs("backup").get(0).string("id"), "completed");
        assertThat(node.stored("b1").manifest()).isPresent();
    }

    @Test
    void whenTheLaneIsClosedTheClientGetsARunningJob() {
        holdBackups();
        Response response = submit(backupRequest("b1"));
        node.sidecar.laneClosed = true;
        release.countDown();

        assertThat(awaitResponse(response)).startsWith("202 ");
    }

    @Test
    void aMalformedRequestIs400() {
        assertThat(responseText(node.sidecar.send(TestRequest.of(Method.POST, "/api/v1/backup", backupRequest("b1"))
                        .withOnlyHeader("Accept", "*/*"))))
                .isEqualTo(problem(415, "Send the body as JSON, with the header 'Content-Type: application/json'."));
        assertThat(post(backupRequest("../b1"))).startsWith("400 {\"error\":\"backup_id: ");
        assertThat(post("{\"backup_id\":\"b1\",\"location\":\"https://bucket/x\"}"))
                .startsWith("400 {\"error\":\"location: ");
        assertThat(post(backupRequest("b1", "\"table_names\":[7]"))).startsWith("400 {\"error\":\"table_names: ");
        assertThat(post(backupRequest("b1", "\"table_names\":[\"\"]"))).startsWith("400 {\"error\":\"table: ");
        assertThat(node.post("/backup?wait=-1", backupRequest("b1"))).startsWith("400 ");
        assertThat(node.post("/backup?wait=3601", backupRequest("b1"))).startsWith("400 ");
        assertThat(node.jobs("backup")).isEmpty();
    }

    private static String names(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "\"" + Integer.toString(i, 36) + "\"")
                .collect(Collectors.joining(",", "\"table_names\":[", "]"));
    }

    @Test
    void moreTablesThanAJobCanRecordAre400() {
        assertThat(post(backupRequest("b1", names(10_001))))
                .isEqualTo(problem(400, "table_names: 10001 (expected: <= 10000)"));
        String longNames = IntStream.range(0, 690)
                .mapToObj(i -> "\"" + "t".repeat(88) + "-" + i + "\"")
                .collect(Collectors.joining(",", "\"table_names\":[", "]"));
        assertThat(post(backupRequest("b1", longNames)))
                .isEqualTo(problem(
                        400,
                        "The 690 names in table_names are too long for one job."
                                + " Name fewer tables, or leave out table_names to back up all."));
    }

    @Test
    @Tag("slow")
    void aResultThatIsTooLargeListsFailedTablesFirst() throws Exception {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("list tables")) {
                    throw new IOException("not now");
                }
            }
        });
        String failed = awaitResponse(submit(backupRequest("b1", names(8_000))));
        assertThat(failed).startsWith("500 ").contains("\"status\":\"failed\",\"omitted\":");
        String partial =
                awaitResponse(submit(backupRequest("b2", names(8_000).replace("\"zz\"", "\"orders\",\"users\""))));
        int response = json(partial).objects("tables").size();
        assertThat(json(partial).string("status")).isEqualTo("partial");
        assertThat(json(partial).objects("tables"))
                .allMatch(table -> table.string("status").equals("failed"));
        assertThat(json(partial).longValue("omitted")).isEqualTo(8_001 - response);
        assertThat(node.stored("b2").names()).hasSize(7);
    }

    @Test
    void aLocationOutsideTheRootsIs403() {
        assertThat(post("{\"backup_id\":\"b1\",\"location\":\"s3://other/x\"}"))
                .isEqualTo(
                        problem(
                                403,
                                "The location s3://other/x is not allowed on this node. Use a location at or under one of these: s3://bucket."
                                        + " To allow another one, list it together with these in the setting backup-roots, and restart the node."));
    }

    @Test
    void anExistingIdIs409() {
        node.backUp("b1");
        assertThat(post(backupRequest("b1")))
                .isEqualTo(problem(409, "Backup 'b1' exists already at this location. Choose another id."));
    }

    @Test
    void theIdOfARunningBackupIs409() {
        holdBackups();
        submit(backupRequest("b1"));
        submit(backupRequest("b2"));

        String expected = " is being written by a job of this node. Wait for that job, or choose another id.";
        assertThat(post(backupRequest("b1"))).isEqualTo(problem(409, "Backup 'b1'" + expected));
        assertThat(post(backupRequest("b2"))).isEqualTo(problem(409, "Backup 'b2'" + expected));
    }

    @Test
    void aConflictThatTheJobFindsIs409() throws Exception {
        holdBackups();
        Response waiting = submit(backupRequest("b0"));
        Response second = submit(backupRequest("b1"));
        // Another node has made the backup.
        try (TestNode other = new TestNode(directory.resolve("other"))) {
            other.install(
                    new TestSidecar(),
                    builder -> builder.opener(location -> node.store().newClient()));
            other.sidecar.start();
            assertThat(other.backUp("b1")).startsWith("200 ");
        }
        release.countDown();

        assertThat(awaitResponse(waiting)).startsWith("200 ");
        assertThat(awaitResponse(second))
                .isEqualTo(problem(
                        409, "The id 'b1' belongs to a backup of 2026-11-21 12:00:00 UTC. Choose another backup_id."));
    }

    @Test
    void theResponseForACanceledJobIsThatOfAFailedOne() {
        holdBackups();
        Response running = submit(backupRequest("b0"));
        Response waiting = submit(backupRequest("b1", "\"table_names\":[\"users\"]"));
        String job = node.jobs("backup").get(0).string("id");
        assertThat(node.post("/jobs/" + job + "/cancel", "")).startsWith("200 ");

        assertThat(awaitResponse(waiting))
                .isEqualTo("500 {\"backup_id\":\"b1\",\"job_id\":\"" + job + "\",\"tables\":["
                        + "{\"name\":\"users\",\"status\":\"failed\",\"error\":\"canceled\"}],\"status\":\"failed\"}");
        assertThat(responseText(running)).isEqualTo("not yet");
    }

    @Test
    void anUnavailableStoreIs503() {
        failing(
                MemoryStore.Operation.STAT,
                new StoreException(
                        StoreException.Kind.WAIT, new Diagnosis("no answer", ""), "canary: /var/secret", null));
        assertThat(post(backupRequest("b1")))
                .isEqualTo(problem(503, "Because of an error, the store of backups is not available. no answer.")
                        + " Retry-After: 5");
    }

    @Test
    void theResponseHasTheReasonOfAJobThatBeganNoTable() {
        failing(MemoryStore.Operation.PUT_IF_ABSENT, MemoryStore.refusal("403 AccessDenied"));
        String response = awaitResponse(submit(backupRequest("b1")));
        assertThat(response)
                .isEqualTo("500 {\"backup_id\":\"b1\",\"job_id\":\"" + jobIdOf(response) + "\",\"tables\":[],"
                        + "\"status\":\"failed\","
                        + "\"error\":\"403 AccessDenied.\"}");
    }

    @Test
    void anUnusableStateDirectoryIsNamed() throws IOException {
        Files.move(directory.resolve("ops/tasks"), directory.resolve("moved"));
        assertThat(post(backupRequest("b1")))
                .isEqualTo(
                        problem(
                                500,
                                "The node cannot use its state directory: it does not exist. Check the path, and that its volume is mounted."));
    }

    @Test
    void aFullStoreIs507() {
        failing(
                MemoryStore.Operation.PROBE,
                new StoreFullException("writing", Location.parse("/canary/var/secret"), new IOException()));
        assertThat(post(backupRequest("b1")))
                .isEqualTo(
                        problem(
                                507,
                                "writing. Enlarge the disk or its quota, or remove other files from it. Even the deletion of a backup needs a little free space."));
    }

    @Test
    void aStoreWithoutConditionalWritesIs501() throws Exception {
        node.close();
        node.install(
                new TestSidecar(), builder -> builder.opener(location -> new StoreWithoutConditionalPut(node.store())));
        node.sidecar.start();

        assertThat(post(backupRequest("b1")))
                .startsWith("501 {\"error\":\"The store at " + TEST_LOCATION + " has no conditional writes.");
        node.close();
        node.install(
                new TestSidecar(),
                builder -> builder.opener(location -> new StoreWithoutConditionalPut(node.store()))
                        .allowUnconditionalStore());
        node.sidecar.start();
        assertThat(node.backUp("b1")).startsWith("200 ");
        assertThat(node.stored("b1").manifest().orElseThrow().capabilities())
                .isEqualTo(new StoreCapabilities(false, true));
    }

    @Test
    void requestsBeforeTheStartAndDuringTheDrainAreRejected() throws Exception {
        node.close();
        node.install(new TestSidecar(), BackupsBuilder::startedByHost);
        node.sidecar.start();
        assertThat(post(backupRequest("b1")))
                .isEqualTo(problem(503, "The node is starting, and takes no jobs yet. Try again in a few seconds.")
                        + " Retry-After: 5");
        assertThat(node.get("/backups?location=" + TEST_LOCATION))
                .isEqualTo("200 {\"backups\":[],\"truncated\":false,\"next\":null}");
        node.backups.start();
        node.backups.start();
        assertThat(node.backUp("b1")).startsWith("200 ");

        node.sidecar.lifecycle = Lifecycle.DRAINING;
        String draining = problem(
                        503,
                        "The node is draining, and starts no job. End the drain, or in a cluster ask another member.")
                + " Retry-After: 5";
        assertThat(post(backupRequest("b2"))).isEqualTo(draining);
        assertThat(node.post("/restore", backupRequest("b1"))).isEqualTo(draining);
        assertThat(node.post("/backups/b1/verify", "{\"location\":\"" + TEST_LOCATION + "\"}"))
                .isEqualTo(draining);
        assertThat(node.delete("/backups/b1?location=" + TEST_LOCATION)).isEqualTo(draining);
        assertThat(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")).isEqualTo(draining);
        assertThat(node.get("/backups?location=" + TEST_LOCATION))
                .startsWith("200 ")
                .contains("\"b1\"");
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).startsWith("200 ");
        String job = node.jobs("backup").get(0).string("id");
        assertThat(node.post("/jobs/" + job + "/cancel", "")).startsWith("409 ");
    }

    @Test
    void requestsAfterCloseAre503() {
        node.backups.close();
        assertThat(post(backupRequest("b1")))
                .isEqualTo(problem(
                                503,
                                "The node is shutting down. Try again after its restart, or in a cluster ask another member.")
                        + " Retry-After: 5");
        assertThat(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}"))
                .isEqualTo(problem(
                                503,
                                "The node is shutting down. Try again after its restart, or in a cluster ask another member.")
                        + " Retry-After: 5");
    }

    @Test
    void theResponseForAFailureOfTheHostIsThatOfAFailedBackup() {
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("snapshot")) {
                    throw new IllegalArgumentException("canary: /var/secret");
                }
            }
        });
        assertThat(awaitResponse(submit(backupRequest("b1"))))
                .startsWith("500 ")
                .contains(
                        "\"error\":\"Cannot take or read the snapshot of table users. " + TableException.SEE_LOG + "\"")
                .doesNotContain("canary");
    }
}
