package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A sidecar that backs up some tables to a directory, and the requests of its operator. Backups are known by their numbers. */
final class EngineNode implements AutoCloseable {

    static final Duration POLL = Duration.ofMillis(10);

    private static final String COMPLETED = "\"status\":\"completed\",\"error\":null}],\"status\":\"completed\"";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final DirectoryTables tables;
    private final OpsSidecar sidecar;
    private final String location;

    private EngineNode(DirectoryTables tables, OpsSidecar sidecar, String location) {
        this.tables = tables;
        this.sidecar = sidecar;
        this.location = location;
    }

    /** @param directory gets the subdirectories {@code backups} and {@code ops} */
    static EngineNode start(DirectoryTablesBuilder builder, Path directory) throws IOException {
        String location = "file://" + Files.createDirectories(directory.resolve("backups"));
        DirectoryTables tables = builder.open();
        Backups backups = Backups.builder("node-1", "engine", "1.0", tables, tables, directory.resolve("ops"))
                .root(location)
                .policy(BackupPolicy.at(location).incremental(100))
                .open();
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .install(backups)
                .start();
        return new EngineNode(tables, sidecar, location);
    }

    void backUp(int backup) throws Exception {
        assertThat(tryBackUp(backup)).contains(COMPLETED);
    }

    /** Returns the answer, also if the backup has failed. */
    String tryBackUp(int backup) throws Exception {
        return client.send(post("/backup", backup, ""), BodyHandlers.ofString()).body();
    }

    /** Returns the share of its bytes that the backup has added to the location, from 0 to 1. */
    double backUpIncrementally(int backup) throws Exception {
        String answer = backUpUnderRule(backup);
        return number(answer, "added_bytes") / number(answer, "size_bytes");
    }

    /** Returns the result of the backup. */
    String backUpUnderRule(int backup) throws Exception {
        String answer = send(post("/backup", backup, ",\"rule\":\"default\""));
        assertThat(answer).contains(COMPLETED);
        return answer;
    }

    private static double number(String json, String field) {
        return Long.parseLong(json.replaceAll("(?s).*\"" + field + "\":(\\d+).*", "$1"));
    }

    void restore(int backup, String table, String target) throws Exception {
        assertThat(tryRestore(backup, table, target)).contains("\"name\":\"" + target + "\",\"status\":\"completed\"");
    }

    /** Returns the job when it has ended. */
    String tryRestore(int backup, String table, String target) throws Exception {
        String answer = send(post(
                "/restore",
                backup,
                ",\"restore_mode\":\"overwrite\",\"rename\":{\"" + table + "\":\"" + target + "\"}"));
        String job = "/api/v1/jobs/" + answer.replaceAll("(?s).*\"job_id\":\"([^\"]+)\".*", "$1");
        return await().pollInterval(POLL)
                .until(() -> get(job), text -> text.matches("(?s).*\"state\":\"(completed|failed)\".*"));
    }

    String get(String path) throws Exception {
        return send(request(path).build());
    }

    private HttpRequest post(String path, int backup, String more) {
        String body = "{\"backup_id\":\"b" + backup + "\",\"location\":\"" + location + "\"" + more + "}";
        return request("/api/v1" + path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + sidecar.address().getPort() + path));
    }

    private String send(HttpRequest request) throws Exception {
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return response.body();
    }

    @Override
    public void close() throws IOException {
        try (tables) {
            sidecar.close();
        }
    }
}
