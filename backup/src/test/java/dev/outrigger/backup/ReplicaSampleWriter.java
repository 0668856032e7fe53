package dev.outrigger.backup;

import static dev.outrigger.backup.ReplicaCluster.NO_NOTICE;
import static dev.outrigger.backup.TestNode.backupRequest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.http.Method;
import dev.outrigger.testing.ReleasedSample;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedReplicasTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class ReplicaSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("replicas", ReplicaSampleWriter::write);

    /** Begins with a running cluster that has made the backup {@code monday}. */
    private interface Story {
        void tell(ReplicaCluster members) throws Exception;
    }

    @Test
    void whatAClusterKnowsOfItsReplicas() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path root) throws Exception {
        save(root.resolve("intact"), members -> {});
        save(root.resolve("new-member"), ReplicaSampleWriter::newMember);
        save(root.resolve("undecided"), ReplicaSampleWriter::undecided);
        save(root.resolve("lost"), ReplicaSampleWriter::lost);
        save(root.resolve("restored"), ReplicaSampleWriter::restored);
        save(root.resolve("dismissed"), ReplicaSampleWriter::dismissed);
        save(root.resolve("heartbeats"), ReplicaSampleWriter::heartbeats);
    }

    private static void save(Path directory, Story story) throws Exception {
        ReplicaCluster members = ReplicaCluster.create(directory);
        try (members) {
            members.awaitDecided(NO_NOTICE);
            members.backUp("monday");
            story.tell(members);
        }
        SampleMemory.of(members.cluster()).save(directory);
    }

    /** The new member meets the others, but cannot read the backup. */
    private static void newMember(ReplicaCluster members) throws Exception {
        members.loseTheDisks("n2");
        members.node("n2").store.setHook(StoreHooks.failingAlways());
        members.start();
        members.awaitAnswer("n2", answer -> answer.contains("\"older_members\":[\"n1\",\"n3\"]"));
    }

    /** The new member waits for the other replica of shard 2, and writes a shard that has moved meanwhile. */
    private static void undecided(ReplicaCluster members) throws Exception {
        members.node("n3").close();
        members.loseTheDisks("n2");
        shareShard1(members);
        members.node("n2").start();
        assertThat(members.node("n1").post("/backup", backupRequest("tuesday", "\"table_names\":[\"lower\"]")))
                .startsWith("200 ");
        members.awaitAnswer("n2", answer -> answer.contains("\"has_written\":true"));
    }

    static void shareShard1(ReplicaCluster members) {
        members.cluster().replicas.put(1, Set.of("n1", "n2"));
    }

    private static void lost(ReplicaCluster members) throws Exception {
        loseBothTables(members);
        members.restore("upper");
        members.awaitDecided("\"lost_tables\":[\"lower\"]");
    }

    private static void loseBothTables(ReplicaCluster members) throws Exception {
        members.loseTheDisks("n2", "n3");
        members.start();
        members.awaitDecided("\"lost_tables\":[\"lower\",\"upper\"]");
        members.backUp("empty");
    }

    private static void restored(ReplicaCluster members) throws Exception {
        lost(members);
        members.restore("lower");
        members.awaitDecided(NO_NOTICE);
    }

    private static void dismissed(ReplicaCluster members) throws Exception {
        loseBothTables(members);
        assertThat(TestNode.awaitResponse(members.node("n1").send(Method.DELETE, "/replacement", "")))
                .startsWith("204");
        members.awaitDecided(NO_NOTICE);
    }

    /** All members have all shards. One downloads them slowly, and the restore waits for another. */
    private static void heartbeats(ReplicaCluster members) throws Exception {
        members.cluster().replicas.clear();
        members.node("n3").close();
        members.node("n2").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == Operation.READ && name.startsWith("shard-")) {
                    members.cluster().clock.advance(Duration.ofSeconds(20));
                }
            }
        });
        members.requestRestore("lower");
        Operator.soon()
                .until(() -> hasEntryWith(members, "\"heartbeats\"") && !hasEntryWith(members, "\"heartbeats\":0"));
    }

    private static boolean hasEntryWith(ReplicaCluster members, String text) throws IOException {
        return members.cluster().plans.list().stream()
                .anyMatch(entry -> new String(entry.content(), UTF_8).contains(text));
    }
}
