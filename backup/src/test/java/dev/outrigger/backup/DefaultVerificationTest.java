package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.Operator.soon;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An incremental policy without a verification verifies its newest backup. */
class DefaultVerificationTest {

    private static final String INCREMENTAL = "incremental=100";
    private static final BackupPolicy SERIES = BackupPolicy.at(TEST_LOCATION).incremental(100);

    @TempDir
    Path directory;

    private static void flipABitInTheLargestPiece(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("pieces"))) {
            Path piece = files.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            byte[] content = Files.readAllBytes(piece);
            content[content.length / 2] ^= 1;
            FileTime modified = Files.getLastModifiedTime(piece);
            Files.write(piece, content);
            Files.setLastModifiedTime(
                    piece, modified); // A backup would notice a new time, which a bad disk does not set.
        }
    }

    private static void assertHealthy(TestSidecar sidecar) throws Exception {
        for (String check : List.of("backup-state", "backup-latest", "backup-upkeep")) {
            assertThat(sidecar.checks.get(check).check().message()).as(check).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlippedBitHealsWithinAWeekOnANodeThatRestartsDailyUnlessThatIsOff(boolean byDefault) throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        String root = Location.parse(backups.toString()).toString();
        try (NodeAtRealStore at = new NodeAtRealStore(
                directory,
                root,
                builder -> builder.settings(settings("at=02:00", INCREMENTAL))
                        .settings(byDefault ? settings() : settings("verify-at=none")))) {
            Operator operator = new Operator(at.node, root);
            at.node.tables.put("users", Map.of("0/data/large", Operator.LARGE));
            operator.backUp("first");
            flipABitInTheLargestPiece(backups);

            for (int day = 1; day <= 7; day++) {
                assertThat(at.node.jobs("verify")).isEmpty();
                at.node.clock.advance(ofHours(23));
                operator.run("/gc?dry_run=true"); // Wakes the queue for the nightly backup.
                at.node.close();
                at.node.clock.advance(ofHours(1).plusMinutes(1));
                at.node.start();
                operator.awaitIdle();
            }

            String newest = at.node.jobs("backup").get(0).object("result").string("backup_id");
            assertThat(operator.listed("status").get("first")).isEqualTo(byDefault ? "damaged" : "completed");
            assertThat(operator.upkeep()).isEmpty();
            assertThat(operator.verify(newest).object("result").longValue("corrupt"))
                    .isEqualTo(byDefault ? 0 : 1);
        }
    }

    @Test
    void aLaterBackupByHandDoesNotTakeThePlaceOfTheSeries() throws Exception {
        try (ConfiguredNode configured = new ConfiguredNode(directory)) {
            configured.start(builder -> builder.policy(SERIES));
            configured.operator.backUp("nightly");
            configured.node.backUp("by-hand");

            configured.advance(ofDays(30));

            assertThat(configured.node.jobs("verify"))
                    .singleElement()
                    .satisfies(job ->
                            assertThat(job.object("result").string("backup_id")).isEqualTo("nightly"));
        }
    }

    @Test
    void aNodeWithoutItsPrivateKeyFindsACorruptPieceToo() throws Exception {
        try (ConfiguredNode configured = new ConfiguredNode(directory)) {
            configured.node.tables.put("users", Map.of("0/data/large", Operator.LARGE));
            configured.start(builder -> TestKey.encryptingTo(TestKey.OFFLINE).apply(builder.policy(SERIES)));
            configured.operator.backUp("monday");
            ObjectName piece = configured.operator.sharedPiece();
            MemoryStore pieces = configured.node.store().newClient().pieces();
            byte[] content = pieces.read(piece, Integer.MAX_VALUE).orElseThrow();
            content[content.length / 2] ^= 1;
            pieces.changeUnnoticed(piece, content);

            configured.advance(ofDays(30));
            configured.operator.backUp("tuesday");

            assertThat(configured.operator.listed("status")).containsEntry("monday", "damaged");
            assertThat(configured.operator.verify("tuesday").object("result").longValue("corrupt"))
                    .isZero();
        }
    }

    @Test
    @Tag("slow")
    void aBucketIsReadEvery30DaysFromTheUpgradeOnAndNoCheckFails() throws Exception {
        try (ConfiguredNode configured = new ConfiguredNode(directory)) {
            configured.start(INCREMENTAL, "verify-at=none");
            configured.operator.backUp("monday", "tuesday");
            configured.stopFor(ofDays(100));
            configured.start(INCREMENTAL);

            for (int day = 1; day <= 91; day++) {
                configured.advance(ofDays(1));
                assertHealthy(configured.node.sidecar);
                assertThat(configured.node.jobs("verify")).hasSize(day / 30);
            }

            assertThat(configured.node.jobs("verify"))
                    .extracting(job -> job.object("result").string("backup_id"))
                    .containsOnly("tuesday");
        }
    }

    @Test
    void theLatestDelayOfBackupsDoesNotLeaveItOut() throws Exception {
        try (ConfiguredNode configured = new ConfiguredNode(directory)) {
            configured.start(INCREMENTAL, "latest-delay=1h");
            configured.operator.backUp("monday");
            configured.stopFor(ofDays(31));
            configured.start(INCREMENTAL, "latest-delay=1h");

            assertThat(configured.node.jobs("verify")).hasSize(1);
            assertHealthy(configured.node.sidecar);
        }
    }

    @Test
    void withoutABackupItFailsOnlyIfOneIsMissing() throws Exception {
        try (ConfiguredNode configured = new ConfiguredNode(directory)) {
            configured.start(INCREMENTAL);
            configured.advance(ofDays(30));
            assertThat(configured.node.jobs("verify").get(0).string("state")).isEqualTo("completed");

            configured.operator.backUp("monday");
            MissingBackupTest.empty(configured.node.store().newClient());
            configured.advance(ofDays(30));

            JsonObject job = configured.node.jobs("verify").get(0);
            assertThat(job.string("state")).isEqualTo("failed");
            assertThat(job.string("last_error")).startsWith("Backup monday is missing");
        }
    }

    static Stream<BackupPolicy> policiesWithoutIt() {
        return Stream.of(BackupPolicy.at(TEST_LOCATION), SERIES.verifyOnlyOnRequest(), SERIES.verifyEvery(ofDays(90)));
    }

    @ParameterizedTest
    @MethodSource("policiesWithoutIt")
    void fullBackupsAVerificationAndTheHostTurnItOff(BackupPolicy policy) throws Exception {
        try (ConfiguredNode configured = new ConfiguredNode(directory)) {
            configured.start(builder -> builder.policy(policy).settings(settings("keep-last=3")));
            configured.operator.backUp("monday");
            configured.advance(ofDays(31));

            assertThat(configured.node.jobs("verify")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noneThatOnlyTheSidecarHasIsReportedOnlyIfItWouldChangeSomething(boolean isIncremental) throws Exception {
        try (TestNode node = new TestNode(
                directory, builder -> builder.policy(isIncremental ? SERIES : BackupPolicy.at(TEST_LOCATION)))) {
            node.install(new TestSidecar().settings(settings("verify-at=none")))
                    .sidecar
                    .start();

            assertThat(node.sidecar.checks.get("backup-settings").check().status() == HealthStatus.HEALTHY)
                    .isEqualTo(!isIncremental);
        }
    }

    @Test
    void oneMemberOfAClusterRunsIt() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder.policy(SERIES))) {
            assertThat(cluster.node("n1").post("/backup", TestNode.backupRequest("monday", "\"rule\":\"default\"")))
                    .startsWith("200");

            for (int month = 1; month <= 3; month++) {
                cluster.clock.advance(ofDays(30));
                for (TestCluster.Node node : cluster.nodes.values()) {
                    node.post("/gc?dry_run=true", "{\"location\":\"s3://bucket/nothing\"}"); // Wakes the queue.
                }
                long runs = month;
                soon().until(() -> completed(cluster, "schedule") == 3 * runs && completed(cluster, "verify") == runs);
                for (TestCluster.Node node : cluster.nodes.values()) {
                    soon().untilAsserted(() -> assertHealthy(node.sidecar));
                }
            }

            assertThat(cluster.nodes.values().stream().flatMap(node -> node.jobs("verify").stream()))
                    .extracting(job -> job.object("result").string("backup_id"))
                    .containsExactly("monday", "monday", "monday");
        }
    }

    private static long completed(TestCluster cluster, String type) {
        return cluster.nodes.values().stream()
                .flatMap(node -> node.backups.jobs().stream())
                .filter(job -> job.type().equals(type) && job.state() == TaskState.COMPLETED)
                .count();
    }
}
