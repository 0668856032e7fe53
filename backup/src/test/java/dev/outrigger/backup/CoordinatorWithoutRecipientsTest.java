package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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
                : new PeerClient.Response(503, new byte[0], Optional.empty());
        return backUp(builder -> builder.peerClient(onlyShards, Duration.ofMillis(20)));
    }
}
