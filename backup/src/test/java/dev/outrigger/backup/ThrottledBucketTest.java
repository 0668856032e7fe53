package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.internal.store.s3.FakeS3.Call;
import dev.outrigger.backup.internal.store.s3.PartBuffers;
import dev.outrigger.backup.internal.store.s3.RequestLimit;
import dev.outrigger.backup.internal.store.s3.S3Connection;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.backup.internal.store.s3.S3Store;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose bucket allows only so many requests a second. Unless a test says otherwise, a request has one attempt. */
class ThrottledBucketTest {

    private static final String ROOT = "s3://backups/kv";
    private static final Duration LONGEST_RESTORE = Duration.ofMinutes(4);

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

    private void start(int shards, UnaryOperator<BackupsBuilder> settings) throws IOException {
        at = new NodeAtRealStore(
                directory,
                ROOT,
                builder -> settings.apply(builder.s3(s3.settings().build()).nanoTime(System::nanoTime)));
        at.node.tables.put(
                "wide",
                IntStream.range(0, shards)
                        .boxed()
                        .collect(Collectors.toMap(shard -> shard + "/data/a", String::valueOf)));
    }

    private void complete(Response response) {
        String answer = await().atMost(LONGEST_RESTORE)
                .until(() -> TestNode.responseText(response), text -> !text.equals("not yet"));
        assertThat(answer).startsWith("20");
        JsonObject job = await().atMost(LONGEST_RESTORE)
                .until(
                        () -> at.node.job(TestNode.jobIdOf(answer)),
                        found -> !found.string("state").matches("pending|running"));
        assertThat(job.object("result").string("status")).isEqualTo("completed");
        assertThat(job.longValue("waits")).isZero();
    }

    /** Backs up without a limit, and restores with one in a new process. */
    private void restoreAt(RequestLimit limit, String fieldsOfBackup) throws Exception {
        Map<String, Integer> before = at.data();
        complete(at.node.send(Method.POST, "/backup", at.request("b1", fieldsOfBackup)));
        at.node.tables.put("wide", Map.of("0/data/a", "changed"));
        at.node.restart();

        s3.fault = limit;
        complete(at.node.send(Method.POST, "/restore", at.request("b1", ",\"restore_mode\":\"overwrite\"")));

        assertThat(at.data()).isEqualTo(before);
    }

    private static List<Call> headsOfShards(List<Call> calls) {
        return calls.stream()
                .filter(call ->
                        call.operation().equals("HeadObject") && call.key().startsWith("kv/shard-"))
                .toList();
    }

    @Test
    void aRestoreIsAcceptedAtTheFirstRequestAndCompletes() throws Exception {
        start(40, builder -> builder);
        RequestLimit limit = new RequestLimit(40);
        restoreAt(limit, "");
        assertThat(limit.refused()).isPositive();
    }

    /** Refuses all requests for two minutes from now. Each refusal takes 20 seconds of the node's clock. */
    private void throttleForTwoMinutes() {
        Instant end = at.node.clock.instant().plus(Duration.ofMinutes(2));
        s3.fault = call -> {
            if (at.node.clock.instant().isAfter(end)) {
                return Optional.empty();
            }
            at.node.clock.advance(Duration.ofSeconds(20));
            return Optional.of(Answer.error(503, "SlowDown"));
        };
    }

    @ParameterizedTest
    @CsvSource({"'', 202", "?dry_run=true, 200"})
    void theStartOfARestoreOutlastsTwoMinutesOfThrottling(String query, String status) throws Exception {
        at = new NodeAtRealStore(
                directory, ROOT, builder -> builder.s3(s3.settings().build()));
        at.backUp("b1");
        throttleForTwoMinutes();

        Response response =
                at.node.send(Method.POST, "/restore" + query, at.request("b1", ",\"restore_mode\":\"overwrite\""));

        assertThat(TestNode.awaitResponse(response)).startsWith(status);
    }

    @Test
    void anotherRouteGivesUpEarlierAndNamesTheThrottling() throws Exception {
        at = new NodeAtRealStore(
                directory, ROOT, builder -> builder.s3(s3.settings().build()));
        at.backUp("b1");
        throttleForTwoMinutes();

        assertThat(at.node.get("/backups?location=" + ROOT)).startsWith("503").contains("it gets too many requests");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreOf1024ShardsCompletesAt20RequestsASecond(boolean isIncremental) throws Exception {
        start(
                1_024,
                builder -> isIncremental ? builder.policy(BackupPolicy.at(ROOT).incremental(5)) : builder);
        RequestLimit limit = new RequestLimit(20);
        restoreAt(limit, isIncremental ? ",\"rule\":\"default\"" : "");
        assertThat(s3.keys("kv/pieces/").isEmpty()).isNotEqualTo(isIncremental);
        assertThat(limit.refused()).as("%s", limit).isLessThan(limit.served().size() / 2);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"429, TooManyRequests", "503, ServiceUnavailable"})
    void otherAnswersOfRateLimitersWorkToo(int status, String code) throws Exception {
        start(100, builder -> builder.s3(s3.settings().attempts(4).build()));
        restoreAt(new RequestLimit(40, Answer.error(status, code)), "");
    }

