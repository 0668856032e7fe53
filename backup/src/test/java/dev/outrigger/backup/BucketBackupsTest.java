package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node at a bucket with permissions, versions and archived objects. */
@Tag("slow")
class BucketBackupsTest {

    private static final String ROOT = "s3://backups/kv";
    private static final String STORAGE_CLASS = "x-amz-storage-class";

    @TempDir
    Path directory;

    private FakeS3 s3;
    private NodeAtRealStore at;

    @BeforeEach
    void startBucket() throws IOException {
        s3 = new FakeS3();
    }

    @AfterEach
    void stop() throws Exception {
        at.close();
        s3.close();
    }

    private void start(UnaryOperator<BackupsBuilder> settings) throws IOException {
        at = new NodeAtRealStore(
                directory,
                ROOT,
                builder -> settings.apply(builder.s3(s3.settings().build())));
    }

    /** Returns the resource of each action in some statements of the guide's policy. */
    private static Map<String, String> policyOfTheGuide(String statements) throws IOException {
        String guide = Files.readString(ProjectFiles.file("docs/guides/s3.md"));
        String policy = guide.split("```json", -1)[1].split("```", -1)[0];
        Map<String, String> resources = new HashMap<>();
        for (JsonObject statement : JsonReader.object(policy.getBytes(UTF_8)).objects("Statement")) {
            assertThat(statement.names()).containsExactlyInAnyOrder("Sid", "Effect", "Action", "Resource");
            if (statement.string("Sid").matches(statements)
                    && statement.string("Effect").equals("Allow")) {
                statement
                        .optionalStrings("Action")
                        .orElseThrow()
                        .forEach(action -> resources.put(action, statement.string("Resource")));
            }
        }
        return resources;
    }

    private void enforce(Map<String, String> policy) {
        s3.policy = (action, resource) -> policy.containsKey(action)
                && resource.matches(policy.get(action).replace("*", ".*"));
    }

    /** Backs up, restores, verifies, deletes and collects. One upload breaks off. Returns the answer to the first backup. */
    private String doEverything() throws IOException {
        at.addLargeTable();
        Map<String, Integer> before = at.data();
        String answer = at.backUp("b1");
        assertThat(answer).startsWith("200").contains("\"status\":\"completed\"");
        at.node.tables.put("users", Map.of("0/data/c", "changed"));
        assertThat(at.restore("b1", "")).startsWith("202");
        assertThat(at.data()).hasSize(4).isEqualTo(before);
        assertThat(at.run(Method.POST, "/backups/b1/verify").string("status")).isEqualTo("fine");

        s3.answer("CompleteMultipartUpload", Answer.error(400, "InvalidPart"));
        assertThat(at.backUp("b2")).contains("answered CompleteMultipartUpload", "400 InvalidPart");
        assertThat(s3.openUploads()).isZero();

        assertThat(at.run(Method.DELETE, "/backups/b1?last=true").longValue("bytes"))
                .isGreaterThan(9 << 20);
        assertThat(at.run(Method.POST, "/gc").longValue("orphans")).isZero();
        assertThat(s3.keys("kv/shard-")).isEmpty();
        return answer;
    }

    @Test
    void thePolicyOfTheGuideHasExactlyWhatIsUsed() throws Exception {
        Map<String, String> policy = policyOfTheGuide(".*");
        enforce(policy);
        s3.demandedKey = Optional.of(policy.get("kms:Decrypt"));
        start(builder -> builder.settings(Settings.of(Map.of("s3-kms-key", s3.demandedKey.get()))));

        assertThat(at.check()).isEqualTo(HealthResult.healthy());
        assertThat(doEverything()).doesNotContain("warnings");
        assertThat(s3.allowedActions).containsExactlyInAnyOrderElementsOf(policy.keySet());
    }

