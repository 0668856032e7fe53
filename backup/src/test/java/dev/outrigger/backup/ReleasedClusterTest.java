package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TarArchives;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster continues what a release had begun. {@link ClusterSampleWriter} of that release has written the samples. */
@Tag("integration")
class ReleasedClusterTest {

    @TempDir
    Path directory;

    private TestCluster cluster;

    static List<Path> archives() throws IOException {
        return Releases.files("cluster.tar.gz");
    }

    static Stream<Arguments> restores() throws IOException {
        return archives().stream()
                .flatMap(archive -> Stream.of(Arguments.of(archive, "restore"), Arguments.of(archive, "obstacle")));
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_4);
    }

    private void load(Path archive, String sample) throws IOException {
        TarArchives.unpack(archive, directory, path -> path.startsWith(sample + "/"));
        cluster = ClusterSample.load(directory.resolve(sample), ClusterSample::settings);
    }

    private void startAll() throws IOException {
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.start();
        }
    }

    @AfterEach
    void close() throws Exception {
        for (TestCluster.Node node : cluster.nodes.values()) {
            if (node.reachable) {
                node.close();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void aMemberKnowsTheFailedBackupOfAnother(Path archive) throws IOException {
        load(archive, "schedule");
        TestCluster.Node other = cluster.node("n2").start();

        await().untilAsserted(
                        () -> assertThat(TestNode.json(other.get("/backups")).optionalString("latest_failure"))
                                .hasValueSatisfying(failure ->
                                        assertThat(failure).startsWith("failed").contains("403 AccessDenied")));
    }

    @ParameterizedTest
    @MethodSource("archives")
    void theScheduleRepeatsNoRunAndTheNextOneContinuesTheSeries(Path archive) throws IOException {
        load(archive, "schedule");
        startAll();

        TestCluster.Node late = cluster.node("n3");
        await("the run that n3 has missed")
                .until(() -> late.jobs("schedule").stream()
                        .anyMatch(job -> job.string("state").equals("completed")));
        assertThat(late.jobs("backup")).isEmpty();
        assertThat(backups()).hasSize(1);

        ClusterSample.advance(cluster, ClusterSample.INTERVAL.minusMinutes(1));
        await().untilAsserted(this::assertTwoBackupsOfOneSeries);
    }

    @ParameterizedTest
    @MethodSource("archives")
    void anInterruptedBackupCompletesAndIsRestored(Path archive) throws IOException {
        load(archive, "backup");
        assertThat(directory.resolve("backup/bucket/tuesday-cluster-inprogress.json"))
                .exists();
        startAll();

        awaitNewestJob("backup");
        assertTwoBackupsOfOneSeries();
        assertThat(cluster.node("n2").jobs("backup-shards"))
                .as("n2 had written its shard of both backups")
                .hasSize(2);
        cluster.node("n1").post("/restore", TestNode.backupRequest("tuesday", "\"restore_mode\":\"overwrite\""));
        assertRestored();
    }

    /** The backup of 0.5.0 has no claim, and would be discarded if it ran before the migration has written one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPlanStoreThatFailsPostponesTheMigrationAndTheJobsButNotTheStart(int survivedWrites) throws Exception {
        load(
                archives().stream()
                        .filter(path -> path.toString().contains("517cd32f"))
                        .findFirst()
                        .orElseThrow(),
                "backup");
        AtomicInteger writes = new AtomicInteger();
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("write plan") && writes.getAndIncrement() >= survivedWrites) {
                    throw new IOException("no majority");
                }
            }
        });
        TestCluster.Node coordinator = cluster.node("n1").start();
        assertThat(coordinator.post("/backup?wait=0", TestNode.backupRequest("early")))
                .startsWith("503 ");
        assertThat(coordinator.sidecar.gates)
                .filteredOn(gate -> gate.name().equals("backup-jobs"))
                .singleElement()
                .matches(ReadinessGate::isOpen);

        cluster.plans.setListener(StepListener.NONE);
        cluster.node("n2").start();
        cluster.node("n3").start();
        coordinator.sidecar.checks.get("backup-state").check();

        awaitNewestJob("backup");
        assertTwoBackupsOfOneSeries();
    }

    @ParameterizedTest(name = "{1} of {0}")
    @MethodSource("restores")
    void anInterruptedRestoreCompletesOnAllMembers(Path archive, String sample) throws IOException {
        load(archive, sample);
        assertThat(restorePlans()).isOne();
        startAll();

        assertRestored();
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aMemberThatIsInTimeMakesTheRunThatAnotherHasLeftOut(String origin) throws Exception {
        LeftOutSampleWriter.SAMPLE.copy(origin, directory);
        cluster = ClusterSample.load(directory, LeftOutSampleWriter::settings);
        startAll();

        ClusterSample.advance(cluster, Duration.ofHours(1));

        await().untilAsserted(() ->
                assertThat(backups()).map(backup -> backup.string("status")).containsExactly("completed"));
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aMemberThatIsLateTooDoesNotLeaveTheRunOutAgain(String origin) throws Exception {
        LeftOutSampleWriter.SAMPLE.copy(origin, directory);
        cluster = ClusterSample.load(directory, LeftOutSampleWriter::settings);
        cluster.clock.advance(LeftOutSampleWriter.CLOCK_ERROR);

        TestCluster.Node late = cluster.node("n2").start();

        await().untilAsserted(() -> assertThat(late.jobs("schedule"))
                .map(job -> job.string("state"))
                .containsExactlyInAnyOrder("pending", "completed"));
        assertThat(late.jobs("backup")).isEmpty();
    }

    private List<JsonObject> backups() {
        return TestNode.json(cluster.node("n1").get("/backups?location=" + TestCluster.TEST_LOCATION))
                .objects("backups");
    }

    private void assertTwoBackupsOfOneSeries() {
        List<JsonObject> backups = backups();
        assertThat(backups).map(backup -> backup.string("status")).containsExactly("completed", "completed");
        assertThat(backups.get(0).string("series")).isEqualTo(backups.get(1).string("series"));
    }

    private void awaitNewestJob(String type) {
        JsonObject job = await().pollInterval(Duration.ofMillis(20))
                .until(
                        () -> cluster.node("n1").jobs(type).get(0),
                        now -> now.optionalString("finished_at").isPresent());
        assertThat(job.string("state"))
                .as("%s", job.optionalString("last_error"))
                .isEqualTo("completed");
        assertThat(job.object("result").string("status")).isEqualTo("completed");
    }

    private long restorePlans() throws IOException {
        return cluster.plans.list().stream()
                .filter(plan -> !plan.restore().value().startsWith("clock-"))
                .count();
    }

    /** Each member had other content before, and now has that of each shard's leader. */
    private void assertRestored() throws IOException {
        awaitNewestJob("restore");
        await().until(() -> restorePlans() == 0);
        for (TestCluster.Node node : cluster.nodes.values()) {
            assertThat(node.files(TestCluster.LOWER))
                    .isEqualTo(Map.of("shards/0/a", "a at n1", "shards/1/b", "b at n2"));
            assertThat(node.files(TestCluster.UPPER)).isEqualTo(Map.of("shards/2/c", "c at n3"));
            await().until(() -> node.isReady() && node.tables.staged().isEmpty());
        }
    }
}
