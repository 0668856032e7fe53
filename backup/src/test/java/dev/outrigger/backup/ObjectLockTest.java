package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node says about the protection of its backups in a bucket with Object Lock. */
@Tag("slow")
class ObjectLockTest {

    private static final String ROOT = "s3://backups/kv";
    private static final String MANIFEST = "b1-cluster-metadata.json";
    private static final String GAUGE = "outrigger_backup_locked_until_timestamp_seconds ";
    private static final Instant EARLY = Instant.parse("2031-01-01T00:00:00Z");
    private static final Instant LATE = Instant.parse("2032-01-01T00:00:00Z");

    @TempDir
    Path directory;

    private FakeS3 s3;
    private NodeAtRealStore at;
    private String otherRoot;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        s3.versioned = true;
        s3.defaultRetention = key -> retention("COMPLIANCE", LATE);
        otherRoot = Files.createDirectory(directory.resolve("other")).toUri().toString();
        at = new NodeAtRealStore(
                directory, ROOT, builder -> builder.s3(s3.settings().build()).root(otherRoot));
    }

    @AfterEach
    void stop() throws Exception {
        at.close();
        s3.close();
    }

    @Test
    void answerListAndMetricHaveTheDateAlsoAfterARestart() throws Exception {
        at.addLargeTable();

        assertThat(dateIn(body(at.backUp("b1")))).contains(LATE);

        assertThat(dateIn(manifest())).contains(LATE);
        assertThat(manifest().longValue("min_reader_version")).isEqualTo(1);
        assertShown(Optional.of(LATE));
        at.node.restart();
        assertShown(Optional.of(LATE));
    }

    @Test
    void aBackupWithoutLockHasNoDateAndEndsTheMetricOfTheOneBefore() throws Exception {
        at.backUp("b0");
        at.node.clock.advance(Duration.ofMinutes(1));
        s3.defaultRetention = key -> Map.of();

        assertThat(at.backUp("b1")).startsWith("200").doesNotContain("locked_until");

        assertThat(manifest().has("locked_until")).isFalse();
        assertShown(Optional.empty());
        at.node.restart();
        assertShown(Optional.empty());
    }

    @Test
    void aBackupInADirectoryLeavesTheMetricAlone() throws Exception {
        at.backUp("b1");
        at.node.clock.advance(Duration.ofMinutes(1));

        assertThat(at.post("/backup", at.request("b2", "").replace(ROOT, otherRoot)))
                .startsWith("200");

        assertShown(Optional.of(LATE));
        at.node.restart();
        assertShown(Optional.of(LATE));
    }

    @Test
    void governanceModeIsNoProtection() {
        s3.defaultRetention = key -> retention("GOVERNANCE", LATE);

        assertThat(at.backUp("b1")).startsWith("200");

        assertShown(Optional.empty());
    }

    @Test
    void aKeyThatMayNotReadTheDateBacksUpWithoutIt() {
        s3.policy = (action, resource) -> !action.equals("s3:GetObjectRetention");

        assertThat(at.backUp("b1")).startsWith("200");

        assertShown(Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"shard-0-users-b1.tar.zst", "users-b1-metadata.json", MANIFEST})
    void aShorterPeriodForOneFileCounts(String file) {
        useForOneFile(file, retention("COMPLIANCE", EARLY));

        at.backUp("b1");

        assertShown(Optional.of(EARLY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shard-0-users-b1.tar.zst", "users-b1-metadata.json", MANIFEST})
    void oneFileWithoutLockLeavesTheBackupWithoutOne(String file) {
        useForOneFile(file, Map.of());

        assertThat(at.backUp("b1")).startsWith("200");

        assertShown(Optional.empty());
    }

    @Test
    void aBackupThatAnotherProcessFinishesHasTheDateOfTheFilesThatItKeeps() throws Exception {
        s3.defaultRetention = key -> retention("COMPLIANCE", EARLY);
        s3.fault = call -> {
            if (!call.operation().equals("PutObject")) {
                return Optional.empty();
            }
            at.node.clock.advance(Duration.ofSeconds(1)); // The lock file records only tables that were slow.
            return Optional.of(Answer.error(503, "ServiceUnavailable"))
                    .filter(any -> call.key().endsWith(MANIFEST));
        };
        String job = TestNode.jobIdOf(at.post("/backup?wait=0", at.request("b1", "")));
        await().until(() -> at.node.job(job).longValue("waits") > 0);
        at.node.close();
        s3.fault = call -> Optional.empty();
        s3.defaultRetention = key -> retention("COMPLIANCE", LATE);
        at.node.clock.advance(Duration.ofMinutes(10));

        at.node.start().await(job, "completed");

        assertShown(Optional.of(EARLY));
    }

    @Test
    void aCopyHasNoDateEvenIfItsManifestIsLocked() {
        at.backUp("b1");
        s3.copy("kv/", "kv/copy/");

        assertThat(listed(ROOT + "/copy")).isEmpty();
        assertThat(listed(ROOT)).contains(LATE);
    }

    @Test
    void aCopyWithoutLocksUnderTheSameNameHasNoDate() {
        at.backUp("b1");
        s3.defaultRetention = key -> Map.of();
        s3.copy("kv/", "kv/");

        assertThat(listed(ROOT)).isEmpty();
    }

    private static Map<String, String> retention(String mode, Instant until) {
        return Map.of("x-amz-object-lock-mode", mode, "x-amz-object-lock-retain-until-date", until.toString());
    }

    /** Changes the default retention of the bucket while one file is written. */
    private void useForOneFile(String file, Map<String, String> retention) {
        s3.defaultRetention = key -> key.equals("kv/" + file) ? retention : retention("COMPLIANCE", LATE);
    }

    private void assertShown(Optional<Instant> until) {
        assertThat(listed(ROOT)).isEqualTo(until);
        assertThat(MetricsText.of(at.node))
                .filteredOn(line -> line.startsWith(GAUGE))
                .map(line -> (long) Double.parseDouble(line.substring(GAUGE.length())))
                .containsExactly(until.map(Instant::getEpochSecond).orElse(0L));
    }

    /** Returns the date of the newest backup in the list. */
    private Optional<Instant> listed(String location) {
        JsonObject newest = body(at.node.get("/backups?location=" + location))
                .objects("backups")
                .get(0);
        assertThat(newest.string("status")).isEqualTo("completed");
        return dateIn(newest);
    }

    private JsonObject manifest() {
        return body(at.node.get("/backups/b1?location=" + ROOT)).object("manifest");
    }

    private static Optional<Instant> dateIn(JsonObject document) {
        return document.optionalString("locked_until").map(Instant::parse);
    }

    private static JsonObject body(String response) {
        return JsonReader.object(response.substring(response.indexOf('{'), response.lastIndexOf('}') + 1)
                .getBytes(UTF_8));
    }
}
