package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On Windows, a backup and a restore either work or are refused with the reason. */
@EnabledOnOs(OS.WINDOWS)
class BackupsOnWindowsTest {

    private static final String REASON = "neither backed up nor restored on Windows";

    @TempDir
    Path directory;

    private ConfiguredNode host;
    private Operator operator;

    @BeforeEach
    void backUpFromASourceOfTheHost() throws Exception {
        host = new ConfiguredNode(directory);
        operator = new Operator(host.node, fileUrl(Files.createDirectory(directory.resolve("backups"))));
        host.node.tables.put("data", Map.of("0/rows", "monday"));
        start(host.node.tables);
        assertThat(backUp("monday", operator.location())).contains("\"status\":\"completed\"");
    }

    @AfterEach
    void stop() throws Exception {
        host.close();
    }

    @Test
    void aTargetOfTheHostIsRestored() throws IOException {
        host.node.tables.put("data", Map.of("0/rows", "tuesday"));

        JsonObject job = operator.run("/restore", operator.restoreRequest("monday"));

        assertThat(job.string("state")).isEqualTo("completed");
        assertThat(TestFiles.contents(directory.resolve("data")))
                .containsValue("monday")
                .doesNotContainValue("tuesday");
    }

    @Test
    void anIdThatDiffersOnlyInCaseDoesNotHarmTheOtherBackup() {
        assertThat(backUp("Monday", operator.location())).doesNotContain("\"status\":\"completed\"");
        host.node.delete("/backups/Monday?location=" + operator.location());
        operator.run("/gc");

        assertThat(operator.verify("monday").string("state")).isEqualTo("completed");
        assertThat(operator.listed("status")).isEqualTo(Map.of("monday", "completed"));
    }

    @Test
    void aPathWithADriveIsALocation() {
        assertThat(Location.parse("C:\\my backups\\")).hasToString("file:///C:/my%20backups");
    }

    @Test
    void aLocationThatWindowsDoesNotAllowIsRefused() {
        assertThat(backUp("tuesday", operator.location() + "/12:00"))
                .startsWith("400 ")
                .contains("does not allow");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tablesInDirectoriesAreRefusedAndNeverClosed(boolean isOneTable) throws Exception {
        Path root = directory.resolve("tables");
        TestFiles.write(root.resolve("data/rows"), "live");
        List<Object> calls = new CopyOnWriteArrayList<>();
        try (DirectoryTables tables = isOneTable
                ? DirectoryTables.oneTable(root.resolve("data"), calls::add, calls::add)
                        .open()
                : DirectoryTables.builder(root, calls::add, calls::add).open()) {
            start(tables);

            assertThat(backUp("tuesday", operator.location())).contains(REASON);
            assertThat(post("/restore", operator.restoreRequest("monday"))).contains(REASON);
            Operator.soon()
                    .untilAsserted(() -> assertThat(host.node
                                    .sidecar
                                    .checks
                                    .get("backup-tables")
                                    .check()
                                    .message()
                                    .orElse(""))
                            .contains(REASON));
        }
        assertThat(calls).isEmpty();
        assertThat(root.resolve("data/rows")).hasContent("live");
    }

    private <T extends BackupSource & RestoreTarget> void start(T tables) throws Exception {
        host.start(replaced -> Backups.builder("node-1", "shop", "1.0", tables, tables, directory.resolve("ops"))
                .root(operator.location())
                .clock(host.node.clock)
                .nanoTime(host.node.clock));
    }

    private String backUp(String id, String location) {
        return post("/backup", "{\"backup_id\":\"" + id + "\",\"location\":\"" + location + "\"}");
    }

    private String post(String path, String body) {
        return TestNode.awaitResponse(host.node.send(Method.POST, path, body));
    }
}
