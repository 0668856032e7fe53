package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** A running node with {@link DirectoryTables}, whose backups and state are in {@code backups} and {@code ops} below a directory. */
final class DirectoryNode implements AutoCloseable {

    final TestSidecar sidecar = new TestSidecar();

    private final DirectoryTables tables;
    private final Path root;

    DirectoryNode(Path home, DirectoryTablesBuilder layout, UnaryOperator<BackupsBuilder> settings) throws IOException {
        root = Files.createDirectories(home.resolve("backups"));
        tables = layout.open();
        settings.apply(Backups.builder("node-1", "store", "1.0", tables, tables, home.resolve("ops"))
                        .root(fileUrl(root)))
                .open()
                .install(sidecar);
        sidecar.start();
    }

    JsonObject backUp(String id, String more) {
        JsonObject result = json(post("/backup", id, more));
        assertThat(result.string("status")).isEqualTo("completed");
        return result;
    }

    void restore(String id) {
        String job = "/jobs/" + jobIdOf(requestRestore(id));
        String ended = await().pollInterval(Duration.ofMillis(10))
                .until(
                        () -> send(Method.GET, job, ""),
                        text -> json(text).string("state").matches("completed|failed"));
        assertThat(json(ended).object("result").string("status")).as(ended).isEqualTo("completed");
    }

    String requestRestore(String id) {
        return post("/restore", id, ",\"restore_mode\":\"overwrite\"");
    }

    private String post(String path, String id, String more) {
        return send(
                Method.POST, path, "{\"backup_id\":\"" + id + "\",\"location\":\"" + fileUrl(root) + "\"" + more + "}");
    }

    private String send(Method method, String path, String body) {
        return awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    @Override
    public void close() throws Exception {
        sidecar.close();
        tables.close();
    }
}
