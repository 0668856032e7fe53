package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.peer.PeerAccess;
import dev.outrigger.secrets.SecretValue;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program for a cluster in the documents of the first release, with the names of that release. */
@SuppressWarnings("deprecation")
class ReleasedProgramsTest {

    @Test
    void aClusterWithoutAWriterBacksUpUnderTheNameOfItsProduct(@TempDir Path directory) throws Exception {
        SecretValue token = SecretValue.of("token");
        try (TestCluster cluster = new TestCluster(directory, settings -> settings)) {
            TestCluster.Node node = cluster.node("n1");
            node.close();
            node.start(builder ->
                    builder.cluster(node, PeerAccess.withToken(() -> token)).plans(cluster.plans));

            assertThat(node.post("/backup", TestNode.backupRequest("b1"))).contains("\"status\":\"completed\"}");
            assertThat(node.get("/backups?location=" + TestCluster.TEST_LOCATION))
                    .contains("\"writer\":\"kv-node\"");
        }
    }
}
