package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories in which a response of an object store is late, while backups are made or deleted. */
@Tag("slow")
final class KeptBackupsInBucketTest {

    private static final String PREFIX = "kept";
    private static final Generation GOOD = new Generation(1, false);
    private static final Generation BAD = new Generation(2, false);

    @TempDir
    private Path directory;

    private S3Server server;
    private BucketLocation location;

    @BeforeEach
    void start() {
        server = S3Server.start();
        location = new BucketLocation(server, PREFIX);
    }

    @AfterEach
    void close() {
        location.close();
        server.close();
    }

    /** Starts a node behind a proxy. Its rule keeps two backups. */
    private NodeProcess launch(String name, BlockingProxy proxy) throws IOException {
        return ScheduledNode.launch(
                Files.createDirectory(directory.resolve(name)),
                List.of(location.url()),
                Optional.empty(),
                S3Server.machineOptions(),
                List.of("--s3-endpoint=" + proxy.endpoint(), "--backup-root=s3://" + S3Server.BUCKET));
    }

    private BlockingProxy proxy(String method, String file) {
        return new BlockingProxy(server.port(), method + " /" + S3Server.BUCKET + "/" + PREFIX + "/" + file);
    }

    private String request(String id, String more) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + location.url() + "\"" + more + "}";
    }

    private List<String> ids(NodeProcess node) {
        return NodeJobs.json(node.get("/api/v1/backups?location=" + location.url())).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .sorted()
                .toList();
    }

    private HttpResponse<String> delete(NodeProcess node, String id) {
        return node.delete("/api/v1/backups/" + id + "?last=true&location=" + location.url());
    }

    /** The node that restores would make no backups of these tables meanwhile. */
    @Test
    void aBackupStaysWhileAnotherNodeRestoresItThoughItsWriterMakesNewerOnes() throws Exception {
        try (BlockingProxy proxy = proxy("GET", "shard-");
                BlockingProxy none = proxy("PUT", "none");
                NodeProcess node = launch("node", none);
                NodeProcess reader = launch("reader", proxy)) {
            node.awaitReadiness();
            reader.awaitReadiness();
            NodeContent content = NodeContent.begin(node, GOOD);
            backUp(node, "good");
            content.write(node, BAD);
            HttpResponse<String> begun =
                    reader.post("/api/v1/restore", request("good", ",\"restore_mode\":\"overwrite\""));
            assertThat(begun.statusCode()).as(begun.body()).isEqualTo(202);
            await("the first shard").until(proxy::isReached);

            Stream.of("bad-1", "bad-2", "bad-3").forEach(id -> backUp(node, id));
            await("the rule").until(() -> !ids(node).contains("bad-1"));
            assertThat(ids(node)).containsExactly("bad-2", "bad-3", "good");
            assertThat(delete(node, "good").statusCode()).isEqualTo(409);

            proxy.release();
            String job = NodeJobs.json(begun).string("job_id");
            assertThat(NodeJobs.awaitEnd(reader, job).state()).isEqualTo("completed");
            for (String table : NodeContent.TABLES) {
                assertThat(content.read(reader, table, table, List.of(GOOD, BAD)))
                        .containsExactly(GOOD);
            }
        }
    }

    private void backUp(NodeProcess node, String id) {
        HttpResponse<String> made = node.post("/api/v1/backup", request(id, ",\"rule\":\"default\""));
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
    }

    @Test
    void aDeletedBackupDoesNotComeBackWhenTheResponseToItsWriterIsLost() throws Exception {
        try (BlockingProxy late = proxy("PUT", "b1" + BackupLocation.MANIFEST);
                BlockingProxy none = proxy("PUT", "none");
                NodeProcess writer = launch("writer", late);
                NodeProcess other = launch("other", none)) {
            writer.awaitReadiness();
            other.awaitReadiness();
            writer.post("/api/v1/backup?wait=0", request("b1", ""));
            await("the manifest").until(late::isReached);
            assertThat(ids(other)).containsExactly("b1");
            assertThat(delete(other, "b1").statusCode()).isEqualTo(202);
            NodeJobs.awaitAll(other);

            late.loseResponses();
            NodeJobs.awaitAll(writer);
            assertThat(ids(writer)).isEmpty();
            assertThat(location.listed()).isEmpty();
            assertThat(location.leftoversOfJobs()).isEmpty();
        }
    }
}
