package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node finds damage, and another deletes backups. */
@Tag("integration")
class SharedDamageTest {

    private static final String LOCATION = "{\"location\":\"" + TestCluster.TEST_LOCATION + "\"}";

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void open() throws Exception {
        cluster = new TestCluster(
                directory,
                builder -> builder.policy(
                        BackupPolicy.at(TestCluster.TEST_LOCATION).keepLast(2)));
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @Test
    void aNodeKeepsTheLastGoodBackupWhenAnotherNodeHasFoundTheNewerOneDamaged() throws Exception {
        TestCluster.Node n1 = cluster.node("n1");
        TestCluster.Node n2 = cluster.node("n2");
        backUp(n1, "good");
        backUp(n1, "damaged");
        cluster.sharedStore.delete(new ObjectName("shard-0-lower-damaged.tar.zst"));
        n1.await(jobIdOf(n1.post("/backups/damaged/verify", LOCATION)), "completed");
        assertThat(statuses(n2)).containsExactly("damaged=damaged", "good=completed");

        backUp(n2, "newest");
        n2.await(jobIdOf(n2.post("/gc", LOCATION)), "completed");
        assertThat(statuses(n2)).containsExactly("newest=completed", "damaged=damaged", "good=completed");
        assertThat(missing(n2)).isEqualTo(1);
    }

    @Test
    void damageThatARestoreFindsIsKnownToAllNodes() throws Exception {
        TestCluster.Node n1 = cluster.node("n1");
        backUp(n1, "b1");
        ObjectName archive = new ObjectName("shard-0-lower-b1.tar.zst");
        byte[] content = cluster.sharedStore.read(archive, Integer.MAX_VALUE).orElseThrow();
        content[content.length / 2] ^= 1;
        cluster.sharedStore.replace(archive, content);
        n1.await(jobIdOf(n1.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\""))), "completed");
        assertThat(statuses(cluster.node("n2"))).containsExactly("b1=damaged");
    }

    private static void delete(TestCluster.Node node, String id) {
        String path = "/backups/" + id + "?last=true&location=" + TestCluster.TEST_LOCATION;
        node.await(jobIdOf(TestNode.awaitResponse(node.send(Method.DELETE, path, ""))), "completed");
    }

    @Test
    void aDamagedBackupThatADryRunWouldDeleteIsStillCounted() throws Exception {
        TestCluster.Node n1 = cluster.node("n1");
        backUp(n1, "damaged");
        backUp(n1, "good");
        cluster.sharedStore.delete(new ObjectName("shard-0-lower-damaged.tar.zst"));
        n1.await(jobIdOf(n1.post("/backups/damaged/verify", LOCATION)), "completed");

        String query = "/backups?location=" + TestCluster.TEST_LOCATION;
        String writer = TestNode.json(n1.get(query)).objects("backups").get(0).string("writer");
        String accepted =
                TestNode.awaitResponse(n1.send(Method.DELETE, query + "&own=true&dry_run=true&writer=" + writer, ""));
        assertThat(n1.await(jobIdOf(accepted), "completed").object("result").optionalStrings("deleted"))
                .hasValue(List.of("damaged"));
        assertThat(missing(n1)).isEqualTo(1);
    }

    @Test
    void damageIsNoLongerCountedWhenABackupIsDeletedWhoseIdWasUsedBefore() throws Exception {
        TestCluster.Node n1 = cluster.node("n1");
        TestCluster.Node n2 = cluster.node("n2");
        backUp(n1, "nightly");
        delete(n1, "nightly");
        backUp(n1, "nightly");
        cluster.sharedStore.delete(new ObjectName("shard-0-lower-nightly~2.tar.zst"));
        n1.await(jobIdOf(n1.post("/backups/nightly/verify", LOCATION)), "completed");
        n2.await(jobIdOf(n2.post("/gc", LOCATION)), "completed");
        assertThat(missing(n2)).isEqualTo(1);
        delete(n2, "nightly");
        assertThat(missing(n2)).isZero();
    }

    private static long missing(TestCluster.Node node) {
        String metric = "outrigger_backup_shards{state=\"missing\"} ";
        return MetricsText.of(node.sidecar, ExpositionFormat.TEXT_0_0_4).stream()
                .filter(line -> line.startsWith(metric))
                .mapToLong(line -> Long.parseLong(line.substring(metric.length())))
                .sum();
    }

    private void backUp(TestCluster.Node node, String id) {
        assertThat(node.post("/backup", backupRequest(id, "\"rule\":\"default\"")))
                .startsWith("200 ");
        cluster.clock.advance(Duration.ofHours(1));
        Awaitility.await()
                .until(() -> node.jobs("gc").stream()
                        .allMatch(gc -> gc.optionalString("finished_at").isPresent()));
    }

    private static List<String> statuses(TestCluster.Node node) {
        List<JsonObject> backups = TestNode.json(node.get("/backups?location=" + TestCluster.TEST_LOCATION))
                .objects("backups");
        return backups.stream()
                .map(backup -> backup.string("backup_id") + "=" + backup.string("status"))
                .toList();
    }
}
