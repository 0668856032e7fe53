package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.node.cluster.MemberProtocol;
import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.HeaderField;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members with different versions of the protocol make no backup together, and say why. Those of 0.7.0 have no version. */
class MemberProtocolTest {

    private static final String REMEDY = "complete the upgrade";

    @TempDir
    Path directory;

    private TestCluster cluster;
    private UnaryOperator<BackupsBuilder> settings = builder -> builder;

    @BeforeEach
    void start() throws IOException {
        cluster = new TestCluster(directory, builder -> settings.apply(builder));
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/backup/shards", "/backup/prepare-cut"})
    void aRequestWithoutAVersionIsRefused(String path) {
        assertThat(cluster.node("n2").post(path, "{\"backup_id\":\"b1\",\"encryption_only\":true}"))
                .startsWith("409 ")
                .contains("The request has no version", REMEDY, MemberProtocol.HEADER);
    }

    @ParameterizedTest
    @CsvSource({"POST, /backup/shards", "GET, /jobs/j1", "POST, /jobs/j1/cancel", "GET, /replacement"})
    void aRequestOfAnotherVersionIsRefusedWithTheOwnVersion(Method method, String path) {
        TestRequest request = TestRequest.of(method, "/api/v1" + path, "").header(MemberProtocol.HEADER, "99");

        CompleteResponse response =
                (CompleteResponse) cluster.node("n2").sidecar.send(request);

        assertThat(TestNode.responseText(response)).startsWith("409 ").contains("The request has version 99", REMEDY);
        assertThat(response.headers()).contains(new HeaderField(MemberProtocol.HEADER, MemberProtocol.VERSION));
    }

    @Test
    void aCoordinatorFailsTheBackupIfAMemberAcceptsItsShardsWithoutAVersion() throws Exception {
        restartTheCoordinator(BackupsBuilder::allowClear, (sidecar, path, body) -> {
            PeerClient.Response answer = cluster.node(sidecar.getHost()).sidecar.sendAsMember(path, body);
            return new PeerClient.Response(answer.status(), answer.body(), Optional.empty());
        });

        assertThat(cluster.node("n1").post("/backup", backupRequest("b1")))
                .doesNotStartWith("200 ")
                .contains("could not do its part", "Its answer has no version", REMEDY);
        assertThat(cluster.node("n1").get("/backups?location=" + TestCluster.TEST_LOCATION))
                .doesNotContain("\"completed\"");
    }

    /** The member may have recipients, so a coordinator that needs no other member must not take it for a silent one. */
    @ParameterizedTest
    @CsvSource({"400, , no version", "200, , no version", "409, 99, version 99"})
    void aCoordinatorWithoutRecipientsWritesNothingIfItCannotAskAMember(int status, String version, String found)
            throws Exception {
        cluster.leaders.replaceAll((shard, leader) -> "n1");
        byte[] answer = "{\"has_recipients\":false}".getBytes(UTF_8);
        restartTheCoordinator(
                builder -> builder,
                (sidecar, path, body) -> new PeerClient.Response(status, answer, Optional.ofNullable(version)));

        assertThat(cluster.node("n1").post("/backup", backupRequest("b1")))
                .startsWith("409 ")
                .contains("Member n2 could not do its part", "Its answer has " + found, REMEDY);
        assertThat(cluster.sharedStore.list("", "", 10)).isEmpty();
        assertThat(cluster.node("n1").jobs(ShardTask.JOB.name())).isEmpty();
    }

    private void restartTheCoordinator(UnaryOperator<BackupsBuilder> more, PeerClient members) throws Exception {
        settings = builder -> more.apply(builder).peerClient(members, Duration.ofMillis(20));
        cluster.node("n1").close();
        cluster.node("n1").start();
    }
}
