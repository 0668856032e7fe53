package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.OTHER;
import static dev.outrigger.backup.TestKey.encryptingTo;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EncryptedClusterTest {

    private static final String LOCATION = "{\"location\":\"" + TestCluster.TEST_LOCATION + "\"}";
    private static final String RESTORE = backupRequest("b1", "\"restore_mode\":\"overwrite\"");

    @TempDir
    Path directory;

    private TestCluster cluster;

    /** The member {@code n3} alone leads the table {@code upper}. */
    private TestCluster.Node start(UnaryOperator<BackupsBuilder> others, UnaryOperator<BackupsBuilder> third)
            throws IOException {
        cluster = new TestCluster(directory, builder -> (builder.nodeId.equals("n3") ? third : others).apply(builder));
        cluster.nodes.values().forEach(node -> node.tables.allowTestRestores());
        return cluster.node("n1");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @Test
    void membersEncryptTestARestoreAndRestore() throws Exception {
        TestCluster.Node first = start(ONLINE.withPrivateKey(), ONLINE.withPrivateKey());

        assertThat(first.post("/backup", backupRequest("b1"))).contains("\"status\":\"completed\"");
        JsonObject proof = first.await(jobIdOf(first.post("/backups/b1/prove", LOCATION)), "completed");
        first.await(jobIdOf(first.post("/restore", RESTORE)), "completed");

        assertThat(dataFiles()).hasSize(5).allMatch(name -> name.endsWith(".age"));
        assertThat(proof.object("result").longValue("compared_shards")).isEqualTo(3);
        await().untilAsserted(() -> assertThat(first.files(TestCluster.UPPER)).containsValue("c at n3"));
    }

    @Test
    void aMemberWithoutRecipientsWritesNothing() throws Exception {
        assertThatTheThirdRefuses(start(encryptingTo(ONLINE), builder -> builder));
        assertThat(dataFiles()).allMatch(name -> name.endsWith(".age"));
    }

    @Test
    void aMemberWithOtherRecipientsWritesNothing() throws Exception {
        assertThatTheThirdRefuses(start(encryptingTo(ONLINE), encryptingTo(ONLINE, OTHER)));
    }

    @Test
    void aMemberWithRecipientsWritesNothingInClear() throws Exception {
        assertThatTheThirdRefuses(start(BackupsBuilder::allowClear, encryptingTo(ONLINE)));
    }

    private void assertThatTheThirdRefuses(TestCluster.Node first) throws IOException {
        assertThat(first.post("/backup", backupRequest("b1")))
                .contains(
                        "\"status\":\"partial\"",
                        "Member n3 could not do its part. The members encrypt to different keys");
        assertThat(dataFiles()).hasSize(3).noneMatch(name -> name.contains("upper"));
    }

    @Test
    void aMemberWithoutTheKeyIsNamedAndARestoreWaitsForIt() throws Exception {
        AtomicReference<TestKey> third = new AtomicReference<>(OTHER);
        TestCluster.Node first = start(
                ONLINE.withPrivateKey(),
                builder -> encryptingTo(ONLINE, OFFLINE)
                        .apply(builder)
                        .decryptWith(() -> third.get().file()));
        first.post("/backup", backupRequest("b1"));
        assertThat(first.await(jobIdOf(first.post("/backups/b1/prove", LOCATION)), "failed")
                        .string("last_error"))
                .contains("n3", ONLINE.recipient(), OFFLINE.recipient(), "code: decryptWith");

        String job = jobIdOf(first.post("/restore", RESTORE));
        await().untilAsserted(() -> assertThat(
                        later(first, job).optionalString("last_error").orElse(""))
                .contains("n3", ONLINE.recipient(), OFFLINE.recipient(), "code: decryptWith"));
        assertThat(first.files(TestCluster.UPPER)).containsValue("c at n1");
        assertThat(first.get("/backups?location=" + TestCluster.TEST_LOCATION)).contains("\"status\":\"completed\"");

        third.set(OFFLINE);
        await().until(() -> later(first, job).string("state").equals("completed"));
        assertThat(first.files(TestCluster.UPPER)).containsValue("c at n3");
    }

    private JsonObject later(TestCluster.Node node, String job) {
        cluster.clock.advance(Duration.ofSeconds(3));
        return node.job(job);
    }

    private List<String> dataFiles() throws IOException {
        return cluster.stored("b1").names().stream()
                .filter(name -> !name.contains("cluster"))
                .toList();
    }
}
