package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole product once, with nothing but a JDK: a node in its own process is probed, scraped, backed up, emptied and restored. */
final class RoundTripTest {

    private static final Generation SAVED = new Generation(1, false);

    @TempDir
    private Path directory;

    @Test
    void aNodeGetsItsTablesBackFromADirectory() throws IOException {
        roundTrip(new DirectoryLocation(Files.createDirectory(directory.resolve("location"))));
    }

    @Test
    @Tag("integration")
    void aNodeGetsItsTablesBackFromABucket() {
        try (S3Server server = S3Server.start();
                BackupLocation location = new BucketLocation(server, "kv")) {
            roundTrip(location);
        }
    }

    private void roundTrip(BackupLocation location) {
        String request = "{\"backup_id\":\"night\",\"location\":\"" + location.url() + "\"}";
        try (NodeProcess node = NodeProcess.launch(directory, location.machineOptions(), location.nodeOptions())
                .awaitReadiness()) {
            NodeContent content = NodeContent.begin(node, SAVED);
            assertThat(node.get("/health/quick").body()).isEqualTo("OK");
            assertThat(node.get("/metrics").body()).contains("\nkv_requests_total{", "\noutrigger_ready 1\n");

            awaitCompleted(node, node.post("/api/v1/backup?wait=0", request));
            assertThat(location.listed()).extracting(BackupLocation.Listed::id).containsExactly("night");

            NodeContent.TABLES.forEach(table -> NodeContent.drop(node, table));
            await("not ready").until(() -> node.get("/ready").statusCode() == 503);

            awaitCompleted(node, node.post("/api/v1/restore", request));
            node.awaitReadiness();
            for (String table : NodeContent.TABLES) {
                assertThat(content.read(node, table, table, List.of(SAVED)))
                        .as(table)
                        .containsExactly(SAVED);
            }
        }
    }

    private static void awaitCompleted(NodeProcess node, HttpResponse<String> begun) {
        assertThat(begun.statusCode()).as(begun.body()).isBetween(200, 202);
        NodeJobs.Job job = NodeJobs.awaitEnd(node, NodeJobs.json(begun).string("job_id"));
        assertThat(job.state()).as("%s", job).isEqualTo("completed");
    }
}
