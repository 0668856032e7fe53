package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestModes;
import dev.outrigger.testing.TmpfsMount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class RestoreTest extends RestoreTestBase {

    @Test
    void aNodeFindsTheRestoredTablesWithTheirMarker() throws Exception {
        Manifest backup = backUp("b1", "orders", "my users");

        assertThat(restore("b1").succeeded().out())
                .startsWith("Restored and verified backup b1 of 2026-01-01T01:00:00Z:\n  " + data("my users") + "\n  "
                        + data("orders") + "\n");

        assertThat(tree(DATA + "/orders")).containsExactly(ToolRestore.FILE, "a.txt", "sub/b.txt");
        assertThat(tree(DATA + "/.outrigger")).containsExactly("files-at-start.json", "lock");
        ToolRestore marker = ToolRestore.parse(Files.readString(data("orders/" + ToolRestore.FILE)))
                .orElseThrow();
        assertThat(marker.backup()).isEqualTo("b1");
        assertThat(marker.backupTime()).isEqualTo(backup.timestamp());
        try (DirectoryTables node = openNode(false)) {
            assertThat(node.tables()).hasSize(2).isEqualTo(marker.tables());
            assertThat(node.isInPlace(marker.restore(), new TableName("my users")))
                    .isTrue();
        }
    }

    @Test
    void oneTableReplacesAnEmptyDirectoryBehindALink() throws Exception {
        backUp("b1", "data");
        Path real = Files.createDirectories(home.resolve("volume/db"));
        Files.createDirectories(data(".."));
        Files.createSymbolicLink(data(""), real);

        JsonObject json =
                restore("--writer node-1 --one-table --json").succeeded().json();

        assertThat(json.string("result")).isEqualTo("restored");
        assertThat(json.optionalString("set_aside")).isEmpty();
        assertThat(tree("volume"))
                .containsExactly(
                        ".db.outrigger/files-at-start.json",
                        ".db.outrigger/lock",
                        "db/" + ToolRestore.FILE,
                        "db/a.txt",
                        "db/sub/b.txt");
    }

    @Test
    void existingDataStaysUnlessItIsToBeReplaced() throws Exception {
        backUp("b1", "orders");
        write("other/a.txt", "old");

        restore("b1").failed(ExitCode.USAGE, "already has tables: other", "--replace");

        assertThat(tree("node")).containsExactly("data/other/a.txt");
    }

    @Test
    void replacedTablesAreMovedAsideAndOthersStay() throws Exception {
        backUp("b1", "orders");
        write("orders/a.txt", "old");
        write("other/a.txt", "old");

        JsonObject json = restore("b1 --replace --json").succeeded().json();
        String again = restore("b1 --replace").succeeded().out();
        openNode(false).close();

        assertThat(Path.of(json.string("set_aside"), "orders/a.txt")).hasContent("old");
        assertThat(json.optionalStrings("kept_tables")).contains(List.of("other"));
        assertThat(again).contains("The replaced data is in " + data(".outrigger/set-aside"), "as they were: other.");
        assertThat(data("orders/a.txt")).hasContent("b1");
        assertThat(data("other/a.txt")).hasContent("old");
    }

    @Test
    void theRefusalForARunningNodeAsksForReplaceOnlyIfTheNextRunWould() throws Exception {
        backUp("b1", "data");
        write("a.txt", "old");

        DirectoryTables node = openNode(true);
        try {
            assertThat(restore("b1 --one-table").err()).contains("is used by a node", "add --replace");
            for (String option : List.of("--replace", "--if-empty")) {
                assertThat(restore("b1 --one-table " + option).err())
                        .contains("is used by a node")
                        .doesNotContain("add --replace");
            }
        } finally {
            node.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--one-table", "--one-table --replace", "--one-table --if-empty", "--replace"})
    void theToolRefusesWhileANodeUsesTheDirectoryWithEitherLayout(String options) throws Exception {
        backUp("b1", "data");
        write("a.txt", "old");

        for (boolean isOneTable : List.of(true, false)) {
            FileTree.delete(data("../.data.outrigger"));
            DirectoryTables node = openNode(isOneTable);
            try {
                restore("b1 " + options).failed(ExitCode.USAGE, "is used by a node");
            } finally {
                node.close();
            }
        }
        assertThat(data("a.txt")).hasContent("old");
    }

    @Test
    void aSecondToolIsRefused() throws Exception {
        backUp("b1", "orders");
        List<Run> others = new ArrayList<>();

        Run.withSteps(home, step -> others.add(restore("b1 --replace")), "restore", "backups", "b1", "--to", DATA)
                .succeeded();

        assertThat(others).isNotEmpty().allSatisfy(other -> other.failed(ExitCode.USAGE, "by another restore"));
    }

    @Test
    void backupsOfOtherSourcesAreRefusedBeforeAnythingChanges() throws Exception {
        backups.small("sharded");
        backups.description = new TableDescription("", "{\"columns\":[]}", "null", "null");
        backUp("foreign", "orders");

        restore("sharded").failed(ExitCode.USAGE, "not made by DirectoryTables", "orders has the shards 0, 1, 2");
        restore("foreign").failed(ExitCode.USAGE, "not made by DirectoryTables", "another source");

        assertThat(home.resolve("node")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {".outrigger", "a/b", "lost+found"})
    void aNameThatNoDirectoryTableHasIsRefusedBeforeAnythingChanges(String name) throws Exception {
        backUp("b1", name, "orders");

        assertThat(restore("b1")
                        .failed(ExitCode.USAGE, "cannot take this backup", name, "command extract")
                        .err())
                .as("the tool cannot rename a table")
                .doesNotContain("another name", "Use a name");
        Files.createDirectories(data(""));
        restore("b1").failed(ExitCode.USAGE, "cannot take this backup", name);

        assertThat(data("")).isEmptyDirectory();
    }

    @Test
    void theWrongLayoutIsRefused() throws Exception {
        backUp("one", "data");
        backUp("several", "data", "orders");

        restore("several --one-table").failed(ExitCode.USAGE, "has the tables data, orders");
        restore("one").failed(ExitCode.USAGE, "Add --one-table");
        assertThat(home.resolve("node")).doesNotExist();

        openNode(true).close();
        restore("several").failed(ExitCode.USAGE, "other layout", "Add --one-table");
        run("restore backups several --to node").failed(ExitCode.USAGE, "other layout");
    }

    @Test
    void aNodeWithSubdirectoriesCanHaveOnlyTheTableData() throws Exception {
        backUp("one", "data");
        openNode(false).close();

        restore("one --one-table").failed(ExitCode.USAGE, "other layout", "Leave out --one-table");
        restore("one").succeeded();

        assertThat(data("data/a.txt")).hasContent("one");
    }

    @Test
    void aLocationWithinTheDirectoryIsNoTableAndIsNeverReplaced() throws Exception {
        backups = new TestBackups(data("backups"));
        backUp("b1", "orders");
        backUp("clash", "backups");
        backUp("one", "data");
        String command = "restore node/data/backups --to node/data ";

        run(command + "clash --replace").failed(ExitCode.USAGE, "it holds backups");
        run(command + "one --one-table --replace").failed(ExitCode.USAGE, "contains the location");
        Files.createSymbolicLink(home.resolve("link"), backups.directory);
        run("restore link one --to node/data --one-table --replace")
                .failed(ExitCode.USAGE, "(--to) cannot take this backup");
        run(command + "b1 --if-empty").succeeded();

        assertThat(data("orders/a.txt")).hasContent("b1");
    }

    @Test
    void aDamagedBackupChangesNoTableAndLeavesNothingStaged() throws Exception {
        backUp("b0", "orders", "users");
        backUp("b1", "orders", "users");
        TestBackups.flipByte(home.resolve("backups/shard-0-users-b1.tar.zst"));
        write("orders/a.txt", "old");

        restore("b1 --replace").failed(ExitCode.DAMAGED, "is damaged", "b0");

        assertThat(tree(DATA)).containsExactly(".outrigger/lock", "orders/a.txt");
        assertThat(data("orders/a.txt")).hasContent("old");
    }

    @Test
    void aBackupThatDoesNotFitIsRefusedBeforeItsDownload() throws Exception {
        ManifestTable table = backups.table("b1", "orders", 1);
        ManifestShard shard = table.shards().get(0);
        backups.backup(
                "b1",
                new ManifestTable(
                        table.name(),
                        Optional.empty(),
                        Optional.of(table.metadata().orElseThrow()),
                        List.of(new ManifestShard(
                                0, shard.name(), shard.file(), 1L << 60, 2, shard.node(), shard.pieces())),
                        Optional.empty()));

        restore("b1").failed(ExitCode.TARGET, "The restore needs", "Enlarge it");

        assertThat(tree(DATA)).containsExactly(".outrigger/lock");
    }

    @Test
    void aBackupWithoutTablesDoesNotLetTheNodeStartEmpty() throws Exception {
        backUp("empty");
        backups.backup("failed", ManifestTable.failed(new TableName("orders"), "no snapshot"));

        restore("empty --if-any-backup").failed(ExitCode.NOT_FOUND, "Backup empty has no table");
        restore("failed").failed(ExitCode.NOT_FOUND, "Backup failed has no table");
    }

    @Test
    void modesAreThoseOfARestoreByTheNode() throws Exception {
        assumeTrue(TestModes.umaskAllowsGroup(home));
        backups.description = new TableDescription("", """
                {"empty_directories":["empty"],"file_modes":{"default":"0640","0700":["a.txt"]},\
                "directory_modes":{"default":"0750"}}""", "null", "null");
        backUp("b1", "new", "old");
        TestModes.write(data(""), "2770 /", "2750 old/");

        restore("b1 --replace").succeeded();

        assertThat(TestModes.read(data("old"))).contains("2750 /", "700 a.txt", "2750 empty/", "640 sub/b.txt");
        assertThat(TestModes.read(data("new"))).contains("2700 /", "700 a.txt", "2700 empty/", "600 sub/b.txt");
    }

    @Test
    void aMountPointCanHoldTablesButCannotBeOne() throws Exception {
        backUp("one", "data");
        backUp("several", "orders");
        TmpfsMount mount = TmpfsMount.mountOrSkip(Files.createDirectories(data("")), "size=1m");
        try (mount) {
            restore("one --one-table").failed(ExitCode.USAGE, "is a mount point", "Give a directory within");
            assertThat(data("")).isEmptyDirectory();

            restore("several").succeeded();
        }
    }

    @Test
    void rootDoesNotRestoreForANodeOfAnotherUser() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")));
        backUp("b1", "orders");
        Files.setAttribute(Files.createDirectories(data("..")), "unix:uid", 65_534);

        restore("b1").failed(ExitCode.USAGE, "Run the tool as the user of the node");

        assertThat(data("..")).isEmptyDirectory();
    }
}
