package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Nothing said before the day of need that a restore would not fit. */
@EnabledOnOs(OS.LINUX)
class RestoreWarningsTest {

    @TempDir
    Path home;

    private DirectoryNode start(Path data) throws IOException {
        return new DirectoryNode(home, DirectoryTables.builder(data, table -> {}, table -> {}), builder -> builder);
    }

    /** Writes a file that a snapshot links. */
    private static Path write(Path file, int bytes) throws IOException {
        TestFiles.write(file, "x".repeat(bytes));
        return Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));
    }

    private static void link(Path file, Path link) throws IOException {
        Files.createDirectories(link.getParent());
        Files.createLink(link, file);
    }

    private static List<String> warningsOf(JsonObject result) {
        return result.optionalStrings("warnings").orElse(List.of());
    }

    private static void assertShown(TestSidecar sidecar, List<String> warnings) throws Exception {
        HealthResult result = sidecar.checks.get("backup-latest").check();
        assertThat(result.status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(sidecar.checks.get("backup-tables").check()).isEqualTo(HealthResult.healthy());
        assertThat(result.details().getOrDefault("restore_warnings", List.of())).isEqualTo(warnings);
        assertThat(sidecar.statusLines.get("restore").get()).isEqualTo(String.join("; ", warnings));
    }

    @Test
    void hardLinksAreShownThroughARestartUntilABackupOfTheirTableFindsNone() throws Exception {
        Path data = home.resolve("data");
        Path file = write(data.resolve("orders/a"), 3_000);
        link(file, data.resolve("orders/snapshots/1/a"));
        link(write(data.resolve("users/b"), 10), home.resolve("outside"));
        List<String> warnings;
        try (DirectoryNode node = start(data)) {
            warnings = warningsOf(node.backUp("b1", ""));
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith("table orders has hard links that a restore turns into copies")
                    .contains("'snapshots/1/a' is the same file as 'a'", "3000 bytes more", "excluded()");
            assertShown(node.sidecar, warnings);
        }
        try (DirectoryNode node = start(data)) {
            node.backUp("b2", ",\"table_names\":[\"users\"]");
            assertShown(node.sidecar, warnings);

            Files.delete(data.resolve("orders/snapshots/1/a"));
            node.backUp("b3", ",\"table_names\":[\"orders\"]");
            assertShown(node.sidecar, List.of());
        }
    }

    @Test
    void aHardLinkInAnotherTableIsACopyToo() throws Exception {
        Path data = home.resolve("data");
        link(write(data.resolve("orders/a"), 3_000), data.resolve("snapshots/1/a"));
        try (DirectoryNode node = start(data)) {
            for (String id : List.of("b1", "b2")) {
                assertThat(warningsOf(node.backUp(id, "")))
                        .singleElement()
                        .asString()
                        .contains(
                                "table snapshots has hard links",
                                "'1/a' is the same file as 'a' of table orders",
                                "tables()");
            }
            Files.delete(data.resolve("orders/a"));
            assertThat(warningsOf(node.backUp("b3", ",\"table_names\":[\"snapshots\"]")))
                    .isEmpty();
        }
    }

    @Test
    void theRemedyFitsWhatFillsTheVolume() throws Exception {
        Path data = Files.createDirectory(home.resolve("data"));
        try (TmpfsMount disk = TmpfsMount.mount(data, "size=1m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            Path file = write(data.resolve("orders/a"), 400_000);
            try (DirectoryNode node = start(data)) {
                assertThat(warningsOf(node.backUp("fits", ""))).isEmpty();

                write(file, 600_000);
                List<String> warnings = warningsOf(node.backUp("half", ""));
                assertThat(warnings).singleElement().asString().contains("beside itself", "move the old table");
                assertShown(node.sidecar, warnings);
                assertThat(node.requestRestore("half"))
                        .startsWith("507")
                        .contains("move that table to another volume")
                        .doesNotContain("fewer tables");

                link(file, data.resolve("orders/snapshots/a"));
                assertThat(warningsOf(node.backUp("links", "")))
                        .hasSize(2)
                        .anyMatch(warning -> warning.matches(".*needs a larger volume.*each hard link.*"))
                        .noneMatch(warning -> warning.contains("holes") || warning.contains("move the old table"));

                TestFiles.remove(data.resolve("orders"));
                node.restore("half");
            }
        }
    }

    @Test
    void aHostWithItsOwnTargetIsWarnedToo() throws Exception {
        try (TestNode node = new TestNode(home).start()) {
            node.tables.usableBytes(100);

            List<String> warnings = warningsOf(json(node.backUp("b1")));

            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .contains("table orders cannot be restored beside itself", "has 100 B free", "2 tables in all");
            assertShown(node.sidecar, warnings);
        }
    }

    @Test
    void fewerTablesAreAdvisedOnlyIfEachFitsAlone() throws Exception {
        try (TestNode node = new TestNode(home).start()) {
            node.backUp("b1");
            String request = backupRequest("b1", "\"restore_mode\":\"overwrite\"");
            long all = json(node.post("/restore?dry_run=files", request)).longValue("restored_bytes");

            node.tables.usableBytes(all - 1);
            assertThat(warningsOf(json(node.backUp("b2")))).isEmpty();
            assertThat(node.post("/restore", request)).startsWith("507").contains("name fewer tables");

            node.tables.usableBytes(100);
            assertThat(node.post("/restore", request))
                    .contains("The largest table alone needs")
                    .doesNotContain("fewer");
        }
    }
}
