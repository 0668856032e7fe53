package dev.outrigger.example.raft;

import dev.outrigger.testing.RespConnection;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus, with the configuration of the example, scrapes each node of a cluster. */
@Tag("slow")
class PrometheusTest {

    @TempDir
    private Path directory;

    @Test
    void theGroupsCanBeQueried() throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.ofThree(directory);
                Prometheus prometheus = Prometheus.start(directory, cluster)) {
            for (int i = 0; i < 30; i++) {
                RespConnection.askOnce(cluster.resp("n" + (1 + i % 3)), "SET key-" + i + " value");
            }
            prometheus.awaitValue("sum(up)", "3");
            prometheus.awaitValue("sum(raft_leads)", "5");
            prometheus.awaitValue("min(raft_has_leader)", "1");
            prometheus.awaitValue("count(raft_follower_lag_entries)", "10");
            prometheus.awaitValue("max(raft_follower_lag_entries{group=~\"shard-.*\"})", "0");
            prometheus.awaitValue("sum(raft_follower_reachable)", "10");
            prometheus.awaitValue("sum(kv_requests_total{operation=\"set\"})", "30");
            prometheus.awaitValue("sum(outrigger_shards{status=\"healthy\"})", "12");
            prometheus.awaitValue("min(outrigger_cluster_members{status=\"up\"})", "3");
            prometheus.awaitValue("sum(outrigger_peer_up{peer=~\"n.\"})", "6");
            prometheus.awaitValue("sum(outrigger_scrape_errors_total)", "0");
            prometheus.awaitValue("count(raft_term > 0)", "15");
            prometheus.awaitValue(
                    "sum(raft_commit_index{group=\"shard-0\"} - raft_applied_index{group=\"shard-0\"})", "0");

            cluster.kill("n2");
            prometheus.awaitValue("sum(up)", "2");
            prometheus.awaitValue("sum(raft_leads)", "5");
            prometheus.awaitValue("count(raft_follower_reachable == 0)", "5");
        }
    }
}
