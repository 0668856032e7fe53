package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreIfEmptyTest extends RestoreTestBase {

    @Test
    void withTablesNeitherTheStoreNorAKeyIsRead() throws Exception {
        write("orders/a.txt", "old");

        Run run = run("restore nowhere --writer node-1 --if-empty --signing-key-file missing --to " + DATA);

        assertThat(run.succeeded().out())
                .isEqualTo("Nothing was restored, because the directory has tables: orders.\n");
        assertThat(tree("node")).containsExactly("data/orders/a.txt");
    }

    @ParameterizedTest
    @CsvSource({
        "false, lost+found/x",
        "false, .hidden/x",
        "false, file",
        "false, orders/x",
        "true, lost+found/x",
        "true, .outrigger-restore",
        "true, .hidden",
        "true, ./"
    })
    void theToolCountsTablesAsTheNodeDoes(boolean isOneTable, String entry) throws Exception {
        backUp("b1", "data");
        if (entry.endsWith("/")) {
            Files.createDirectories(data(entry));
        } else {
            write(entry, "old");
        }
        boolean isEmpty;
        try (DirectoryTables node = openNode(isOneTable)) {
            isEmpty = node.tables().isEmpty();
        }

        Run run = restore("--writer node-1 --if-empty --json" + (isOneTable ? " --one-table" : ""));

        assertThat(run.succeeded().json().string("result")).isEqualTo(isEmpty ? "restored" : "not_empty");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tasks/.lock",
                "state/tasks/.lock",
                "var/state/tasks/.lock",
                "local/b7-cluster-metadata.json",
                "local/daily/b7-cluster-metadata.json"
            })
    void theStateDirectoryAndARootAreNoTables(String file) throws Exception {
        backUp("b1", "orders");
        write(file, "");

        restore("--writer node-1 --if-empty").succeeded();

        assertThat(data("orders/a.txt")).hasContent("b1");
        assertThat(data(file)).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "logs, --if-empty",
        "logs/gc, --if-empty",
        "orders, --if-empty",
        "orders/wal, --if-empty",
        "logs, --if-empty --one-table",
        "logs, --json"
    })
    void directoriesWithoutFilesPreventNoRestore(String directory, String options) throws Exception {
        boolean isOneTable = options.contains("--one-table");
        backUp("b1", isOneTable ? "data" : "orders");
        Files.createDirectories(data(directory));

        restore("--writer node-1 " + options).succeeded();

        assertThat(data(isOneTable ? "a.txt" : "orders/a.txt")).hasContent("b1");
    }

    @ParameterizedTest
    @CsvSource({"run, orders", "orders/run, orders", "run, data"})
    void theFilesOfRunFilePreventNoRestore(String directory, String table) throws Exception {
        boolean isOneTable = table.equals("data");
        backUp("b1", table);
        write(directory + "/outrigger-run.json", "{}");
        Files.createDirectories(data(directory + "/logs"));

        restore("--writer node-1 --if-empty" + (isOneTable ? " --one-table" : ""))
                .succeeded();

        assertThat(data(isOneTable ? "a.txt" : "orders/a.txt")).hasContent("b1");
    }

    @Test
    void anEmptyDirectoryDoesNotHideTheTableThatTheNodeWasReplacing() throws Exception {
        backUp("b1", "data");
        interruptNode(".outrigger", "data");
        Files.createDirectories(data("data"));

        assertThat(restore("--writer node-1 --if-empty").succeeded().out()).contains("has tables: data");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatTheNodeWasReplacingCountsAsThere(boolean isOneTable) throws Exception {
        backUp("b1", "data");
        interruptNode(isOneTable ? "../.data.outrigger" : ".outrigger", "data");
        String options = "--writer node-1" + (isOneTable ? " --one-table" : "");
        List<String> before = tree("node");

        assertThat(restore(options + " --if-empty").succeeded().out()).contains("has tables: data");
        restore(options).failed(ExitCode.USAGE, "already has tables: data");

        assertThat(tree("node")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNodeCannotUndoAReplacementWithItsInterruptedRestore(boolean hasNewTableToo) throws Exception {
        backUp("b1", "orders");
        interruptNode(".outrigger", "orders");
        if (hasNewTableToo) {
            write("orders/a.txt", "created since");
        }

        Path aside = Path.of(restore("b1 --replace --json").succeeded().json().string("set_aside"));
        openNode(false).close();

        assertThat(data("orders/a.txt")).hasContent("b1");
        assertThat(aside.resolve("orders/a.txt")).hasContent(hasNewTableToo ? "created since" : "old");
        if (hasNewTableToo) {
            assertThat(aside.resolve(".interrupted-r1.orders/replaced/a.txt")).hasContent("old");
        }
    }

    @Test
    void aFirstStartCreatesNothing() {
        Run run = restore("--writer node-1 --if-empty --if-any-backup --one-table --json");

        assertThat(run.succeeded().json().string("result")).isEqualTo("no_backups");
        assertThat(home.resolve("node")).doesNotExist();
    }
}
