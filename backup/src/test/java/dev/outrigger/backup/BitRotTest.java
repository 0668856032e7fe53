package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A byte of an immutable file changes on the disk. Each third backup begins a series, and so reads the file. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class BitRotTest {

    private static final BackupPolicy POLICY =
            BackupPolicy.at(TEST_LOCATION).keepLast(1).incremental(2);
    private static final TableName ORDERS = new TableName("orders");
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000_000_000L);

    @TempDir
    Path directory;

    private static Path segment(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.filter(file -> file.endsWith("1.segment")).findFirst().orElseThrow();
        }
    }

    private static void rot(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(bytes.length() / 2);
            bytes.write('!');
        }
        Files.setLastModifiedTime(file, LONG_AGO);
    }

    private static String removalIn(String advice) {
        return advice.replaceFirst(".*? send DELETE /api/v1(\\S+)\\. .*", "$1");
    }

    private static boolean hasSoundFile(TestNode node) throws IOException {
        return node.tables.contents(ORDERS).orElseThrow().containsValue(Operator.LARGE);
    }

    private static HealthResult upkeep(TestSidecar sidecar) throws Exception {
        return sidecar.checks.get("backup-upkeep").check();
    }

    @Test
    void theSoundCopyStaysAndIsRestoredAndThenTheNodeIsHealthy() throws Exception {
        try (TestNode node = new TestNode(directory, builder -> builder.policy(POLICY)).start()) {
            Operator operator = new Operator(node, TEST_LOCATION);
            node.tables.put("orders", Map.of("0/1.segment", Operator.LARGE));
            Files.setLastModifiedTime(segment(directory), LONG_AGO);
            operator.backUp("b1");
            rot(segment(directory));
            operator.backUp("b2");
            assertThat(operator.upkeep()).as("b2 has skipped the file").isEmpty();

            operator.backUp("b3");
            assertThat(operator.upkeep())
                    .startsWith(
                            "The immutable file 1.segment of table orders, shard 0, has changed on node node-1, as backup b3")
                    .contains("Retention keeps backup b2, which has the earlier content");
            node.restart();
            operator.backUp("b4", "b5");
            operator.run("/gc");
            assertThat(operator.listed("retention")).containsOnlyKeys("b2", "b5");

            operator.run("/restore", operator.restoreRequest("b5"));
            assertThat(hasSoundFile(node)).isFalse();
            operator.run("/restore", operator.restoreRequest("b2"));
            assertThat(hasSoundFile(node)).isTrue();
            operator.backUp("b6");
            assertThat(operator.upkeep()).contains("1.segment");

            assertThat(node.delete(removalIn(operator.upkeep()))).isEqualTo("204 ");
            assertThat(operator.upkeep()).isEmpty();
            node.clock.advance(AFTER_RESTORE);
            operator.backUp("b7");
            assertThat(operator.upkeep()).isEmpty();
            assertThat(operator.listed("retention")).containsOnlyKeys("b7");
        }
    }

    @Test
    void theMemberWithTheFileNamesItAtOnceEvenWithoutAPrivateKeyAndAnyMemberRemovesTheRecord() throws Exception {
        try (TestCluster cluster = new TestCluster(
                directory,
                builder -> TestKey.encryptingTo(TestKey.OFFLINE).apply(builder).policy(POLICY))) {
            TestCluster.Node coordinator = cluster.node("n1");
            TestCluster.Node member = cluster.node("n3");
            findRot(coordinator, member);

            HealthResult report = awaitStatus(member, HealthStatus.UNHEALTHY);
            assertThat(report.message().orElseThrow())
                    .contains("file 1.segment of table upper, shard 2, has changed on node n3", "keeps backup b2");
            assertThat(awaitStatus(coordinator, HealthStatus.UNHEALTHY)
                            .message()
                            .orElseThrow())
                    .contains("An immutable file of table upper, shard 2, has changed on node n3");

            String removal = removalIn(report.action().orElseThrow());
            assertThat(TestNode.responseText(coordinator.send(Method.DELETE, removal, "")))
                    .isEqualTo("204 ");
            awaitStatus(coordinator, HealthStatus.HEALTHY);
            Operator.soon().until(() -> {
                cluster.clock.advance(Duration.ofMinutes(5));
                return upkeep(member.sidecar).status() == HealthStatus.HEALTHY;
            });
        }
    }

    @Test
    void theRecordOfAMemberWithAnotherWriterKeepsTheBackupOfTheCoordinator() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder.policy(POLICY))) {
            TestCluster.Node coordinator = cluster.node("n1");
            TestCluster.Node member = cluster.node("n3");
            member.close();
            member.start(builder -> builder.plans(cluster.plans)
                    .writer("other")
                    .cluster(member, PeerAccess.of(PeerCredentials.none())));
            findRot(coordinator, member);

            assertThat(awaitStatus(coordinator, HealthStatus.UNHEALTHY)
                            .message()
                            .orElseThrow())
                    .contains("file 1.segment of table upper, shard 2, has changed on node n3", "keeps backup b2");
            String next = coordinator.post("/backup", TestNode.backupRequest("b4", "\"rule\":\"default\""));
            assertThat(Long.parseLong(next.replaceFirst("(?s).*\"read_bytes\":(\\d+).*", "$1")))
                    .as("the table is read in full")
                    .isGreaterThanOrEqualTo(Operator.LARGE.length());
        }
    }

    /** Makes three backups, of which the last finds a changed file on the member. */
    private void findRot(TestCluster.Node coordinator, TestCluster.Node member) throws IOException {
        member.tables.put("upper", Map.of("2/1.segment", Operator.LARGE));
        Files.setLastModifiedTime(segment(directory.resolve(member.name)), LONG_AGO);
        for (String id : new String[] {"b1", "b2", "b3"}) {
            if (id.equals("b3")) {
                awaitStatus(member, HealthStatus.HEALTHY);
                rot(segment(directory.resolve(member.name)));
            }
            assertThat(coordinator.post("/backup", TestNode.backupRequest(id, "\"rule\":\"default\"")))
                    .contains("\"status\":\"completed\"");
        }
    }

    /** Waits for a result that rests on a survey. */
    private static HealthResult awaitStatus(TestCluster.Node node, HealthStatus status) {
        return Operator.soon()
                .until(
                        () -> upkeep(node.sidecar),
                        result -> result.status() == status && result.details().isEmpty());
    }
}
