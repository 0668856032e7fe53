package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node with backups that starts at the same port each time. Its tables are directories with one file. */
final class RestartableNode implements AutoCloseable {

    private final Path directory;
    private int port;
    private int disk;
    private @Nullable DirectoryTables tables;
    private @Nullable OpsSidecar sidecar;

    RestartableNode(Path directory) {
        this.directory = directory;
    }

    void start(Consumer<OpsSidecarBuilder> more) throws IOException {
        close();
        Files.createDirectories(backups());
        tables = DirectoryTables.builder(Files.createDirectories(onDisk("data")), table -> {}, table -> {})
                .open();
        OpsSidecarBuilder builder = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .drainDelay(Duration.ZERO)
                .install(Backups.builder("node-1", "store", "1.0", tables, tables, onDisk("state"))
                        .writer("node-1")
                        .root(location())
                        .open());
        more.accept(builder);
        sidecar = builder.start();
        port = sidecar.address().getPort();
    }

    void start() throws IOException {
        start(builder -> {});
    }

    int port() {
        return port;
    }

    /** The next start has neither tables nor jobs. */
    void loseTheDisk() {
        disk++;
    }

    private Path onDisk(String name) {
        return directory.resolve("disk-" + disk).resolve(name);
    }

    Path backups() {
        return directory.resolve("backups");
    }

    private String location() {
        return "file://" + backups();
    }

    void write(String... names) throws IOException {
        for (String name : names) {
            Files.writeString(
                    Files.createDirectories(onDisk("data").resolve(name)).resolve("file"), name);
        }
    }

    String send(String method, String path, String body) {
        return Http.send(port, method, "/api/v1" + path, body, Http.jsonHeaders())
                .body();
    }

    void backUp(String id) {
        assertThat(send("POST", "/backup", "{\"backup_id\":\"" + id + "\",\"location\":\"" + location() + "\"}"))
                .contains("\"status\":\"completed\"}");
    }

    /** Returns the address of the view of the restore's job. */
    String restore(String id) {
        return jobIn(send(
                "POST",
                "/restore",
                "{\"backup_id\":\"" + id + "\",\"location\":\"" + location() + "\",\"restore_mode\":\"overwrite\"}"));
    }

    void delete(String id) {
        assertThat(send("DELETE", "/backups/" + id + "?last=true&location=" + encodedLocation(), ""))
                .contains("deleting");
    }

    String viewOfBackup(String id) {
        return "#/backup/" + id + "/" + encodedLocation();
    }

    String viewOfNewestJob() {
        return jobIn(send("GET", "/jobs?role=main&limit=1", ""));
    }

    private static String jobIn(String answer) {
        return "#/job/" + answer.replaceFirst("(?s).*?\"(?:job_)?id\":\"([^\"]+)\".*", "$1");
    }

    private String encodedLocation() {
        return URLEncoder.encode(location(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        if (sidecar != null && tables != null) {
            sidecar.close();
            tables.close();
            sidecar = null;
        }
    }
}
