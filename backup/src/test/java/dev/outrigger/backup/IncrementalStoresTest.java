package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incremental backups in a bucket, in a directory, and in a cluster. */
@Tag("slow")
class IncrementalStoresTest {

    private static final String ROOT = "s3://backups/kv";
    private static final String RULE = ",\"rule\":\"default\"";

    @TempDir
    Path directory;

    private FakeS3 s3;
    private NodeAtRealStore at;

    @AfterEach
    void stop() throws Exception {
        if (at != null) {
            at.close();
        }
        if (s3 != null) {
            s3.close();
        }
    }

    private void startInBucket(UnaryOperator<S3Settings.Builder> settings) throws IOException {
        s3 = new FakeS3();
        at = new NodeAtRealStore(
                directory,
                ROOT,
                builder -> builder.s3(settings.apply(s3.settings()).build())
                        .policy(BackupPolicy.at(ROOT).incremental(5)));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 50})
    void eachPieceIsOneRequestAndARestoreEndsItsThreads(int connections) throws Exception {
        startInBucket(settings -> settings.maxConnections(connections));
        at.addLargeTable();
        Map<String, Integer> before = at.data();
        backUp("b1");
        s3.calls.clear();

        backUp("b2");
        assertThat(s3.calls.stream().mapToLong(call -> call.body().length).sum())
                .isLessThan(50_000);
        at.node.tables.put("large", Map.of("0/data/noise", "other"));
        at.restore("b2", "");

        assertThat(at.data()).isEqualTo(before);
        assertThat(s3.calls).noneMatch(call -> call.query().containsKey("uploadId"));
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("outrigger-pieces"));
    }

    @Test
    void aSeriesEndsWhenItsPiecesAreLockedForLessThanHalfThePeriod() throws Exception {
        startInBucket(settings -> settings);
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant first = now.plus(Duration.ofDays(30));
        lockUntil(first);
        String series = backUp("b1").string("series");

        lockUntil(now.plus(Duration.ofDays(50)));
        JsonObject second = backUp("b2");
        lockUntil(now.plus(Duration.ofDays(70)));
        JsonObject third = backUp("b3");

        assertThat(second.string("series")).isEqualTo(series);
        assertThat(Instant.parse(second.string("locked_until"))).isEqualTo(first);
        assertThat(third.string("series")).isNotEqualTo(series);
        assertThat(Instant.parse(third.string("locked_until"))).isEqualTo(now.plus(Duration.ofDays(70)));
    }

    @Test
    void aLockedBackupDoesNotRestOnPiecesFromBeforeTheLock() throws Exception {
        startInBucket(settings -> settings);
        String series = backUp("b1").string("series");
        lockUntil(Instant.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS));

        JsonObject second = backUp("b2");

        assertThat(second.string("series")).isNotEqualTo(series);
        assertThat(second.has("locked_until")).isTrue();
    }

    @Test
    void backupsShareNothingIfALifecycleRuleExpiresObjects() throws Exception {
        startInBucket(settings -> settings);
        String series = backUp("b1").string("series");
        announceExpiry("old");

        assertThat(at.post("/backup", at.request("b2", RULE)))
                .contains("lifecycle rule 'old'", "23 Dec 2101", "Ceph", "s3-ignored-lifecycle-rule");
        assertThat(manifest("b2").string("series")).isNotEqualTo(series);
    }

    @Test
    void anIgnoredLifecycleRuleEndsNoSeriesAndAnyOtherDoes() throws Exception {
        startInBucket(settings -> settings.ignoredLifecycleRule("backups"));
        String series = backUp("b1").string("series");

        announceExpiry("backups");
        assertThat(at.post("/backup", at.request("b2", RULE))).doesNotContain("lifecycle");
        assertThat(manifest("b2").string("series")).isEqualTo(series);

        announceExpiry("backups-2");
        assertThat(at.post("/backup", at.request("b3", RULE))).contains("lifecycle rule 'backups-2'");
        assertThat(manifest("b3").string("series")).isNotEqualTo(series);

        announceExpiry("");
        assertThat(at.post("/backup", at.request("b4", RULE))).contains("rule without an id", "give the rule an id");
        assertThat(manifest("b4").string("series")).isNotEqualTo(manifest("b3").string("series"));
    }

    @Test
    void archivedPiecesAreNamedAndNotUsedAgain() throws Exception {
        startInBucket(settings -> settings);
        at.addLargeTable();
        String series = backUp("b1").string("series");
        s3.setHeader(s3.keys("kv/pieces/" + series + "~"), "x-amz-storage-class", "GLACIER");

        String job = TestNode.jobIdOf(at.post("/backups/b1/verify", "{\"location\":\"" + ROOT + "\"}"));
        assertThat(at.node.await(job, "failed").string("last_error"))
                .contains("Thaw the objects pieces/" + series + "~*");

        backUp("b2");
        assertThat(at.restore("b2", "")).startsWith("202");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkInPlaceOfThePiecesLeadsNowhereAndStopsNoCollection() throws Exception {
        Path root = Files.createDirectory(directory.resolve("backups"));
        Path outside = Files.createDirectory(directory.resolve("outside"));
        Files.createSymbolicLink(root.resolve("pieces"), outside);
        at = new NodeAtRealStore(
                directory,
                root.toString(),
                builder -> builder.policy(BackupPolicy.at(root.toString()).incremental(5)));

        assertThat(at.post("/backup", at.request("b1", RULE))).contains("symbolic link");
        assertThat(at.backUp("whole")).startsWith("200");
        assertThat(at.run(Method.POST, "/gc").longValue("orphans")).isZero();
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void aFileNamedPiecesStopsNoCollection() throws Exception {
        Path root = Files.createDirectory(directory.resolve("backups"));
        Files.writeString(root.resolve("pieces"), "notes");
        at = new NodeAtRealStore(directory, root.toString(), builder -> builder);

        assertThat(at.run(Method.POST, "/gc").longValue("orphans")).isZero();
    }

    @Test
    void aLeaderThatReturnsUsesItsOwnPiecesAgain() throws Exception {
        try (TestCluster cluster = new TestCluster(
                directory,
                builder -> builder.policy(
                        BackupPolicy.at(TestCluster.TEST_LOCATION).incremental(5)))) {
            for (TestCluster.Node node : cluster.nodes.values()) {
                node.tables.allowTestRestores();
                node.tables.put(TestCluster.UPPER, TableDescription.NONE, Map.of("2/c", node.name.repeat(600_000)));
            }
            TestCluster.Node first = cluster.node("n1");
            List<List<PieceGroupId>> groups = new ArrayList<>();
            for (String leader : List.of("n3", "n2", "n3")) {
                cluster.leaders.put(2, leader);
                cluster.clock.advance(Duration.ofSeconds(1)); // The first table then has the backup's own piece.
                String id = "b" + groups.size();
                assertThat(first.post("/backup", TestNode.backupRequest(id, RULE.substring(1))))
                        .contains("\"status\":\"completed\"");
                Manifest backup = new StoredManifests(cluster.sharedStore, ManifestSigner.NONE)
                        .read(new BackupId(id))
                        .orElseThrow();
                groups.add(backup.table(TestCluster.UPPER)
                        .orElseThrow()
                        .shards()
                        .get(0)
                        .pieces()
                        .orElseThrow()
                        .groups());
            }

            first.await(
                    TestNode.jobIdOf(
                            first.post("/backups/b2/prove", "{\"location\":\"" + TestCluster.TEST_LOCATION + "\"}")),
                    "completed");
            first.await(
                    TestNode.jobIdOf(
                            first.post("/restore", TestNode.backupRequest("b2", "\"restore_mode\":\"overwrite\""))),
                    "completed");

            assertThat(groups.get(2)).isEqualTo(groups.get(0)).isNotEqualTo(groups.get(1));
            await().untilAsserted(
                            () -> assertThat(first.files(TestCluster.UPPER)).containsValue("n3".repeat(600_000)));
        }
    }

    @Test
    void membersWriteTheirShardsAgainIfTheSeriesIsMarkedDuringTheBackup() throws Exception {
        try (TestCluster cluster = new TestCluster(
                directory,
                builder -> builder.policy(
                        BackupPolicy.at(TestCluster.TEST_LOCATION).incremental(5)))) {
            TestCluster.Node first = cluster.node("n1");
            StoredManifests manifests = new StoredManifests(cluster.sharedStore, ManifestSigner.NONE);
            first.post("/backup", TestNode.backupRequest("b1", RULE.substring(1)));
            SeriesId series =
                    manifests.read(new BackupId("b1")).orElseThrow().series().orElseThrow();
            cluster.leaders.put(2, "n2");
            cluster.node("n2").tables.put(TestCluster.UPPER, TableDescription.NONE, Map.of("2/c", "changed"));
            cluster.node("n2").store.setHook(new MemoryStore.Hook() {
                @Override
                public void after(MemoryStore.Operation operation, String name) throws IOException {
                    if (operation == MemoryStore.Operation.COMMIT && name.endsWith(".zst")) {
                        cluster.sharedStore.pieces().replace(new SeriesMarkName.DamageMark(series).file(), new byte[0]);
                    }
                }
            });

            assertThat(first.post("/backup", TestNode.backupRequest("b2", RULE.substring(1))))
                    .contains("\"status\":\"completed\"");

            Manifest second = manifests.read(new BackupId("b2")).orElseThrow();
            assertThat(second.series()).isPresent().isNotEqualTo(Optional.of(series));
            String job = TestNode.jobIdOf(
                    first.post("/backups/b2/verify", "{\"location\":\"" + TestCluster.TEST_LOCATION + "\"}"));
            assertThat(first.await(job, "completed").object("result").string("status"))
                    .isEqualTo("fine");
        }
    }

    private void announceExpiry(String rule) {
        s3.setHeader(
                s3.keys("kv/pieces/"),
                "x-amz-expiration",
                "expiry-date=\"Fri, 23 Dec 2101 00:00:00 GMT\", rule-id=\"" + rule + "\"");
    }

    private void lockUntil(Instant end) {
        s3.defaultRetention = key ->
                Map.of("x-amz-object-lock-mode", "COMPLIANCE", "x-amz-object-lock-retain-until-date", end.toString());
    }

    private JsonObject backUp(String id) {
        assertThat(at.post("/backup", at.request(id, RULE))).contains("\"status\":\"completed\"");
        return manifest(id);
    }

    private JsonObject manifest(String id) {
        return JsonReader.object(s3.calls.stream()
                .filter(call -> call.key().equals("kv/" + id + "-cluster-metadata.json") && call.body().length > 0)
                .findFirst()
                .orElseThrow()
                .body());
    }
}
