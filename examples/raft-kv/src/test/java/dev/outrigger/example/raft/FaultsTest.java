package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FaultTable;
import dev.outrigger.testing.Http;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Causes the faults of a cluster that {@link FaultTable} lists, and repairs them as it says. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("latency")
class FaultsTest {

    private final Map<String, Integer> logged = new HashMap<>();

    /** Each test leaves it without a fault. */
    private ClusterProcesses cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = ClusterProcesses.ofThreeLinked(directory);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @BeforeEach
    void awaitGreen() {
        for (String name : cluster.names()) {
            int port = cluster.ops(name);
            await(name).untilAsserted(() -> {
                for (String path : List.of("/livez", "/ready", "/health/quick")) {
                    assertThat(Http.status(port, path)).as(path).isEqualTo(200);
                }
                assertThat(Http.get(port, "/api/v1/status").body()).contains("\"message\":\"All is well\"");
            });
        }
        // A problem that returns within a second of its end is not logged again.
        await("n1 has logged the end of the last problem").until(() -> {
            String log = cluster.log("n1");
            return log.lastIndexOf("the other members are healthy") >= log.lastIndexOf("in the cluster: ");
        });
        cluster.names().forEach(name -> logged.put(name, cluster.log(name).length()));
    }

    @Test
    void aStoppedMemberNeedsAStart() {
        cluster.kill("n3");
        awaitShown("stopped member", "n3", "n1");
        cluster.start("n3");
        awaitGreen();
    }

    @Test
    void aBlockedDataPortNeedsToBeOpened() {
        cluster.blockData("n3");
        awaitShown("blocked data port", "n3", "n1");
        cluster.links().restore();
        awaitGreen();
    }

    @Test
    void aMinorityNeedsAnotherMember() {
        cluster.kill("n2");
        cluster.kill("n3");
        awaitShown("two of three members gone", "n3", "n1");
        cluster.start("n2");
        cluster.awaitReady("n1");
        cluster.start("n3");
        awaitGreen();
    }

    private void awaitShown(String fault, String node, String another) {
        FaultTable.Row here = FaultTable.row(fault, "the node itself");
        FaultTable.Row there = FaultTable.row(fault, "another node");
        FaultTable.awaitShown(fault, () -> {
            here.assertShown(path -> Http.get(cluster.ops(node), path), newLog(node));
            there.assertShown(path -> Http.get(cluster.ops(another), path), newLog(another));
        });
    }

    private String newLog(String name) {
        return cluster.log(name).substring(logged.get(name));
    }
}
