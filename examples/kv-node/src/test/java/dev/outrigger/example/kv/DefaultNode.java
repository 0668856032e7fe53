package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A node in this process whose operator has set nothing but a location and {@code backup-keep-last=3}. */
final class DefaultNode implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(10);

    final RunningNode running;
    private final Node node;
    private final Path backups;

    /** @param directory gets the subdirectories {@code data} and {@code backups} */
    DefaultNode(Path directory) throws IOException, UsageException {
        backups = Files.createDirectories(directory.resolve("backups"));
        Settings settings = Settings.of(Map.of("backup-location", backups.toString(), "backup-keep-last", "3"));
        node = new Node(Options.parse(settings, "--port=0", "--ops-port=0", "--data=" + directory.resolve("data")));
        running = node.start();
    }

    DefaultNode awaitReadiness() {
        await().pollInterval(POLL).until(() -> NodeProcess.get(port(), "/ready").statusCode() == 200);
        return this;
    }

    /** Gives some keys values that cannot be compressed. */
    void write(int keys, int valueBytes, Random random) {
        List<byte[][]> commands = new ArrayList<>();
        for (int key = 0; key < keys; key++) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            commands.add(new byte[][] {"SET".getBytes(UTF_8), ("key:" + key).getBytes(UTF_8), value});
        }
        try (RespPipe pipe = new RespPipe(running.respAddress().getPort())) {
            pipe.ask(commands);
        }
    }

    String ask(String command) {
        return RespConnection.askOnce(running.respAddress().getPort(), command);
    }

    /** Makes a backup under the retention rule, waits for the cleanup that follows, and returns the backup's result. */
    JsonObject backUp(String id) {
        JsonObject result = post("/api/v1/backup", "{\"backup_id\":\"" + id + "\",\"rule\":\"default\"}");
        assertThat(result.string("status")).isEqualTo("completed");
        awaitJobs();
        return result;
    }

    void restore(String id) {
        post("/api/v1/restore", "{\"backup_id\":\"" + id + "\",\"restore_mode\":\"overwrite\"}");
        awaitJobs();
    }

    private void awaitJobs() {
        await().pollInterval(POLL)
                .until(() -> json("/api/v1/jobs").objects("jobs").stream()
                        .filter(job -> !job.string("type").equals("schedule"))
                        .noneMatch(job -> List.of("pending", "running").contains(job.string("state"))));
    }

    List<String> backups() {
        return json("/api/v1/backups").objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Returns the uncompressed size of the first table of a backup. */
    long rawBytes(String id) throws IOException {
        byte[] manifest = Files.readAllBytes(backups.resolve(id + "-cluster-metadata.json"));
        return JsonReader.object(manifest, manifest.length).objects("tables").get(0).objects("shards").stream()
                .mapToLong(shard -> shard.longValue("raw_bytes"))
                .sum();
    }

    String get(String path) {
        return NodeProcess.get(port(), path).body();
    }

    JsonObject json(String path) {
        return NodeJobs.json(NodeProcess.get(port(), path));
    }

    private JsonObject post(String path, String body) {
        return NodeJobs.json(NodeProcess.post(port(), path, body));
    }

    private int port() {
        return running.opsAddress().getPort();
    }

    @Override
    public void close() {
        node.close();
    }
}
