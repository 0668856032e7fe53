package dev.outrigger.example.raft.engine;

import static dev.outrigger.example.raft.engine.TestCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.example.raft.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that start with an empty directory, or with that of another cluster. {@link AdmissionTest} has the single rules. */
@Tag("slow")
class LostAndForeignDataTest {

    private static final String[] ALL = {"n1", "n2", "n3"};

    @TempDir
    Path directory;

    @Test
    void aMemberWithoutItsDataElectsNoLeaderThatLacksAWrite() throws Exception {
        try (TestCluster cluster = TestCluster.ofThree(directory)) {
            cluster.stop("n3");
            write(cluster);
            cluster.stop("n1", "n2");
            Directories.delete(cluster.directoryOf("n2"));

            Future<RaftEngine> emptied = cluster.startInBackground("n2");
            Future<RaftEngine> outdated = cluster.startInBackground("n3");

            await().until(emptied::isDone);
            assertThatThrownBy(emptied::get).hasMessageContaining("Start it with --node n2 --join");
            cluster.stop("n2");
            cluster.start("n1");
            outdated.get();
            assertWritten(cluster.node("n3"));
        }
    }

    @Test
    void theDataOfAClusterWithTheSameNamesIsRefusedWithBothIds() throws Exception {
        try (TestCluster cluster = TestCluster.ofThree(directory.resolve("data"))) {
            String foreign = clusterId(cluster, "n3");
            cluster.stop(ALL);
            Files.move(cluster.directoryOf("n3"), directory.resolve("foreign"));
            Directories.delete(directory.resolve("data"));
            cluster.startAll(ALL);
            write(cluster);
            String[] both = {"to cluster " + foreign + ", but ", " belongs to cluster " + clusterId(cluster, "n1")};
            cluster.stop("n3");
            Directories.delete(cluster.directoryOf("n3"));
            Files.move(directory.resolve("foreign"), cluster.directoryOf("n3"));

            assertThatThrownBy(() -> cluster.start("n3")).hasMessageContainingAll(both);

            cluster.stop(ALL);
            Future<RaftEngine> first = cluster.startInBackground("n3");
            cluster.startAll("n1", "n2");

            await().until(first::isDone);
            assertThatThrownBy(first::get).hasMessageContainingAll(both);
            assertWritten(cluster.node("n1"));
        }
    }

    @Test
    void directoriesWithoutAClusterIdGetOneInARollingRestart() throws IOException {
        try (TestCluster cluster = TestCluster.ofThree(directory)) {
            write(cluster);
            await().until(() -> cluster.node("n1").membership().members().size() == 3);
            String id = clusterId(cluster, "n1");

            for (String node : ALL) {
                long uid = cluster.node(node).membership().uid();
                cluster.stop(node);
                Files.writeString(cluster.directoryOf(node).resolve("identity"), uid + " FOUNDER\n");
                assertWritten(cluster.start(node));
                await().until(() -> clusterId(cluster, node).equals(id));
            }
        }
    }

    @Test
    void foundersThatStopBeforeTheirFirstElectionStartAgain() {
        try (TestCluster cluster = TestCluster.stopped(directory, builder -> builder)) {
            List.of("n2", "n3").forEach(cluster::listen);
            cluster.start("n1");
            cluster.stop("n1", "n2", "n3");
            cluster.listen("n1");
            cluster.start("n2");
            cluster.stop("n1", "n2");

            cluster.startAll("n1", "n2");
            write(cluster);

            assertWritten(cluster.start("n3"));
        }
    }

    @Test
    void aFounderDoesNotCreateALostReplicaAgain() throws IOException {
        GroupName shard = GroupName.ofShard(0);
        try (TestCluster cluster = TestCluster.ofThree(directory)) {
            cluster.stop("n3");
            Directories.delete(cluster.directoryOf("n3")
                    .resolve("raft/" + RaftIds.groupId("raft-kv", shard).getUuid()));

            assertThat(TestCluster.view(cluster.start("n3"), shard).role()).isEqualTo(DivisionRole.NONE);
        }
    }

    private static void write(TestCluster cluster) {
        cluster.node("n1").keys().set(bytes("k"), bytes("v"), SetCondition.ALWAYS);
    }

    private static void assertWritten(RaftEngine node) {
        assertThat(node.keys().get(bytes("k"))).hasValue(bytes("v"));
    }

    private static String clusterId(TestCluster cluster, String node) throws IOException {
        String line = Files.readString(cluster.directoryOf(node).resolve("identity"));
        return line.strip().replaceFirst("\\d+ [A-Z]+ ?", "");
    }
}
