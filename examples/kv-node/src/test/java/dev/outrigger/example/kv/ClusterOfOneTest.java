package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster routes of a single node. */
@Tag("integration")
class ClusterOfOneTest {

    private static final String TOKEN = "t0ken";

    @TempDir
    Path data;

    private Node node;
    private RunningNode running;

    @BeforeEach
    void start() throws Exception {
        node = new Node(Options.parse("--port=0", "--ops-port=0", "--data=" + data, "--token=" + TOKEN));
        running = node.start();
        await().until(() -> get("/ready").statusCode() == 200);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void theNodeIsItsOwnCluster() throws Exception {
        assertThat(get("/cluster/members").body())
                .startsWith("{\"selfAddress\":\"kv-node\",\"leader\":\"kv-node\",\"members\":[{\"address\":\"kv-node\","
                        + "\"status\":\"up\",\"roles\":[\"data\"],\"uniqueAddress\":{\"address\":\"kv-node\",\"uid\":");
        assertThat(get("/cluster/leader").body()).isEqualTo("{\"leader\":\"kv-node\",\"isSelf\":true}\n");
        assertThat(get("/cluster/shards?type=kv").body())
                .startsWith("{\"typeName\":\"kv\",\"regions\":[{\"address\":\"kv-node\",\"shards\":[");
        assertThat(get("/cluster/restart-safety").body())
                .isEqualTo("{\"safe\":true,\"risks\":{\"quorum_loss\":[],\"offline\":[],\"below_min_in_sync\":[],"
                        + "\"single_replica\":[],\"members_not_ready\":[]},\"recovered_percent\":100.0}\n");
        assertThat(get("/api/v1/status").body()).contains("\"auth_enabled\":true,\"swarm_mode\":true,");
    }

    @Test
    void whatItNeedsAndStoresIsShown() throws Exception {
        await().until(() -> get("/health/cluster")
                .body()
                .startsWith("{\"status\":\"healthy\",\"clients\":[{\"name\":\"resp\",\"kind\":\"listener\","));
        assertThat(get("/metrics").body())
                .contains("outrigger_storage_bytes{state=\"used\",tenant=\"\",bucket=\"kv\"} ")
                .contains("outrigger_storage_bytes{state=\"capacity\",tenant=\"\",bucket=\"kv\"} ")
                .contains("outrigger_peer_up{peer=\"resp\"} 1\n")
                .contains("outrigger_cluster_members{status=\"up\"} 1\n");
    }

    @Test
    void theNodeLeavesAndStaysThereToTellOfIt() throws Exception {
        assertThat(send("POST", "/cluster/leave", "", "Bearer wrong").statusCode())
                .isEqualTo(401);
        assertThat(post("/cluster/down", "{\"address\":\"kv-node\"}").statusCode())
                .isEqualTo(409);
        assertThat(post("/cluster/leave", "").body()).contains("single_replica", "\"status\":409");
        assertThat(post("/cluster/leave?force=true", "").body()).isEqualTo("{\"status\":\"leaving\"}\n");
        assertThat(get("/ready").statusCode()).isEqualTo(503);
        await().until(() -> get("/cluster/members").body().contains("\"status\":\"removed\""));
        assertThat(post("/cluster/leave", "").statusCode()).isEqualTo(200);
        assertThat(post("/cluster/down", "{\"address\":\"other\"}").statusCode())
                .isEqualTo(404);
        assertThat(get("/health").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> get(String path) throws Exception {
        return send("GET", path, "", "Bearer " + TOKEN);
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return send("POST", path, body, "Bearer " + TOKEN);
    }

    private HttpResponse<String> send(String method, String path, String body, String credential) throws Exception {
        int port = running.opsAddress().getPort();
        return Http.sendVerbatim(port, method, path, body, Http.jsonHeaders("Authorization", credential));
    }
}
