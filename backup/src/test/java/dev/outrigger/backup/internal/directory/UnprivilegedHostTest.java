package dev.outrigger.backup.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs hosts in a process that permissions bind. Needs root, to give directories to another user. */
@EnabledOnOs(OS.LINUX)
class UnprivilegedHostTest {

    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");
    private static final int OTHER_USER = 65_534;

    @TempDir
    Path directory;

    @Test
    void theStartKnowsWhichDirectoriesARestoreCanReplace() throws Exception {
        assumeTrue(Files.isExecutable(SETPRIV)
                && Files.getAttribute(directory, "unix:uid").equals(0));
        for (String table : List.of(
                "lib/engine",
                "tmp/mine",
                "tmp/theirs",
                "tmp/taken",
                "tmp/busy",
                "cwd",
                "all-sticky/a",
                "all-closed/a")) {
            TestFiles.write(directory.resolve(table).resolve("rows"), "old");
        }
        giveAway("755", "lib", "all-closed/a", "all-empty");
        giveAway("1777", "tmp", "all-sticky");
        giveAway("777", "tmp/theirs", "tmp/.taken.outrigger", "all-sticky/a");
        Map<String, String> expected = Map.of(
                "lib/engine", "read \\[rows].*may not change its parent directory.*a new directory.*",
                "lib/missing", ".*lib/missing. That must be a directory that the user of this process owns.*",
                "tmp/mine", "read \\[rows] restored",
                "tmp/theirs", "read \\[rows].*sticky bit.*owner.*",
                "tmp/taken", ".*taken.outrigger. That must be a directory that the user of this process owns.*",
                "tmp/busy", ".*Another process uses.*",
                "cwd", "read \\[rows].*working directory.*",
                "all-sticky", "read \\[rows].*sticky bit.*",
                "all-closed", "read \\[rows].*may not write to 'a'.*",
                "all-empty", ".*may not change the data directory.*");

        try (DirectoryTables busy = DirectoryTables.oneTable(directory.resolve("tmp/busy"), table -> {}, table -> {})
                .open()) {
            List<String> lines = runHosts(List.copyOf(expected.keySet()));

            expected.forEach((path, outcome) ->
                    assertThat(lines).as(path).anyMatch(line -> line.matches(path + ": " + outcome)));
            assertThat(busy.staged()).isEmpty();
        }
    }

    private void giveAway(String mode, String... paths) throws IOException {
        for (String path : paths) {
            Files.setAttribute(Files.createDirectories(directory.resolve(path)), "unix:uid", OTHER_USER);
            Files.setAttribute(directory.resolve(path), "unix:mode", Integer.parseInt(mode, 8));
        }
    }

    private List<String> runHosts(List<String> paths) throws Exception {
        List<String> command = new ArrayList<>(List.of(SETPRIV.toString(), "--bounding-set=-all", "--inh-caps=-all"));
        command.addAll(ChildJvm.of(Hosts.class).command());
        command.addAll(paths);
        Path output = directory.resolve("output");
        int exit = new ProcessBuilder(command)
                .directory(directory.resolve("cwd").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertThat(exit).as(Files.readString(output)).isZero();
        return Files.readAllLines(directory.resolve("outcomes"));
    }

    /** Takes a snapshot of each directory, and restores it unless the library knows an obstacle. */
    static final class Hosts {

        private Hosts() {}

        public static void main(String[] paths) throws Exception {
            List<String> lines = new ArrayList<>();
            for (String path : paths) {
                DirectoryTablesBuilder builder = path.startsWith("all-")
                        ? DirectoryTables.builder(Path.of("..", path), table -> {}, table -> {})
                        : DirectoryTables.oneTable(Path.of("..", path), table -> {}, table -> {});
                try (DirectoryTables tables = builder.open()) {
                    lines.add(path + ": " + use(tables));
                } catch (IOException e) {
                    lines.add(path + ": " + e.getMessage());
                }
            }
            Files.write(Path.of("../outcomes"), lines);
        }

        private static String use(DirectoryTables tables) throws Exception {
            List<RestoreObstacle> obstacles = TableLayout.of(tables).obstacles();
            List<String> steps = new ArrayList<>();
            for (TableName table : tables.tables()) {
                try (TableSnapshot snapshot = tables.snapshot(table).orElseThrow()) {
                    steps.add("read " + TestHost.read(snapshot).keySet());
                }
                if (obstacles.isEmpty()) {
                    tables.commit(TestHost.stage(tables, "r1", table, true, Map.of("rows", "new")));
                    steps.add("restored");
                }
            }
            obstacles.forEach(obstacle -> steps.add(obstacle.describe()));
            return String.join(" ", steps);
        }
    }
}
