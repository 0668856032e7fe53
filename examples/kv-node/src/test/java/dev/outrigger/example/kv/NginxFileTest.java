package dev.outrigger.example.kv;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** nginx with {@code examples/deploy/nginx.conf} on other ports. One node stands for all three. */
@Tag("slow")
final class NginxFileTest {

    private static final String PASS_HOST = "proxy_set_header Host $http_host;";

    @TempDir
    private Path directory;

    private NodeProcess node;
    private Running nginx;
    private int port;
    private int backups;

    @AfterEach
    void stop() {
        if (nginx != null) {
            nginx.close();
        }
        if (node != null) {
            node.close();
        }
    }

    @Test
    void theLocationOfAJobLeadsToTheJobAndItsEvents() throws IOException {
        start(UnaryOperator.identity());

        for (String prefix : List.of("/n1", "/n2", "/n3")) {
            String accepted = curl(prefix + "/api/v1/backup?wait=0", "--json", backup());
            String job = found("Location: (\\S+)", accepted);

            assertThat(accepted).startsWith("HTTP/1.1 202 ").containsOnlyOnce("/api/v1/");
            assertThat(job).startsWith(prefix + "/api/v1/jobs/");
            assertThat(curl(job + "/events")).contains("text/event-stream", "event: end\n", "\"state\":\"completed\"");
            assertThat(curl(job)).startsWith("HTTP/1.1 200 ");
        }
    }

    /** The recording takes longer than nginx waits by default. */
    @Test
    void nginxWaitsAsLongAsARequestMayTake() throws IOException {
        start(UnaryOperator.identity());
        String longestWait = found("(?s)name: \"?wait\\b.*?maximum: (\\d+)", curl("/n1/openapi.yaml"));
        String timeout = found("proxy_read_timeout (\\d+)s;", Files.readString(directory.resolve("nginx.conf")));
        assertThat(Integer.parseInt(timeout)).isGreaterThan(Integer.parseInt(longestWait));

        String file = directory.resolve("recording.jfr").toString();
        List<String> command = command("/n1/admin/jfr", "--json", "{\"seconds\":62}", "-o", file, "-w", "%{http_code}");
        try (Running curl = Running.start(directory, "curl", command)) {
            await().atMost(Timeouts.WAIT.multipliedBy(3)).until(() -> !curl.isAlive());
            assertThat(curl.output()).isEqualTo("200");
        }
    }

    @Test
    void thePageLoadsAndWritesBelowThePrefix() throws IOException {
        start(UnaryOperator.identity());

        assertThat(curl("/n1")).startsWith("HTTP/1.1 301 ").contains("Location: /n1/\r\n");
        String script = found("src=\"([^\"]+)\"", curl("/n1/", "-H", "Accept: text/html"));
        assertThat(curl("/n1/" + script)).startsWith("HTTP/1.1 200 ");
        assertThat(writeAsThePage()).startsWith("HTTP/1.1 200 ");
    }

    /** By default nginx sends the address of the sidecar, and {@code $host} has no port. */
    @ParameterizedTest
    @ValueSource(strings = {"", "proxy_set_header Host $host;"})
    void withAnotherHostThePageWritesOnceItsNameIsSet(String line) throws IOException {
        start(file -> file.replace(PASS_HOST, line));
        assertThat(writeAsThePage()).startsWith("HTTP/1.1 403 ").contains("host-names");
        stop();

        start(file -> file.replace(PASS_HOST, line), "OUTRIGGER_HOST_NAMES=127.0.0.1");
        assertThat(writeAsThePage()).startsWith("HTTP/1.1 200 ");
    }

    private void start(UnaryOperator<String> change, String... environment) throws IOException {
        String program = Programs.path("nginx");
        node = NodeProcess.startWith(directory, environment);
        port = FreePorts.next();
        String configuration = Files.readString(ProjectFiles.file("examples/deploy/nginx.conf"))
                .replaceAll("127\\.0\\.0\\.1:808[123]", "127.0.0.1:" + node.opsPort())
                .replace("127.0.0.1:8090", "127.0.0.1:" + port)
                .replace("/tmp/outrigger-nginx.pid", directory + "/nginx.pid");
        Path file = Files.writeString(directory.resolve("nginx.conf"), change.apply(configuration));
        nginx = Running.start(
                directory, "nginx", List.of(program, "-c", file.toString(), "-g", "daemon off; master_process off;"));
        await("nginx").until(() -> FreePorts.accepts(port));
    }

    private String writeAsThePage() {
        return curl("/n1/api/v1/backup", "--json", backup(), "-H", "Origin: http://127.0.0.1:" + port);
    }

    private String backup() {
        return "{\"backup_id\":\"b" + ++backups + "\",\"location\":\"" + fileUrl(directory) + "/data/backups\"}";
    }

    /** Returns the header and the body of a response. */
    private String curl(String path, String... options) {
        return Running.toEnd(command(path, options), "").output();
    }

    private List<String> command(String path, String... options) {
        List<String> command = new ArrayList<>(List.of(Programs.path("curl"), "-siS", "--noproxy", "*"));
        command.addAll(List.of(options));
        command.add("http://127.0.0.1:" + port + path);
        return command;
    }

    private static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }
}
