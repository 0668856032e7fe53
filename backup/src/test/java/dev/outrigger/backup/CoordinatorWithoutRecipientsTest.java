package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoordinatorWithoutRecipientsTest {

    @TempDir
    Path directory;

    private TestCluster cluster;
    private UnaryOperator<BackupsBuilder> settings = ONLINE.withPrivateKey();

    @BeforeEach
    void start() throws IOException {
        cluster = new TestCluster(directory, builder -> settings.apply(builder));
        cluster.leaders.replaceAll((shard, leader) -> "n1");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @Test
    void oneMemberWithRecipientsIsEnoughEvenIfItLeadsNothingAndItsStoreFails() throws Exception {
        cluster.node("n2").reachable = false;
        cluster.node("n3").store.setHook(StoreHooks.failingAlways());

        assertThat(backUp(ForgottenRecipientsTest::forgetful))
                .startsWith("409 ")
                .contains("member n3 has some", "backup-allow-clear");
        assertThat(cluster.sharedStore.list("", "", 10)).isEmpty();
        assertThat(cluster.node("n3").jobs(ShardTask.JOB.name())).isEmpty();
    }

    /** The member does not know the field, and so takes the question for a request for shards. */
    @Test
    void aMemberOfAnEarlierReleaseTellsByItsRefusal() throws Exception {
        restart("n2", builder -> builder);

        String response = backUpAsking((sidecar, path, body) -> {
            String request = new String(body, UTF_8).replace("encryption_only", "unknown");
            String answer = cluster.node(sidecar.getHost()).post("/backup/shards", request);
            if (answer.contains("The members encrypt to different keys")) { // Version 0.3.0 has other words for it.
                answer = "409 {\"error\":\"recipients: none (expected: age1" + "q".repeat(58)
                        + ", which are those of this member). Give all members the same recipients\"}";
            }
            return new PeerClient.Response(
                    Integer.parseInt(answer.substring(0, 3)),
                    answer.substring(4).getBytes(UTF_8));
        });

        assertThat(response).startsWith("409 ").contains("member n3 has some");
        assertThat(cluster.node("n2").jobs(ShardTask.JOB.name())).isEmpty();
    }

    @Test
    void membersThatHangAreAskedAtTheSameTimeAndRefuseNothing() throws Exception {
        CountDownLatch asked = new CountDownLatch(2);

        String response = backUpAsking((sidecar, path, body) -> {
            asked.countDown();
            StoreHooks.awaitLatch(asked);
            throw new SocketTimeoutException();
        });

        assertThat(response).startsWith("200 ");
        assertThat(asked.getCount()).isZero();
    }

    @Test
    void aNewWriterLearnsWhatAnotherMemberHasRestored() throws Exception {
        assertThat(cluster.node("n3").post("/backup", backupRequest("b1"))).startsWith("200 ");
        for (String name : cluster.nodes.keySet()) {
            restart(name, builder -> ForgottenRecipientsTest.forgetful(builder).writer("successor"));
        }
        TestCluster.Node second = cluster.node("n2");
        second.await(
                jobIdOf(second.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\""))), "completed");

        assertThat(backUp(settings))
                .startsWith("409 ")
                .contains("restored from the encrypted backup b1 at " + TEST_LOCATION);
    }

    private void restart(String name, UnaryOperator<BackupsBuilder> newSettings) throws Exception {
        settings = newSettings;
        cluster.node(name).close();
        cluster.node(name).start();
    }

    private String backUp(UnaryOperator<BackupsBuilder> coordinator) throws Exception {
        restart("n1", coordinator);
        return cluster.node("n1").post("/backup", backupRequest("b2"));
    }

    private String backUpAsking(PeerClient members) throws Exception {
        PeerClient onlyShards = (sidecar, path, body) -> path.endsWith("/backup/shards")
                ? members.send(sidecar, path, body)
                : new PeerClient.Response(503, new byte[0]);
        return backUp(builder -> builder.peerClient(onlyShards, Duration.ofMillis(20)));
    }
}