    @Test
    void planningListsTheFilesAndAsksOnlyForThoseThatMayBeArchivedOrMissing() throws Exception {
        start(100, builder -> builder);
        complete(at.node.send(Method.POST, "/backup", at.request("b1", "")));
        s3.calls.clear();
        assertThat(at.restore("b1", "?dry_run=true")).startsWith("200");
        assertThat(headsOfShards(s3.calls)).hasSizeLessThan(32);

        List<String> archived = s3.keys("kv/shard-10-");
        s3.setHeader(archived, "x-amz-storage-class", "GLACIER");
        assertThat(at.restore("b1", "")).startsWith("409").contains("shard-10-");

        s3.setHeader(archived, "x-amz-storage-class", "STANDARD");
        s3.fault = call -> Optional.of(Answer.error(403, "AccessDenied"))
                .filter(any -> call.query().containsKey("start-after"));
        assertThat(at.restore("b1", "?dry_run=true")).as("without a listing").startsWith("200");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aJobThatIsCancelledDoesNotWaitForTheEndOfThrottling(int minutesOfRetries) throws Exception {
        start(1, builder -> builder.retryFor(Duration.ofMinutes(minutesOfRetries)));
        s3.fault = call -> Optional.of(Answer.error(503, "SlowDown"))
                .filter(any ->
                        call.operation().equals("PutObject") && call.key().startsWith("kv/shard-"));
        at.node.send(Method.POST, "/backup", at.request("b1", ""));
        await().until(() -> s3.calls.stream().map(s3.fault).anyMatch(Optional::isPresent));
        String job = at.node.jobs("backup").get(0).string("id");

        at.node.post("/jobs/" + job + "/cancel", "");

        at.node.await(job, "canceled");
        assertThat(s3.calls)
                .filteredOn(call -> call.key().startsWith("kv/shard-0-orders"))
                .hasSizeLessThan(20);
    }

    @Tag("slow")
    @Test
    void aStartReads500TombstonesOnceAndFailsNoCheck() throws Exception {
        start(1, builder -> builder.policy(BackupPolicy.at(ROOT).keepLast(5)));
        at.close();
        try (S3Connection connection = S3Connection.open(
                s3.settings().build(),
                new PartBuffers(directory, 1),
                new S3Environment(name -> null, name -> null),
                System::nanoTime)) {
            ObjectStore store = new S3Store(connection, new S3Location(FakeS3.BUCKET, "kv"));
            for (int i = 0; i < 500; i++) {
                BackupId id = new BackupId("old" + i);
                Manifest tombstone = Manifest.tombstone(
                        id, Instant.EPOCH, new HostProduct("kv-node", "1.0"), "token", ManifestStatus.DELETED);
                store.replace(
                        new BackupNames(id).manifest(),
                        ManifestSigner.NONE.codec().encode(tombstone));
            }
        }
        RequestLimit limit = new RequestLimit(20);
        s3.fault = limit;
        at.node.start();
        Response cleanup = at.node.send(Method.POST, "/gc", "{\"location\":\"" + ROOT + "\"}");
        await().until(() -> limit.served().stream().anyMatch(call -> call.key().contains("old")));

        assertThat(at.check().action()).isEmpty();
        at.node.await(TestNode.jobIdOf(TestNode.awaitResponse(cleanup)), "completed");
        assertThat(limit.served())
                .filteredOn(call -> call.key().contains("old"))
                .hasSize(500);
    }

    @Test
    void atAStartATombstoneCostsOneRequest() throws Exception {
        start(1, builder -> builder.policy(BackupPolicy.at(ROOT).keepLast(5)));
        for (int i = 0; i < 3; i++) {
            at.backUp("old" + i);
            at.run(Method.DELETE, "/backups/old" + i + "?last=true");
        }
        at.backUp("b1");
        at.close();
        s3.calls.clear();

        at.node.start();
        at.run(Method.POST, "/gc");
        assertThat(at.node.get("/backups?location=" + ROOT)).contains("b1");

        assertThat(s3.calls)
                .filteredOn(call -> call.key().contains("old"))
                .extracting(Call::operation)
                .containsExactly("GetObject", "GetObject", "GetObject");
    }
}
