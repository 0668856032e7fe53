package dev.outrigger.example.kv;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node in a directory with a space and an accent. */
@Tag("slow")
final class UnusualDirectoryTest {

    private static final Generation SAVED = new Generation(1, false);

    @TempDir
    private Path directory;

    private Path home;

    @BeforeEach
    void createHome() throws IOException {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "needs a locale with UTF-8");
        home = Files.createDirectories(directory.resolve("My Projects/jürgen"));
    }

    @Test
    void aNodeStartsBacksUpAndRestoresThere() {
        try (NodeProcess node = NodeProcess.start(home)) {
            roundTrip(node, fileUrl(home) + "/data/backups");
        }
    }

    @Test
    void aNodeWithoutALocaleBacksUpThere() {
        try (NodeProcess node = NodeProcess.launchWithoutLocale(directory, "--backup-root=" + home.toUri())
                .awaitReadiness()) {
            roundTrip(node, home + "/größer");
            assertThat(home.resolve("größer")).isNotEmptyDirectory();
        }
    }

    @Test
    void aNodeWithoutALocaleRefusesAPathThatItCannotReadAndSaysWhatToDo() {
        try (NodeProcess node = NodeProcess.launchWithoutLocale(directory, "--backup-root=" + home)) {
            assertThat(node.awaitEnd()).isEqualTo(2);
            assertThat(node.log()).startsWith("kv-node: --backup-root: ").contains("LC_ALL=C.UTF-8");
        }
    }

    private static void roundTrip(NodeProcess node, String location) {
        String request = "{\"backup_id\":\"night\",\"location\":\"" + location + "\"}";
        NodeContent content = NodeContent.begin(node, SAVED);
        awaitCompleted(node, node.post("/api/v1/backup?wait=0", request));
        NodeContent.TABLES.forEach(table -> NodeContent.drop(node, table));
        awaitCompleted(node, node.post("/api/v1/restore", request));
        node.awaitReadiness();
        for (String table : NodeContent.TABLES) {
            assertThat(content.read(node, table, table, List.of(SAVED))).containsExactly(SAVED);
        }
    }

    private static void awaitCompleted(NodeProcess node, HttpResponse<String> begun) {
        assertThat(begun.statusCode()).as(begun.body()).isBetween(200, 202);
        NodeJobs.Job job = NodeJobs.awaitEnd(node, NodeJobs.json(begun).string("job_id"));
        assertThat(job.state()).as("%s", job).isEqualTo("completed");
    }
}
