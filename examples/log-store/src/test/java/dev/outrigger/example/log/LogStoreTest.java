package dev.outrigger.example.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.MetricFacts;
import dev.outrigger.testing.NeedsUnix;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program like its reader does. */
@NeedsUnix("DirectoryTables")
class LogStoreTest {

    @TempDir
    Path data;

    @Test
    void aLostLogIsRestored() throws Exception {
        try (Program program = new Program(data)) {
            assertThat(program.run("append audit hello world")).isEqualTo("record 1");
            assertThat(program.run("append audit again")).isEqualTo("record 2");
            assertThat(program.get("/ready")).startsWith("200");
            assertThat(program.get("/health")).startsWith("200").contains("disk");
            assertThat(program.get("/metrics")).contains("log_records_total 2");
            MetricFacts.list("log-store")
                    .assertKeptIn(MetricFacts.of(program.get("/metrics")).stream()
                            .filter(fact -> !fact.startsWith("metric outrigger_"))
                            .toList());
            assertThat(program.post("backup")).startsWith("200").contains("\"status\":\"completed\"");

            assertThat(program.post("backups/monday/prove")).startsWith("202");
            await("the proof").until(() -> program.get("/api/v1/backups").contains("\"proven_by\":\"restore\""));

            assertThat(program.run("append audit after the backup")).isEqualTo("record 3");
            assertThat(program.run("drop audit")).isEqualTo("dropped");
            assertThat(program.read("audit")).isEmpty();

            assertThat(program.post("restore")).startsWith("202");
            await("the restored log").until(() -> program.read("audit"), List.of("hello world", "again")::equals);
            assertThat(program.run("append audit more")).isEqualTo("record 4");
        }
    }

    /** The program in a process of its own. */
    private static final class Program implements AutoCloseable {

        private final HttpClient client = HttpClient.newHttpClient();
        private final Process process;
        private final Writer commands;
        private final BufferedReader output;
        private final String address;
        private final String location;

        Program(Path data) throws IOException {
            process = ChildJvm.of(LogStore.class, data, "0")
                    .processBuilder()
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            commands = new OutputStreamWriter(process.getOutputStream(), UTF_8);
            output = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
            address = next().split(" ")[0];
            location = data.resolve("backups").toUri().toString();
        }

        /** Runs a command, and returns the first line of its output. */
        synchronized String run(String command) throws IOException {
            commands.write(command + "\n");
            commands.flush();
            return next();
        }

        synchronized List<String> read(String log) throws IOException {
            List<String> records = new ArrayList<>();
            for (String line = run("read " + log); !line.equals("end of " + log); line = next()) {
                records.add(line);
            }
            return records;
        }

        private String next() throws IOException {
            return Objects.requireNonNull(output.readLine(), "the program has ended");
        }

        String get(String path) throws IOException, InterruptedException {
            return send(HttpRequest.newBuilder(URI.create(address + path)));
        }

        /** Requests a backup, or the restore of this backup. */
        String post(String path) throws IOException, InterruptedException {
            String body = "{\"backup_id\":\"monday\",\"location\":\"" + location + "\"}";
            return send(HttpRequest.newBuilder(URI.create(address + "/api/v1/" + path))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body)));
        }

        private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }

        @Override
        public void close() throws InterruptedException {
            process.destroyForcibly().waitFor();
        }
    }
}
