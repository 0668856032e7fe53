package dev.outrigger.backup;

import static dev.outrigger.backup.TestCluster.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The cluster in the samples of {@link ReplicaSampleWriter}, whose members can lose their disks. Released samples were written with this placement.
 *
 * <pre>
 *   lower: shard 0 on n1, 1 on n2        upper: shard 2 on n2 and n3
 * </pre>
 */
record ReplicaCluster(TestCluster cluster, Path directory) implements AutoCloseable {

    static final String NO_NOTICE = "\"replacement\":null";

    ReplicaCluster {
        cluster.replicas.put(0, Set.of("n1"));
        cluster.replicas.put(1, Set.of("n2"));
        cluster.replicas.put(2, Set.of("n2", "n3"));
    }

    static ReplicaCluster create(Path directory) throws IOException {
        return new ReplicaCluster(new TestCluster(directory, ReplicaCluster::settings), directory);
    }

    /** Returns a saved cluster. None of its members runs. */
    static ReplicaCluster load(Path directory) throws IOException {
        return new ReplicaCluster(ClusterSample.load(directory, ReplicaCluster::settings), directory);
    }

    private static BackupsBuilder settings(BackupsBuilder builder) {
        return builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(1)).parallelShards(1);
    }

    TestCluster.Node node(String name) {
        return cluster.node(name);
    }

    private List<TestCluster.Node> running() {
        return cluster.nodes.values().stream().filter(node -> node.reachable).toList();
    }

    /** Starts the members that do not run. */
    void start() throws IOException {
        for (TestCluster.Node node : cluster.nodes.values()) {
            if (!node.reachable) {
                node.start();
            }
        }
    }

    /** Leaves some members stopped, and without a state directory. */
    void loseTheDisks(String... members) throws Exception {
        for (String member : members) {
            if (node(member).reachable) {
                node(member).close();
            }
            TestFiles.remove(directory.resolve(member + "-ops"));
        }
        cluster.clock.advance(Duration.ofSeconds(1));
    }

    void backUp(String id) {
        cluster.clock.advance(Duration.ofSeconds(1));
        assertThat(node("n1").post("/backup", backupRequest(id, "\"rule\":\"default\"")))
                .startsWith("200 ");
    }

    /** Requests a table from the backup {@code monday}, and returns the job. */
    String requestRestore(String table) {
        String options = "\"restore_mode\":\"overwrite\",\"table_names\":[\"" + table + "\"]";
        return jobIdOf(node("n1").post("/restore", backupRequest("monday", options)));
    }

    void restore(String table) {
        node("n1").await(requestRestore(table), "completed");
    }

    /** Returns the backups that retention leaves, the newest first. */
    List<String> kept() {
        TestCluster.Node first = node("n1");
        first.await(jobIdOf(first.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        return TestNode.json(first.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Waits until all running members know whether their shards have survived, and have a text in their notice. */
    void awaitDecided(String text) {
        for (TestCluster.Node node : running()) {
            awaitAnswer(node.name, answer -> !answer.contains("new_member") && answer.contains(text));
        }
    }

    /** Does what the health monitor and time do, until a member gives a good answer about its notice. */
    void awaitAnswer(String member, Predicate<String> isGood) {
        Operator.soon().untilAsserted(() -> {
            cluster.clock.advance(Duration.ofSeconds(2));
            for (TestCluster.Node node : running()) {
                node.sidecar.checks.get("backup-state").check();
            }
            assertThat(node(member).get("/replacement")).matches(isGood);
        });
    }

    @Override
    public void close() throws Exception {
        for (TestCluster.Node node : running()) {
            node.close();
        }
    }
}
