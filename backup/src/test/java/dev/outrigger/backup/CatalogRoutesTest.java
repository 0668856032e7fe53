package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.backup.TestNode.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogRoutesTest {

    private static final String LOCATION = "{\"location\":\"" + TEST_LOCATION + "\"}";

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

    private String list(String more) {
        return node.get("/backups?location=" + TEST_LOCATION + more);
    }

    @Test
    void backupsAreListedNewestFirst() throws Exception {
        node.backUp("b1");
        node.clock.advance(Duration.ofMinutes(1));
        node.backUp("b2");
        String first = listed("b1", "12:00", 1);
        String second = listed("b2", "12:01", 2);

        assertThat(list(""))
                .isEqualTo("200 {\"backups\":[" + second + "," + first + "],\"truncated\":false,\"next\":null}");
        String page = list("&limit=1");
        String next = json(page).string("next");
        assertThat(page).isEqualTo("200 {\"backups\":[" + second + "],\"truncated\":true,\"next\":\"" + next + "\"}");
        assertThat(list("&limit=1&cursor=" + next))
                .isEqualTo("200 {\"backups\":[" + first + "],\"truncated\":false,\"next\":null}");
    }

    private String listed(String id, String time, int sequence) throws Exception {
        long bytes = node.stored(id).manifest().orElseThrow().sizeBytes();
        return "{\"backup_id\":\"" + id + "\",\"timestamp\":\"2026-11-21T" + time
                + ":00.000Z\",\"tables\":[\"orders\",\"users\"],\"location\":\"" + TEST_LOCATION
                + "\",\"kv_node_version\":\"1.0\",\"status\":\"completed\",\"verified_at\":null,\"proven_at\":null,\"proven_by\":null,\"size_bytes\":"
                + bytes + ",\"added_bytes\":" + bytes
                + ",\"series\":null,\"writer\":\"node-1\",\"sequence\":" + sequence
                + ",\"rule\":null,\"retention\":\"stays: no retention rule applies to it\",\"encrypted\":false,\"recipients\":[],\"key_missing\":false,\"locked_until\":null,\"restores\":[]}";
    }

    @Test
    void aDeletionAtAFullLocationIsNotToldToDeleteBackups() {
        node.backUp("b1");
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                throw new StoreFullException("The bucket is full", Location.parse(TEST_LOCATION), new IOException());
            }
        });

        assertThat(node.delete("/backups/b1?last=true&location=" + TEST_LOCATION))
                .startsWith("507 ")
                .contains("Raise the quota", "deletion of a backup needs a little free space", "remove by hand")
                .doesNotContainIgnoringCase("delete old");
    }

    @Test
    void aMalformedRequestIs400() {
        assertThat(node.get("/backups?cursor=x"))
                .isEqualTo(problem(400, "cursor: without a location (expected: the location of the page before)"));
        assertThat(list("&limit=0")).startsWith("400 ");
        assertThat(list("&limit=1001")).startsWith("400 ");
        assertThat(list("&cursor=x"))
                .isEqualTo(
                        problem(400, "cursor: malformed (expected: the value of the field next in the previous page)"));
        assertThat(node.get("/backups/..?location=" + TEST_LOCATION)).startsWith("400 {\"error\":\"backup_id: ");
        assertThat(node.delete("/backups/cluster?location=" + TEST_LOCATION))
                .startsWith("400 {\"error\":\"backup_id: ");
        assertThat(node.post("/backups/b1/verify", "{\"location\":1}"))
                .isEqualTo(problem(400, "location: a number (expected: a text)"));
        assertThat(node.post("/gc", "[]")).startsWith("400 ");
        assertThat(node.get("/backups?location=s3://other/x")).startsWith("403 ");
        assertThat(node.post("/gc", "{\"location\":\"s3://other/x\"}")).startsWith("403 ");
    }

    @Test
    void anInvalidFlagDeletesNothing() throws Exception {
        node.backUp("b1");
        assertThat(node.delete("/backups/b1?unfinished=1&location=" + TEST_LOCATION))
                .isEqualTo(problem(400, "unfinished: unknown (expected: true or false)"));
        assertThat(node.post("/gc?dry_run=yes", LOCATION))
                .isEqualTo(problem(400, "dry_run: unknown (expected: true or false)"));
        assertThat(node.delete("/backups/b1?last=true&dryrun=true&location=" + TEST_LOCATION))
                .isEqualTo(problem(400, "dryrun: unknown (expected: dry_run)"));
        assertThat(node.post("/backups/b1/verify?dry_run=true", LOCATION)).startsWith("400 ");
        assertThat(node.stored("b1").manifest()).isPresent();
        assertThat(node.jobs("gc")).isEmpty();
    }

    @Test
    void aBackupIsReturnedWithItsLastVerification() {
        node.backUp("b1");
        assertThat(node.get("/backups/b2?location=" + TEST_LOCATION))
                .isEqualTo(
                        problem(
                                404,
                                "There is no backup 'b2' at this location. Check the location, and take the id from its list of backups."));
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION))
                .startsWith("200 {\"manifest\":{\"format_version\":1,")
                .endsWith(
                        ",\"verification\":null,\"retention\":\"stays: no retention rule applies to it\",\"restores\":[]}");

        String response = node.post("/backups/b1/verify", LOCATION);
        String job = jobIdOf(response);
        assertThat(response)
                .isEqualTo("202 {\"backup_id\":\"b1\",\"job_id\":\"" + job + "\",\"status\":\"running\"}"
                        + " Location: /api/v1/jobs/" + job);
        node.await(job, "completed");
        String token = json(node.get("/backups/b1?location=" + TEST_LOCATION))
                .object("manifest")
                .string("token");
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION))
                .endsWith(
                        ",\"verification\":{\"verified_at\":\"2026-11-21T12:00:00.000Z\",\"node\":\"node-1\","
                                + "\"backup_id\":\"b1\",\"token\":\"" + token
                                + "\",\"status\":\"fine\",\"fine\":5,\"missing\":0,\"corrupt\":0,\"findings\":[]},\"retention\":\"stays: no retention rule applies to it\",\"restores\":[]}");
        assertThat(list("")).contains("\"status\":\"completed\",\"verified_at\":\"2026-11-21T12:00:00.000Z\"");
    }

    @Test
    void aManifestWithAWrongSignatureIs422AndListedAsCorrupt() throws Exception {
        node.backUp("b1");
        node.store().replace(new ObjectName("b1-cluster-metadata.json"), "{canary".getBytes(UTF_8));

        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION))
                .startsWith("422 ")
                .doesNotContain("canary");
        assertThat(node.post("/backups/b1/verify", LOCATION)).startsWith("422 ");
        assertThat(list(""))
                .isEqualTo(
                        "200 {\"backups\":[{\"backup_id\":\"b1\",\"timestamp\":null,\"tables\":[],\"location\":\""
                                + TEST_LOCATION
                                + "\",\"status\":\"corrupt\",\"verified_at\":null,\"proven_at\":null,\"proven_by\":null,\"size_bytes\":null,"
                                + "\"added_bytes\":null,\"series\":null,\"writer\":null,\"sequence\":null,\"rule\":null,\"retention\":"
                                + "\"no retention rule deletes a backup while the manifest of b1 is unreadable\",\"encrypted\":null,\"recipients\":[],\"key_missing\":false,\"locked_until\":null,\"restores\":[]}],\"truncated\":false,\"next\":null}");
    }

    @Test
    void aDeletedBackupDisappearsAtOnceAndItsFilesSoon() throws Exception {
        node.backUp("b1");
        CountDownLatch release = new CountDownLatch(1);
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.DELETE) {
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        String response = node.delete("/backups/b1?last=true&location=" + TEST_LOCATION);
        String job = jobIdOf(response);
        assertThat(response)
                .isEqualTo("202 {\"backup_id\":\"b1\",\"job_id\":\"" + job + "\",\"status\":\"deleting\"}"
                        + " Location: /api/v1/jobs/" + job);
        assertThat(list("")).isEqualTo("200 {\"backups\":[],\"truncated\":false,\"next\":null}");
        assertThat(node.get("/backups/b1?location=" + TEST_LOCATION)).startsWith("404 ");
        assertThat(node.post("/restore", backupRequest("b1"))).startsWith("404 ");
        release.countDown();

        JsonObject result = node.await(job, "completed").object("result");
        assertThat(result.optionalStrings("deleted").orElseThrow()).containsExactly("b1");
        assertThat(result.longValue("files")).isEqualTo(5);
        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty();
        assertThat(node.delete("/backups/b1?location=" + TEST_LOCATION)).startsWith("404 ");
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @Test
    void theLastGoodCopyOfATableIsDeletedOnlyIfTheRequestSaysSo() {
        node.backUp("b1");
        assertThat(node.delete("/backups/b1?location=" + TEST_LOCATION))
                .isEqualTo(
                        problem(
                                409,
                                "Backup 'b1' is not deleted, since it has the last good copy of table orders"
                                        + ". In all, it has the last good copy of 2 tables: orders, users. Make and verify a newer backup first. With last=true it is deleted all the same, and that copy may be lost for good."));
        assertThat(node.jobs("gc")).isEmpty();
        node.backUp("b2");
        assertThat(node.delete("/backups/b1?location=" + TEST_LOCATION)).startsWith("202 ");
        assertThat(node.delete("/backups/b2?location=" + TEST_LOCATION)).startsWith("409 ");
        assertThat(node.delete("/backups/b2?last=true&location=" + TEST_LOCATION))
                .startsWith("202 ");
    }

    @Test
    void aDryRunOfADeletionCountsWhatItWouldRemove() throws Exception {
        node.backUp("b1");
        String path = "/backups/b1?location=" + TEST_LOCATION;
        assertThat(node.delete(path + "&dry_run=true")).startsWith("409 ");
        String response = node.delete(path + "&last=true&dry_run=true");
        assertThat(response).startsWith("202 ").contains("\"status\":\"running\"");
        JsonObject tried = node.await(jobIdOf(response), "completed").object("result");
        assertThat(node.get(path)).startsWith("200 ");

        JsonObject removed = node.await(jobIdOf(node.delete(path + "&last=true")), "completed")
                .object("result");
        assertThat(tried.optionalStrings("deleted")).isEqualTo(removed.optionalStrings("deleted"));
        assertThat(tried.longValue("files"))
                .isEqualTo(removed.longValue("files"))
                .isEqualTo(5);
        assertThat(tried.longValue("bytes")).isEqualTo(removed.longValue("bytes"));
        assertThat(node.delete(path + "&dry_run=true")).startsWith("404 ");
    }

    @Test
    void backupsThatAWriterBeginsAfterTheRequestToDeleteItsBackupsStay() throws Exception {
        node.backUp("b1");
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.LIST && name.isEmpty()) { // Only the job lists everything.
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });
        String job = jobIdOf(node.delete("/backups?writer=node-1&own=true&last=true&location=" + TEST_LOCATION));
        Awaitility.await().until(() -> node.job(job).longValue("waits") > 0);
        assertThat(node.backUp("b2")).startsWith("200 ");
        node.store().setHook(StoreHooks.NONE);
        node.advance(Duration.ofMinutes(10));
        node.await(job, "completed");
        assertThat(json(list("")).objects("backups"))
                .extracting(backup -> backup.string("backup_id"))
                .containsExactly("b2");
    }

    @Test
    void aDeletionThatCannotBeRecordedCanBeRepeated() throws Exception {
        node.backUp("b1");
        node.backups.close();
        assertThat(node.delete("/backups/b1?last=true&location=" + TEST_LOCATION))
                .startsWith("503 ")
                .endsWith("Retry-After: 5");
        node.restart();
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(node.stored("b1").namesWithoutTombstone()).isEmpty());
    }

    @Test
    void anOperatorCanRemoveTheFilesOfADeadWriter() throws Exception {
        assertThat(node.delete("/backups/b1?unfinished=true&location=" + TEST_LOCATION))
                .isEqualTo(
                        problem(
                                404,
                                "There is no unfinished backup 'b1' at this location. Check id and location, or leave out unfinished=true to delete a finished backup."));
        try (TestNode other = new TestNode(directory.resolve("other"))) {
            Backups backups = Backups.builder(
                            "node-2", "kv-node", "1.0", other.tables, other.tables, directory.resolve("ops2"))
                    .root("s3://bucket")
                    .opener(location -> node.store())
                    .open();
            other.sidecar = new TestSidecar();
            other.backups = backups;
            backups.install(other.sidecar);
            other.sidecar.start();
            node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b1-cluster-metadata.json"));
            String job = jobIdOf(other.post("/backup?wait=0", backupRequest("b1")));
            Awaitility.await()
                    .until(() -> other.job(job).optionalString("last_error").isPresent());
            node.store().setHook(StoreHooks.NONE);
            assertThat(other.delete("/backups/b1?unfinished=true&location=" + TEST_LOCATION))
                    .isEqualTo(problem(
                            409, "Backup 'b1' is still being written by a job of this node. Cancel that job instead."));
        }
        String gc = node.post("/gc", LOCATION);
        assertThat(node.await(jobIdOf(gc), "completed").object("result").optionalStrings("given_up"))
                .hasValueSatisfying(ids -> assertThat(ids).isEmpty());
        String response = node.delete("/backups/b1?unfinished=true&location=" + TEST_LOCATION);
        assertThat(response).startsWith("202 ").contains("\"status\":\"deleting\"");
        assertThat(node.await(jobIdOf(response), "completed").object("result").optionalStrings("given_up"))
                .hasValueSatisfying(ids -> assertThat(ids).containsExactly("b1"));
        assertThat(node.backUp("b1")).startsWith("200 ");
    }

    @Test
    void aGarbageCollectionCountsOrRemovesFiles() throws Exception {
        node.store().putIfAbsent(new ObjectName("shard-0-users-lost.tar.zst"), "orphan".getBytes(UTF_8));
        String response = node.post("/gc?dry_run=true", LOCATION);
        String job = jobIdOf(response);

        assertThat(response)
                .isEqualTo("202 {\"job_id\":\"" + job + "\",\"status\":\"running\"} Location: /api/v1/jobs/" + job);
        JsonObject result = node.await(job, "completed").object("result");
        assertThat(result.longValue("orphans")).isEqualTo(1);
        assertThat(node.stored("lost").names()).containsExactly("shard-0-users-lost.tar.zst");
    }
}