    @Test
    void withoutTheOptionalStatementsAllWorksAndTheCostIsNamed() throws Exception {
        Map<String, String> policy = policyOfTheGuide("Bucket|Objects");
        enforce(policy);
        start(builder -> builder);

        assertThat(at.check().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(at.check().details().toString()).contains("s3:ListBucketMultipartUploads", "lifecycle rule");
        assertThat(doEverything()).contains("\"warnings\":[\"Open uploads cannot be listed");
        assertThat(s3.allowedActions).containsExactlyInAnyOrderElementsOf(policy.keySet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject"})
    void aMissingPermissionIsNamedBeforeTheFirstBackup(String missing) throws Exception {
        s3.policy = (action, resource) -> !action.equals(missing);
        start(builder -> builder);

        String reason = "Give the credentials the permission " + missing;
        assertThat(at.check().message().orElseThrow()).endsWith("with 403 AccessDenied.");
        assertThat(at.check().action().orElseThrow()).contains(reason);
        assertThat(at.backUp("b1")).startsWith("502").contains(reason);
    }

    @Test
    void aNodeThatOnlyRestoresNeedsOnlyToListAndRead() throws Exception {
        start(builder -> builder);
        at.backUp("b1");
        at.close();
        s3.policy = (action, resource) -> action.matches("s3:ListBucket|s3:GetObject");
        start(builder -> builder.onlyRead(ROOT));

        assertThat(at.check()).isEqualTo(HealthResult.healthy());
        assertThat(at.restore("b1", "")).startsWith("202");
    }

    @Test
    void aRefusalFailsTheJobAtOnceWithItsReasonInAnswerJobAndLog() throws Exception {
        start(builder -> builder);
        at.check();
        s3.answer("PutObject", Answer.error(400, "KMS.DisabledException"));
        String reason = "with 400 KMS.DisabledException: it cannot use the KMS key.";

        try (LogCapture log = LogCapture.of("outrigger.task", Level.WARN)) {
            String answer = at.backUp("b1");
            assertThat(answer).contains(reason);
            JsonObject job = at.node.await(TestNode.jobIdOf(answer), "failed");
            assertThat(job.string("last_error")).contains("answered PutObject", reason);
            assertThat(job.longValue("waits")).isZero();
            await().until(() -> at.check().message().orElse("").contains(reason));
            assertThat(log.events())
                    .anyMatch(event -> event.getFormattedMessage().contains(reason));
        }
    }

    @Test
    void anArchivedBackupIsRefusedBeforeAnyTableChangesAndRestoredAfterItIsThawed() throws Exception {
        start(builder -> builder);
        at.node.tables.put("users", Map.of("0/a", "1", "1/a", "2", "2/a", "3", "3/a", "4", "4/a", "5"));
        at.backUp("b1");
        List<String> archives = s3.keys("kv/shard-").stream()
                .filter(key -> key.contains("users"))
                .toList();
        s3.setHeader(archives, STORAGE_CLASS, "GLACIER");
        at.node.tables.put("orders", Map.of("0/data/a", "newer"));
        Map<TableName, Map<String, String>> before = at.node.tables.contents();

        for (String query : List.of("", "?dry_run=files", "?dry_run=metadata", "?dry_run=true")) {
            assertThat(at.restore("b1", query))
                    .startsWith("409")
                    .contains("RestoreObject")
                    .contains(archives.stream()
                            .map(key -> key.substring("kv/".length()))
                            .toList())
                    .doesNotContain("orders");
        }
        assertThat(at.node.tables.contents()).isEqualTo(before);
        String testRestore = TestNode.jobIdOf(at.post("/backups/b1/prove", "{\"location\":\"" + ROOT + "\"}"));
        assertThat(at.node.await(testRestore, "failed").string("last_error")).contains("has archived", "and 2 more");

        s3.setHeader(archives, "x-amz-restore", "ongoing-request=\"false\"");
        assertThat(at.restore("b1", "")).startsWith("202");
    }

    @Test
    void scheduledVerificationPassesOverArchivedBackups() throws Exception {
        start(builder -> builder.policy(BackupPolicy.at(ROOT).verifyEvery(Duration.ofHours(1))));
        List.of("b1", "b2", "b3", "b4").forEach(at::backUp);
        s3.setHeader(s3.keys("kv/shard-"), STORAGE_CLASS, "DEEP_ARCHIVE");
        s3.setHeader(s3.keys("kv/b4-cluster"), STORAGE_CLASS, "DEEP_ARCHIVE");
        at.backUp("b5");

        at.node.clock.advance(Duration.ofHours(2));
        at.run(Method.POST, "/gc?dry_run=true"); // Makes the queue look at the clock.
        String verifyAll = await().until(() -> at.node.jobs("scrub"), jobs -> !jobs.isEmpty())
                .get(0)
                .string("id");

        JsonObject result = at.node.await(verifyAll, "completed").object("result");
        assertThat(result.longValue("backups")).isOne();
        assertThat(result.objects("damaged")).isEmpty();
        assertThat(result.optionalStrings("archived")).contains(List.of("b1", "b2", "b3", "b4"));

        at.close(); // This process still knows the manifest of b4.
        start(UnaryOperator.identity());
        assertThat(at.node.get("/backups?location=" + ROOT)).contains("\"error\":\"The store has archived");
    }

    @Test
    void inABucketWithVersionsNoDeletionClaimsToFreeSpace() throws Exception {
        s3.versioned = true;
        start(builder -> builder);
        assertThat(at.check().details().toString()).contains("keeps versions");
        at.backUp("b1");
        at.node.restart(); // A dry run deletes nothing from which it could learn.

        for (String query : List.of("&dry_run=true", "")) {
            JsonObject result = at.run(Method.DELETE, "/backups/b1?last=true" + query);
            assertThat(result.longValue("bytes")).isZero();
            assertThat(result.longValue("noncurrent_bytes")).isPositive();
            assertThat(result.optionalStrings("warnings")).contains(List.of(StoreCaveat.KEEPS_VERSIONS.warning()));
        }
    }

    /** Cloudflare R2 has this limit. */
    @Test
    void aBackupDoesNotWaitAtAStoreThatTakesOneWriteASecondToAKey() throws Exception {
        start(builder -> builder.s3(s3.settings().attempts(20).build()).nanoTime(System::nanoTime));
        for (int table = 0; table < 15; table++) {
            at.node.tables.put("t" + table, Map.of("0/data/a", "x"));
        }
        AtomicLong allowedAt = new AtomicLong(System.nanoTime());
        AtomicInteger accepted = new AtomicInteger();
        s3.fault = call -> {
            if (!call.operation().equals("PutObject")
                    || !call.key().equals("kv/" + new BackupNames(new BackupId("b1")).lock())) {
                return Optional.empty();
            }
            if (System.nanoTime() - allowedAt.get() < 0) {
                return Optional.of(Answer.error(429, "TooManyRequests"));
            }
            allowedAt.set(System.nanoTime() + Duration.ofSeconds(1).toNanos());
            accepted.incrementAndGet();
            return Optional.empty();
        };

        String answer = at.backUp("b1");
        assertThat(answer).startsWith("200");
        assertThat(at.node.job(TestNode.jobIdOf(answer)).longValue("waits")).isZero();
        assertThat(accepted.get()).isBetween(1, 15);
    }

    @Test
    void aBackupToAClassThatCannotBeReadContinuesAfterARestart() throws Exception {
        start(builder -> builder.s3(s3.settings().storageClass("DEEP_ARCHIVE").build()));
        s3.fault = call -> Optional.of(Answer.error(503, "ServiceUnavailable"))
                .filter(any ->
                        call.operation().equals("PutObject") && call.key().equals("kv/b1-cluster-metadata.json"));
        at.node.send(Method.POST, "/backup", at.request("b1", ""));
        String job = await().until(() -> at.node.jobs("backup").get(0), found -> found.longValue("waits") == 1)
                .string("id");
        at.close();

        s3.fault = call -> Optional.empty();
        at.node.clock.advance(Duration.ofHours(1));
        at.node.start();
        assertThat(at.node.await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aStoreWithoutConditionalWritesIsRefusedWithTheNameOfTheSwitch() throws Exception {
        s3.ignoresCondition = true;
        start(builder -> builder);
        assertThat(at.check().action().orElseThrow()).contains("allow-unconditional-store");
        assertThat(at.backUp("b1"))
                .startsWith("501")
                .contains("allow-unconditional-store", "code: allowUnconditionalStore");
    }

    /** Google Cloud Storage ignores the condition, and Backblaze B2 refuses it. */
    @ParameterizedTest
    @CsvSource({"builder, false", "s3, false", "setting, false", "builder, true"})
    void eachWayToSetTheSwitchAllowsSuchAStoreAndAsksForTheNameFirst(String way, boolean refusesCondition)
            throws Exception {
        s3.ignoresCondition = true;
        s3.fault = call -> call.header("If-None-Match")
                .filter(any -> refusesCondition)
                .map(any -> Answer.error(501, "NotImplemented"));
        start(builder -> switch (way) {
            case "builder" -> builder.allowUnconditionalStore().s3(s3.settings().build());
            case "s3" -> builder.s3(s3.settings().allowUnconditionalStore().build());
            default -> builder.settings(Settings.of(Map.of("allow-unconditional-store", "TRUE")));
        });

        assertThat(at.backUp("b1")).startsWith("200");
        assertThat(s3.calls)
                .map(call -> call.operation() + " " + call.key())
                .containsSequence("HeadObject kv/b1-cluster-metadata.json", "PutObject kv/b1-cluster-metadata.json");
    }

    private void backUpTables(int tables) throws IOException {
        start(builder -> builder);
        for (int table = 0; table < tables; table++) {
            at.node.tables.put("t" + table, Map.of("0/data/a", "x"));
        }
        assertThat(at.backUp("b1")).startsWith("200");
        s3.calls.clear();
    }

    @Test
    void theArchivesOfABackupGoInOneRequestAndThenItsMetadata() throws Exception {
        backUpTables(30);

        assertThat(at.run(Method.DELETE, "/backups/b1?last=true").longValue("files"))
                .isEqualTo(65);

        List<List<String>> batches = s3.calls.stream()
                .filter(call -> call.operation().equals("DeleteObjects"))
                .map(FakeS3.Call::deletedKeys)
                .toList();
        assertThat(batches).hasSize(2);
        assertThat(batches.get(0)).hasSize(33).allMatch(key -> key.endsWith(".tar.zst"));
        assertThat(batches.get(1)).hasSize(32).allMatch(key -> key.endsWith("-metadata.json"));
        assertThat(s3.calls).hasSizeLessThanOrEqualTo(50);
    }

    @Test
    void aStoreWithoutBatchesGetsSingleDeletions() throws Exception {
        backUpTables(0);
        s3.answer("DeleteObjects", Answer.error(501, "NotImplemented"));

        assertThat(at.run(Method.DELETE, "/backups/b1?last=true").longValue("files"))
                .isEqualTo(5);

        assertThat(s3.keys("kv/shard-")).isEmpty();
    }

    @Test
    void aTombstoneKeepsItsListWhileOneKeyOfABatchIsRefused() throws Exception {
        backUpTables(0);
        String refused = "kv/shard-1-orders-b1.tar.zst";
        s3.policy = (action, resource) -> !action.equals("s3:DeleteObject") || !resource.endsWith(refused);

        String job = TestNode.jobIdOf(
                TestNode.awaitResponse(at.node.send(Method.DELETE, "/backups/b1?last=true&location=" + ROOT, "")));

        at.node.await(job, "failed");
        assertThat(at.node.get("/jobs/" + job)).contains("s3:DeleteObject");
        assertThat(s3.keys("kv/shard-")).containsExactly(refused);
        assertThat(s3.keys("kv/orders-")).hasSize(1);

        s3.policy = (action, resource) -> true;
        assertThat(at.run(Method.POST, "/gc").optionalStrings("deleted")).contains(List.of("b1"));
        assertThat(s3.keys("kv/shard-")).isEmpty();
    }
}
