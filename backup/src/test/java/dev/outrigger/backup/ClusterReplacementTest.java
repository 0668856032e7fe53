package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster is a replacement only if all its members are new. */
class ClusterReplacementTest {

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void makeABackupWithData() throws Exception {
        cluster = new TestCluster(
                directory,
                builder -> builder.startedEmpty(true)
                        .policy(BackupPolicy.at(TEST_LOCATION).keepLast(1)));
        backUp("n1", "real");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void loseTheDisks(String... names) throws Exception {
        for (String name : names) {
            cluster.node(name).close();
            TestFiles.remove(directory.resolve(name + "-ops"));
        }
        cluster.clock.advance(Duration.ofSeconds(1));
        for (String name : names) {
            cluster.node(name).start();
        }
    }

    private void backUp(String member, String id) {
        cluster.clock.advance(Duration.ofSeconds(1));
        assertThat(cluster.node(member).post("/backup", backupRequest(id, "\"rule\":\"default\"")))
                .startsWith("200 ");
    }

    private List<String> idsAfterTheRuleOf(String member) {
        TestCluster.Node node = cluster.node(member);
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        Awaitility.await()
                .until(() -> cluster.nodes.values().stream()
                        .flatMap(each -> each.jobs("gc").stream())
                        .allMatch(job -> job.optionalString("finished_at").isPresent()));
        return json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    private void awaitAnswer(String part, String... members) {
        Awaitility.await().pollInterval(Duration.ofMillis(10)).untilAsserted(() -> {
            cluster.clock.advance(Duration.ofSeconds(2));
            for (String member : members) {
                cluster.node(member).sidecar.checks.get("backup-state").check();
                assertThat(cluster.node(member).get("/replacement")).contains(part);
            }
        });
    }

    /** Makes the first backup look like one of 0.5.0. */
    private void removeTheStamp() throws IOException {
        ObjectName name = new BackupNames(new BackupId("real")).manifest();
        String manifest = new String(cluster.sharedStore.read(name, 100_000).orElseThrow(), UTF_8);
        cluster.sharedStore.replace(
                name, manifest.replaceFirst("\"stamp\":\\{[^}]*},", "").getBytes(UTF_8));
    }

    @Test
    void aMemberNeverWaitsForARestore() throws Exception {
        loseTheDisks("n1", "n2", "n3");
        awaitAnswer("restore its backup real (", "n1", "n2", "n3");

        assertThat(cluster.node("n1").sidecar.gates).isNotEmpty().allMatch(ReadinessGate::isOpen);
    }

    @Test
    void theNoteOfNewMembersEndsWhenAnOlderOneReturns() throws Exception {
        removeTheStamp();
        cluster.node("n1").close();
        loseTheDisks("n2", "n3");
        awaitAnswer("restore its backup real (", "n2", "n3");

        cluster.node("n1").start();

        awaitAnswer("\"replacement\":null", "n1", "n2", "n3");
    }

    @Test
    void aMemberThatHasOtherDataMakesNobodyAdoptOlderBackups() throws Exception {
        removeTheStamp();
        loseTheDisks("n1", "n2", "n3");
        awaitAnswer("restore its backup real (", "n1", "n2", "n3");

        cluster.node("n1").close();
        new StoredLineage(directory.resolve("n1-ops")).endNewData(); // As after the restore of another writer's backup.
        cluster.node("n1").start();
        awaitAnswer("\"state\":null", "n2");
        backUp("n2", "next");

        assertThat(statusOf("n2")).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void theMembersKnowEachOthersBackupsEvenIfThePlanStoreLosesItsEntry() throws Exception {
        RestoreId entry = new RestoreId("clock-lineage");
        backUp("n2", "second");
        assertThat(idsAfterTheRuleOf("n3")).containsExactly("second");
        // The sample of format version 1.
        assertThat(new String(cluster.plans.read(entry).orElseThrow().content(), UTF_8))
                .startsWith(
                        "{\"format_version\":1,\"since\":\"2026-11-21T12:00:00Z\",\"unstamped_from\":\"2026-11-21T12:00:00.000Z\",\"processes\":[{\"id\":");

        cluster.plans.remove(entry);
        backUp("n3", "third");

        assertThat(idsAfterTheRuleOf("n1")).containsExactly("third");
        assertThat(statusOf("n1")).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void aMemberThatLeadsNoShardListsNoBackupAsForeign() {
        cluster.leaders.put(2, "n1");
        backUp("n1", "second");

        assertThat(cluster.node("n3").get("/backups?location=" + TEST_LOCATION))
                .contains("\"second\"")
                .doesNotContain("replacement notice");
    }

    @Test
    void aMemberTakesNothingFromAnEntryOfALaterVersion() throws Exception {
        RestoreId entry = new RestoreId("clock-lineage");
        String later = new String(cluster.plans.read(entry).orElseThrow().content(), UTF_8)
                .replace("\"format_version\":1", "\"format_version\":2")
                .replace("\"id\":\"", "\"id\":\"later-");
        assertThat(later).contains("later-");
        cluster.plans.remove(entry);
        cluster.plans.write(entry, PlanStore.ABSENT, later.getBytes(UTF_8));

        backUp("n1", "second");

        assertThat(new String(cluster.plans.read(entry).orElseThrow().content(), UTF_8))
                .startsWith("{\"format_version\":1,")
                .doesNotContain("later-");
        assertThat(idsAfterTheRuleOf("n3")).containsExactly("second");
    }

    @Test
    void allMembersOfANewClusterKeepAndNameTheSameBackupUntilOneRestoresIt() throws Exception {
        loseTheDisks("n1", "n2", "n3");
        backUp("n1", "empty-1");
        backUp("n2", "empty-2");
        loseTheDisks("n3");
        backUp("n3", "empty-3");
        assertThat(idsAfterTheRuleOf("n2")).containsExactly("empty-3", "real");
        awaitAnswer("If cluster has lost its tables, restore its backup real (", "n1", "n2", "n3");
        assertThat(cluster.node("n3").get("/replacement")).doesNotContain("empty-");

        TestCluster.Node n2 = cluster.node("n2");
        n2.await(jobIdOf(n2.post("/restore", backupRequest("real", "\"restore_mode\":\"overwrite\""))), "completed");
        awaitAnswer("\"replacement\":null,\"state\":null", "n1", "n2", "n3");
        cluster.clock.advance(AFTER_RESTORE);
        backUp("n1", "real-2");
        assertThat(idsAfterTheRuleOf("n1")).containsExactly("real-2");
    }

    @Test
    void aRestoreKeepsTheEarlierBackupsAtAllMembersAndAtOneThatJoinsLater() throws Exception {
        loseTheDisks("n1", "n2", "n3");
        TestCluster.Node n2 = cluster.node("n2");
        n2.await(jobIdOf(n2.post("/restore", backupRequest("real", "\"restore_mode\":\"overwrite\""))), "completed");
        loseTheDisks("n3");
        backUp("n3", "after");

        for (String member : List.of("n1", "n2", "n3")) {
            assertThat(idsAfterTheRuleOf(member)).as(member).containsExactly("after", "real");
        }
    }

    @Test
    void oneMemberDismissesTheNoteForAll() throws Exception {
        loseTheDisks("n1", "n2", "n3");
        awaitAnswer("restore its backup real (", "n1", "n2", "n3");
        assertThat(statusOf("n2")).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(TestNode.responseText(cluster.node("n1").send(Method.DELETE, "/replacement", "")))
                .startsWith("204");
        awaitAnswer("\"replacement\":null,\"state\":null", "n2", "n3");
        assertThat(statusOf("n2")).isEqualTo(HealthStatus.HEALTHY);
    }

    private HealthStatus statusOf(String member) throws Exception {
        return cluster.node(member)
                .sidecar
                .checks
                .get("backup-replacement")
                .check()
                .status();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatJoinsHasNoNoteAndPlacesNoHold(boolean upgraded) throws Exception {
        if (upgraded) {
            cluster.node("n2").close();
            new StoredLineage(directory.resolve("n2-ops")).endNewData();
            cluster.node("n2").start();
        }
        loseTheDisks("n3");
        backUp("n3", "next");
        assertThat(idsAfterTheRuleOf("n3")).containsExactly("next");
        awaitAnswer(upgraded ? "\"state\":null" : "\"clear\":[\"s3://bucket\",\"" + TEST_LOCATION, "n3");
        assertThat(cluster.node("n3").get("/replacement")).contains("\"replacement\":null");
        assertThat(statusOf("n3")).isEqualTo(HealthStatus.HEALTHY);
    }
}
