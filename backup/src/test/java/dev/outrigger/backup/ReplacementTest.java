package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node loses its disk, and starts again with empty tables and a new state directory. */
@Tag("integration")
class ReplacementTest {

    private static final String AT_LOCATION = "?location=" + TEST_LOCATION;
    private static final String HELD =
            "stays: this node does not remember making it. No retention rule deletes it until the"
                    + " replacement notice is dismissed with DELETE /api/v1/replacement, or ends with a restore";

    @TempDir
    Path directory;

    private TestNode node;
    private volatile boolean mounted;
    private UnaryOperator<BackupsBuilder> settings = ReplacementTest::keepOne;

    private static BackupsBuilder keepOne(BackupsBuilder builder) {
        return builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(1));
    }

    @BeforeEach
    void makeABackupWithData() throws IOException {
        node = new TestNode(directory, builder -> settings.apply(builder)).start();
        node.tables.put(
                "orders",
                Map.of("0/data/a", new Random(1).longs(200).boxed().toList().toString()));
        backUp("real");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private void loseTheDisk() throws Exception {
        node.close();
        TestFiles.remove(directory.resolve("ops"));
        node.tables.put("orders", Map.of("0/data/a", ""));
        node.tables.put("users", Map.of("0/data/c", ""));
        node.clock.advance(Duration.ofHours(1));
        node.start();
    }

    private void backUp(String... ids) {
        for (String id : ids) {
            node.clock.advance(Duration.ofSeconds(1));
            assertThat(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, "\"rule\":\"default\""))))
                    .startsWith("200 ");
        }
        cleanUp();
    }

    private void cleanUp() {
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
    }

    private void restore(String id, String more) {
        node.await(
                jobIdOf(node.post("/restore", backupRequest(id, "\"restore_mode\":\"overwrite\"" + more))),
                "completed");
    }

    private List<String> ids() {
        cleanUp();
        return json(node.get("/backups" + AT_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    private String orders() throws IOException {
        return node.tables.contents(new TableName("orders")).orElseThrow().get("shards/0/data/a");
    }

    private String note() {
        return node.sidecar.statusLines.get("note").get();
    }

    /** Does what the health monitor and time do, until a condition holds. */
    private void search(ThrowingRunnable condition) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(() -> {
                    node.clock.advance(Duration.ofSeconds(2));
                    node.sidecar.checks.get("backup-state").check();
                    condition.run();
                });
    }

    private void awaitNotice(String part) {
        search(() -> assertThat(note()).contains(part));
    }

    private void awaitNothingFound() {
        search(() -> assertThat(node.get("/replacement")).contains("\"clear\":[\"s3://bucket\",\"" + TEST_LOCATION));
        assertThat(note()).isEmpty();
    }

    @Test
    void emptyBackupsDoNotPushOutTheRealOneUntilItIsRestored() throws Exception {
        String data = orders();
        loseTheDisk();
        backUp("empty-1", "empty-2"); // Before any search has run.
        node.restart();
        assertThat(ids()).containsExactly("empty-2", "real");
        assertThat(json(node.get("/backups/real" + AT_LOCATION)).string("retention"))
                .isEqualTo(HELD);
        assertThat(node.delete("/backups/real" + AT_LOCATION))
                .startsWith("409 ")
                .contains("last=true");

        awaitNotice("If node-1 has lost its tables, restore its backup real (");
        assertThat(note()).containsPattern("\\(made [0-9-]+ [0-9:]+ UTC, \\d+ tables?, [0-9.]+ k?B, at ");
        assertThat(note()).contains("dismiss this notice with DELETE /api/v1/replacement.");
        JsonObject overview = json(node.get("/backups"));
        assertThat(overview.string("writer")).isEqualTo("node-1");
        assertThat(overview.objects("backups").get(1).string("retention")).isEqualTo(HELD);
        assertThat(overview.object("replacement").string("message")).isEqualTo(note());
        assertThat(overview.object("replacement").objects("backups"))
                .extracting(backup -> backup.string("backup_id"))
                .containsExactly("real");
        assertThat(node.sidecar.checks.get("backup-state").check()).isEqualTo(HealthResult.healthy());
        assertThat(node.sidecar.checks.get("backup-latest").check()).isEqualTo(HealthResult.healthy());
        assertThat(node.sidecar.gates).allMatch(ReadinessGate::isOpen);

        restore("real", "");
        assertThat(orders()).isNotEmpty().isEqualTo(data);
        assertThat(note()).isEmpty();
        assertThat(node.restart().get("/replacement")).isEqualTo("200 {\"replacement\":null,\"state\":null}");
        node.clock.advance(AFTER_RESTORE);
        backUp("real-2");
        assertThat(ids()).containsExactly("real-2");
    }

    @Test
    void theRestoredBackupStaysUntilANewerOneHasItsData() throws Exception {
        loseTheDisk();
        backUp("empty");
        restore("real", "");
        assertThat(ids()).containsExactly("empty", "real");

        loseTheDisk();
        backUp("empty-2", "empty-3");
        assertThat(ids()).containsExactly("empty-3", "empty", "real");
        restore("real", "");
        node.clock.advance(AFTER_RESTORE);
        backUp("real-2");
        assertThat(ids()).containsExactly("real-2");
        assertThat(node.store().list("node-1~hold~", "", 10)).isEmpty();
    }

    @Test
    void onlyARestoreOfAllOlderTablesEndsTheNote() throws Exception {
        loseTheDisk();
        backUp("empty");
        awaitNotice("real");
        restore("empty", "");
        restore("real", ",\"rename\":{\"orders\":\"o\",\"users\":\"u\"}");
        restore("real", ",\"table_names\":[\"users\"]");
        node.restart();
        awaitNotice("real");
        assertThat(ids()).contains("real");

        restore("real", ",\"table_names\":[\"orders\"]");
        assertThat(note()).isEmpty();
    }

    @Test
    void theRestoreOfABackupOfOneTableDoesNotReleaseTheOthers() throws Exception {
        node.clock.advance(Duration.ofSeconds(1));
        awaitResponse(node.send(Method.POST, "/backup", backupRequest("users", "\"table_names\":[\"users\"]")));
        loseTheDisk();
        awaitNotice("restore its backup real (");
        assertThat(note()).contains(") and then users (", "1 table,");
        restore("users", "");
        assertThat(note()).contains("restore its backup real (");
        backUp("half-1", "half-2");
        assertThat(ids()).containsExactlyInAnyOrder("half-2", "users", "real");
    }

    @Test
    void anOperatorDismissesTheNote() throws Exception {
        loseTheDisk();
        backUp("new");
        awaitNotice("real");
        assertThat(node.delete("/replacement")).isEqualTo("204 ");
        assertThat(node.get("/backups")).doesNotContain("replacement");
        assertThat(node.restart().get("/replacement")).contains("\"state\":null");
        assertThat(ids()).containsExactly("new");
        assertThat(node.delete("/replacement")).as("again").isEqualTo("204 ");
    }

    @Test
    void theBackupOfAnotherWriterAdoptsNothing() throws Exception {
        settings = builder -> keepOne(builder).writer("node-2");
        node.restart();
        backUp("other");
        settings = ReplacementTest::keepOne;
        loseTheDisk();
        awaitNotice("If this node replaces node-2, restore its backup other (");
        restore("other", "");

        assertThat(note()).contains("it does not remember making", "restore its backup real (");
        backUp("new-1", "new-2");
        assertThat(ids()).containsExactly("new-2", "other", "real");

        restore("real", "");
        node.clock.advance(AFTER_RESTORE);
        backUp("new-3");
        assertThat(ids()).containsExactly("new-3", "other");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void backupsThatAppearBeforeTheFirstOwnOneAreFound(boolean restart) throws Exception {
        MemoryStore unmounted = new MemoryStore();
        settings =
                builder -> keepOne(builder).opener(location -> mounted ? node.store(location.toString()) : unmounted);
        loseTheDisk();
        awaitNothingFound();
        mounted = true;
        if (restart) {
            node.restart();
            awaitNotice("restore its backup real (");
        }
        backUp("empty-1", "empty-2");
        assertThat(ids()).containsExactly("empty-2", "real");
        awaitNotice("restore its backup real (");
    }

    @Test
    void afterManyLossesANewWriterStillNamesTheRealBackupFirst() throws Exception {
        for (int loss = 1; loss <= 6; loss++) {
            loseTheDisk();
            backUp("empty-" + loss);
        }
        settings = builder -> keepOne(builder).writer("node-2");
        loseTheDisk();
        awaitNotice("If this node replaces node-1, restore its backup real (");
        assertThat(note()).contains(" or empty-6 (");
    }

    @Test
    void aTableThatOnlyABackupByHandHasKeepsNoOtherBackup() throws Exception {
        node.tables.put("dropped", Map.of("0/data/d", "delta"));
        awaitResponse(node.send(Method.POST, "/backup", backupRequest("by-hand")));
        node.tables.remove(new TableName("dropped"));
        backUp("real-2");
        loseTheDisk();
        backUp("empty");
        restore("real-2", "");
        node.clock.advance(AFTER_RESTORE);
        backUp("real-3");
        assertThat(ids()).containsExactly("real-3", "by-hand");
    }

    @Test
    void theRealBackupOutlastsASecondLossAndTheRestoreOfAnEmptyOne() throws Exception {
        loseTheDisk();
        backUp("empty-1");
        loseTheDisk();
        backUp("empty-2", "empty-3");
        assertThat(ids()).containsExactly("empty-3", "empty-1", "real");
        awaitNotice("restore its backup real (");
        assertThat(note()).contains(") or empty-1 (");

        restore("empty-1", "");
        node.clock.advance(AFTER_RESTORE);
        backUp("empty-4");
        assertThat(ids()).containsExactly("empty-4", "empty-1", "real");
    }

    @Test
    void theNoteNamesAnotherWriterAndItsLastGoodBackup() throws Exception {
        settings = builder -> builder;
        node.restart();
        backUp("newer");
        settings = builder -> keepOne(builder).writer("node-2");
        loseTheDisk();
        backUp("empty");
        awaitNotice("If this node replaces node-1, restore its backup newer (");
        assertThat(note()).doesNotContain("node-2");

        node.store().delete(new ObjectName("shard-0-users-newer.tar.zst"));
        node.await(
                jobIdOf(node.post("/backups/newer/verify", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        awaitNotice("If this node replaces node-1, restore its backup real (");
        restore("real", "");
        assertThat(note()).isEmpty();
    }

    @Test
    void backupsWithAnotherSigningKeyAreNamedOnceTheKeyIsBack() throws Exception {
        settings = builder -> keepOne(builder).signingKey(new byte[16]);
        loseTheDisk();
        awaitNotice("Backups that this node cannot read: 1. Give it the signing key");
        settings = ReplacementTest::keepOne;
        node.restart();
        awaitNotice("restore its backup real (");
    }

    @Test
    void aNodeThatHasFoundNothingOrWasUpgradedHasNoNote() throws Exception {
        node.restart();
        awaitNothingFound();

        node.close();
        new StoredLineage(directory.resolve("ops")).endNewData();
        node.start();
        backUp("next");
        assertThat(node.get("/replacement")).contains("\"state\":null");
        assertThat(ids()).containsExactly("next");
    }

    @Test
    void aNodeThatWasFirstStartedWithTheWrongLocationStillKeepsTheRealBackup() throws Exception {
        settings = builder -> builder.policy(BackupPolicy.at("s3://bucket/typo").keepLast(1));
        loseTheDisk();
        node.clock.advance(Duration.ofSeconds(1));
        backUp("empty-1");
        settings = ReplacementTest::keepOne;
        node.restart();
        backUp("empty-2", "empty-3");
        assertThat(ids()).containsExactly("empty-3", "empty-1", "real");
        awaitNotice("restore its backup real (");
    }

    @Test
    void ownBackupsAtALocationThatIsAddedLaterAreNotOlder() throws Exception {
        String other = "s3://bucket/other";
        awaitResponse(node.send(Method.POST, "/backup", "{\"backup_id\":\"own\",\"location\":\"" + other + "\"}"));
        settings = builder -> keepOne(builder).policy(BackupPolicy.at(other).keepLast(1));
        node.restart();
        search(() -> assertThat(node.get("/replacement")).contains("backups\",\"" + other + "\"],\"restored"));
        assertThat(note()).isEmpty();
        assertThat(node.store(other).list("node-1~hold~", "", 10)).isEmpty();
    }

    @Test
    void aNoticeWritesNothingToTheLocation() throws Exception {
        var before = node.store().list("", "", 100);
        loseTheDisk();

        awaitNotice("restore its backup real (");

        assertThat(node.store().list("", "", 100)).isEqualTo(before);
    }

    @Test
    void aLocationThatHangsDelaysNeitherTheOthersNorTheClose() throws Exception {
        loseTheDisk();
        node.store("s3://bucket").setHook(StoreHooks.blocking(MemoryStore.Operation.LIST, "", new CountDownLatch(1)));
        awaitNotice("restore its backup real (");
        node.close();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("outrigger-backup-search"));
    }

    /** The samples of the state in format version 1, and of a hold. */
    @Test
    void aStoredStateOpens() throws Exception {
        node.close();
        String state = """
                {"format_version":1,"since":"2026-12-27T08:00:00.250Z","backed_up":true,"held":["s3://bucket","s3://bucket/backups"],\
                "clear":["s3://bucket"],"restored":{"location":"s3://bucket/backups","backup_id":"real","tables":["users"]}}""";
        Files.delete(directory.resolve("ops/.lineage.json"));
        Files.writeString(directory.resolve("ops/replacement.json"), state);
        node.store().putIfAbsent(new ObjectName("node-1~hold~000000000001"), new byte[0]);
        node.start();
        awaitNotice("restore its backup real (");
        assertThat(node.get("/replacement")).endsWith("\"state\":" + state + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"format_version\":2}", "{\"format_version\":1,\"since\":\"today\"}"})
    void aStateThatCannotBeReadCostsNoBackup(String content) throws Exception {
        loseTheDisk();
        backUp("empty-1");
        node.close();
        new StoredLineage(directory.resolve("ops"))
                .replace("\"format_version\":2", "\"format_version\":1,\"last_older\":\"1970-01-01T00:00:00Z\"");
        Files.writeString(directory.resolve("ops/replacement.json"), content);
        node.start();
        backUp("empty-2");
        assertThat(ids()).containsExactly("empty-2", "real");
    }
}
