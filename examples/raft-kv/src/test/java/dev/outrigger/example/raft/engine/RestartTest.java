package dev.outrigger.example.raft.engine;

import static dev.outrigger.example.raft.engine.TestCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import dev.outrigger.example.raft.store.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that stop and restart. */
@Tag("slow")
class RestartTest {

    private static final GroupName SHARD = GroupName.ofShard(0);
    private static final String IN_SHARD_0 = "{b}"; // a hash tag with a slot in the first half
    private static final int KEYS = 300; // enough for five snapshots

    @TempDir
    Path directory;

    @Test
    void everyThingIsThereAfterAllNodesHaveBeenStopped() {
        try (TestCluster cluster = TestCluster.ofThree(directory)) {
            TestCluster.setAll(cluster.node("n1").keys(), names("k", 50), key -> key);
            cluster.node("n1").keys().delete(List.of(bytes("k0")));
            Register register = cluster.node("n2")
                    .metadata()
                    .compareAndSet("plan", Register.ABSENT, bytes("p"))
                    .orElseThrow();
            cluster.stop("n1", "n2", "n3");
            cluster.startAll("n1", "n2", "n3");
            cluster.awaitLeaders();

            ClusterKeys keys = cluster.node("n3").keys();
            assertThat(keys.get(bytes("k0"))).isEmpty();
            for (int i = 1; i < 50; i++) {
                assertThat(keys.get(bytes("k" + i))).hasValue(bytes("k" + i));
            }
            Register read = cluster.node("n1").metadata().read("plan").orElseThrow();
            assertThat(read.version()).isEqualTo(register.version());
        }
    }

    @Test
    void aClusterGoesOnWithoutOneNodeAndTheNodeCatchesUp() {
        try (TestCluster cluster = TestCluster.ofThree(directory)) {
            String leader = cluster.leaderOf(SHARD).membership().self();
            cluster.stop(leader);

            RaftEngine other = cluster.nodes().get(0);
            assertThat(other.keys().set(bytes(IN_SHARD_0 + "while"), bytes("away"), SetCondition.ALWAYS))
                    .isTrue();
            assertThat(other.keys().get(bytes(IN_SHARD_0 + "while"))).hasValue(bytes("away"));

            RaftEngine back = cluster.start(leader);
            awaitEqual(cluster, other, back);
        }
    }

    /** For example a disk of the test environment, where the nodes have the same names. */
    @Test
    void theDataOfAnotherClusterIsRefused() {
        AtomicReference<String> name = new AtomicReference<>("test");
        try (TestCluster cluster = TestCluster.ofThree(directory, builder -> builder.clusterName(name.get()))) {
            cluster.stop("n3");
            name.set("production");
            assertThatThrownBy(() -> cluster.start("n3"))
                    .hasMessageContaining(
                            "a cluster with another name than 'production'. Use the same --cluster-name as before");
            cluster.stop("n3");
            name.set("test");
            awaitEqual(cluster, cluster.node("n1"), cluster.start("n3"));
        }
    }

    @Test
    void aNodeThatWasAwayForLongGetsASnapshot() throws IOException {
        try (TestCluster cluster = TestCluster.ofThree(
                directory,
                builder -> builder.snapshotThreshold(60).segmentBytes(64 << 10).callTimeout(Duration.ofSeconds(20)))) {
            cluster.stop("n3");
            RaftEngine writer = cluster.nodes().get(0);
            byte[] value = new byte[4096];
            new Random(1).nextBytes(value);
            TestCluster.setAll(writer.keys(), names(IN_SHARD_0, KEYS), key -> value);
            assertThat(logOf(cluster, "n1")).as("what is left of the log").noneMatch(name -> name.startsWith("log_1-"));
            Path snapshots = cluster.directoryOf("n3").resolve("shards/0/snapshots");
            Path ofFounding = snapshots.resolve("1_0");
            assertThat(Directories.list(snapshots)).containsExactly(ofFounding);

            RaftEngine back = cluster.start("n3");

            awaitEqual(cluster, writer, back);
            assertThat(Directories.list(snapshots)).as("what was sent").anyMatch(one -> !one.equals(ofFounding));
            assertThat(back.keys().countKeys(0)).isEqualTo(KEYS);
            cluster.stop("n3");
            back = cluster.start("n3");
            awaitEqual(cluster, writer, back);
            assertThat(here(back, IN_SHARD_0 + (KEYS - 1))).isEqualTo(value);
            assertThat(here(back, IN_SHARD_0 + 0)).isEqualTo(value);
        }
    }

    @Test
    void withoutAMajorityACallEndsInTime() {
        try (TestCluster cluster =
                TestCluster.ofThree(directory, builder -> builder.callTimeout(Duration.ofSeconds(2)))) {
            cluster.node("n1").keys().set(bytes("k"), bytes("v"), SetCondition.ALWAYS);
            cluster.stop("n2", "n3");
            ClusterKeys keys = cluster.node("n1").keys();

            assertThatThrownBy(() -> keys.set(bytes("k"), bytes("w"), SetCondition.ALWAYS))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            e -> assertThat(e.reason()).isIn(Reason.SHARD_UNAVAILABLE, Reason.UNCERTAIN));
            await().until(() -> cluster.node("n1").divisions().stream()
                    .noneMatch(view -> view.leader().isPresent()));
            assertThatThrownBy(() -> keys.get(bytes("k")))
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.SHARD_UNAVAILABLE));
            assertThatThrownBy(() -> keys.set(bytes("k"), bytes("w"), SetCondition.ALWAYS))
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.SHARD_UNAVAILABLE));
            assertThat(cluster.node("n1").divisions()).hasSize(3);
        }
    }

    @Test
    void noThreadIsLeftOfAnEngineThatWasClosed() {
        TestCluster cluster = TestCluster.ofThree(directory);
        cluster.node("n1").keys().set(bytes("k"), bytes("v"), SetCondition.ALWAYS);

        cluster.close();
        cluster.close();

        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("outrigger-raft") || name.matches("n[123][@-].*")));
    }

    private static List<byte[]> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> bytes(prefix + i)).toList();
    }

    /** Waits until a replica has applied what the other has committed. */
    private static void awaitEqual(TestCluster cluster, RaftEngine known, RaftEngine back) {
        await().untilAsserted(() -> {
            cluster.awaitLeaders();
            for (GroupName group : List.of(GroupName.METADATA, SHARD, GroupName.ofShard(1))) {
                DivisionView view = TestCluster.view(back, group);
                assertThat(view.state()).isEqualTo(DivisionState.SERVING);
                assertThat(view.appliedIndex())
                        .isGreaterThanOrEqualTo(TestCluster.view(known, group).commitIndex());
            }
        });
    }

    private static List<String> logOf(TestCluster cluster, String node) throws IOException {
        Path log = cluster.directoryOf(node)
                .resolve("raft")
                .resolve(RaftIds.groupId("raft-kv", SHARD).getUuid().toString())
                .resolve("current");
        return Directories.list(log).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .toList();
    }

    /** Reads a key from this node's replica only. */
    private byte[] here(RaftEngine engine, String key) throws IOException {
        Path copy = directory.resolve("copy-" + Integer.toHexString(key.hashCode()));
        engine.shard(0).checkpoint(copy);
        try {
            return Checkpoints.get(copy, bytes(key)).orElseThrow();
        } finally {
            Directories.delete(copy);
        }
    }
}
