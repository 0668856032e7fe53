package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The result of an incremental backup says how much was read. */
class ReadBytesTest {

    private static final BackupPolicy POLICY =
            BackupPolicy.at(TEST_LOCATION).keepLast(3).incremental(5);
    private static final String RULE = "\"rule\":\"default\"";

    @Test
    void aSingleNodeHasReadAllFilesThatAreNotDeclaredImmutable(@TempDir Path directory) throws Exception {
        try (TestNode node = new TestNode(directory, builder -> builder.policy(POLICY)).start()) {
            node.tables.put("orders", Map.of("0/a", "x".repeat(1_000), "1/b", "x".repeat(200)));
            node.tables.put("users", Map.of("0/c", "x".repeat(30)));

            for (String id : new String[] {"b1", "b2"}) {
                JsonObject result = json(awaitResponse(node.send(Method.POST, "/backup", backupRequest(id, RULE))));

                assertThat(result.longValue("read_bytes")).isEqualTo(1_230);
            }
        }
    }

    @Test
    void aClusterAddsUpWhatItsMembersHaveRead(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder.policy(POLICY))) {
            TestCluster.Node coordinator = cluster.node("n1");
            String job = jobIdOf(coordinator.post("/backup?wait=0", backupRequest("b1", RULE)));
            await().until(() -> coordinator.job(job).string("state").equals("completed"));

            long ofMembers = cluster.nodes.values().stream()
                    .flatMap(node -> MetricsText.of(node.sidecar, ExpositionFormat.TEXT_0_0_4).stream())
                    .filter(line -> line.startsWith("outrigger_backup_bytes_total "))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .sum();
            assertThat(coordinator.job(job).object("result").longValue("read_bytes"))
                    .isEqualTo(ofMembers)
                    .isPositive();
        }
    }
}
