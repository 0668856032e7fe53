package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InterruptedRestoreTest extends RestoreTestBase {

    private static final String NEWEST = "--writer node-1 --if-empty";

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void afterAKillAtAnyStepTheSameCommandFinishesThatRestore(boolean isOneTable, boolean replaces) throws Exception {
        String[] tables = isOneTable ? new String[] {"data"} : new String[] {"orders", "users"};
        List<String> directories = isOneTable ? List.of(".") : List.of(tables);
        String own = isOneTable ? "../.data.outrigger" : ".outrigger";
        String options = "--writer node-1" + (isOneTable ? " --one-table" : "");
        backUp("b1", tables);
        backUp("b2", tables);
        Path newer = home.resolve("backups/b2-cluster-metadata.json");
        Path hidden = home.resolve("hidden");

        int steps = 1; // Before the first one, nothing has begun.
        for (; ; steps++) {
            FileTree.delete(home.resolve("node"));
            Files.move(newer, hidden);
            if (replaces) {
                interruptNode(own, tables[0]);
                if (!isOneTable) {
                    write("users/a.txt", "old");
                }
            }
            AtomicInteger left = new AtomicInteger(steps);
            if (!killAt(step -> left.getAndDecrement() == 0, options + (replaces ? " --replace" : " --if-empty"))) {
                break;
            }
            Files.move(hidden, newer);
            assertThatIOException()
                    .isThrownBy(() -> openNode(isOneTable))
                    .withMessageContainingAll("has not finished the restore of backup b1", "same restore command");

            JsonObject json =
                    restore(options + " --if-empty --json").succeeded().json();
            openNode(isOneTable).close();

            assertThat(json.optionalBoolean("resumed")).contains(true);
            for (int i = 0; i < tables.length; i++) {
                assertThat(data(directories.get(i) + "/a.txt")).hasContent("b1");
                assertThat(data(directories.get(i) + "/sub/b.txt")).hasContent(tables[i]);
                if (replaces) {
                    assertThat(Path.of(json.string("set_aside"), tables[i], "a.txt"))
                            .hasContent("old");
                }
            }
            assertThat(data(own + "/tool-staging")).doesNotExist();
        }
        assertThat(steps).isGreaterThanOrEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"record that tables change", "move shard-0 to users", "delete the record"})
    void verifiedTablesArePutInPlaceWithoutTheStore(String step) throws Exception {
        backUp("b1", "orders", "users");
        killAt(step::equals, NEWEST);
        FileTree.delete(backups.directory);

        assertThat(restore(NEWEST).succeeded().out()).startsWith("Finished the interrupted restore of backup b1");

        assertThat(data("users/a.txt")).hasContent("b1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stagedFilesThatWereDeletedAreFetchedAgain(boolean all) throws Exception {
        backUp("b1", "orders", "users");
        killAt("move shard-0 to users"::equals, NEWEST);
        Path staging = data(".outrigger/tool-staging");
        for (Path table : FileTree.list(staging)) {
            FileTree.delete(table.resolve("shard-0/a.txt"));
        }
        if (all) {
            FileTree.delete(staging);
        }
        assertBlocked();

        restore(NEWEST).succeeded();

        assertThat(data("users/a.txt")).hasContent("b1");
    }

    @Test
    void aRunThatCannotFinishKeepsTheNodeFromStartingEmpty() throws Exception {
        backUp("b1", "orders");
        killAt("complete orders"::equals, NEWEST);
        FileTree.clear(backups.directory);

        Run run = restore(NEWEST + " --if-any-backup").failed(ExitCode.NOT_FOUND, "b1");

        assertThat(run.out()).contains("the node does not start");
        assertBlocked();
    }

    @Test
    void ifItsBackupWasDeletedTheErrorOffersAnotherWithoutReplace() throws Exception {
        backUp("b1", "orders");
        Manifest deleted = backUp("b2", "orders");
        killAt("complete orders"::equals, NEWEST);
        backups.write(deleted.withStatus(ManifestStatus.DELETING));

        Run run = restore(NEWEST).failed(ExitCode.NOT_FOUND, "b2 was deleted", "To restore b1", NEWEST + " b1\n");

        assertThat(run.out())
                .contains("by deleting " + data(".outrigger/tool-restore"), "give its id.")
                .doesNotContain("--replace");
        assertBlocked();
        restore(NEWEST + " b1").succeeded();
        assertThat(data("orders/a.txt")).hasContent("b1");
    }

    @Test
    void anotherCommandNeedsReplaceOnceTablesHaveChanged() throws Exception {
        backUp("b1", "orders", "users");
        backUp("b2", "orders", "users");
        write("orders/a.txt", "old");
        killAt("move shard-0 to users"::equals, "b1 --replace");

        restore("b2 --if-empty").failed(ExitCode.USAGE, "restore of backup b1", "add --replace");
        restore("--writer node-2 --if-empty").failed(ExitCode.USAGE, "restore of backup b1");
        String out = restore("b2 --replace").succeeded().out();

        assertThat(out).contains("Data that restores have moved aside is in " + data(".outrigger/set-aside"));
        assertThat(data("orders/a.txt")).hasContent("b2");
        assertThat(data("users/a.txt")).hasContent("b2");
        assertThat(tree(DATA + "/.outrigger/set-aside"))
                .filteredOn(file -> file.endsWith("a.txt"))
                .hasSize(2);
    }

    @Test
    void anIdTakesThePlaceOfARestoreThatHasOnlyStaged() throws Exception {
        backUp("b1", "orders");
        backUp("b2", "orders");
        killAt("complete orders"::equals, NEWEST);

        restore(NEWEST + " b1").succeeded();

        assertThat(data("orders/a.txt")).hasContent("b1");
        assertThat(tree(DATA + "/.outrigger")).containsExactly("files-at-start.json", "lock");
    }

    @Test
    void aRestoreThatHasOnlyStagedCanBeGivenUpAndLeavesNothing() throws Exception {
        backUp("b1", "orders");
        write("orders/a.txt", "old");
        killAt("complete orders"::equals, "b1 --replace");
        Path record = data(".outrigger/tool-restore");
        assertThatIOException().isThrownBy(() -> openNode(false)).withMessageEndingWith("by deleting " + record + ".");

        Files.delete(record);
        openNode(false).close();

        assertThat(tree(DATA)).containsExactly(".outrigger/files-at-start.json", ".outrigger/lock", "orders/a.txt");
    }

    @Test
    void dataThatHasAppearedSinceTheKillIsKept() throws Exception {
        backUp("b1", "orders", "users");
        killAt("record that tables change"::equals, NEWEST);
        Files.createDirectories(data("users"));
        write("orders/a.txt", "new");

        restore(NEWEST).failed(ExitCode.USAGE, "already has tables: orders. Add --replace");
        Path aside = Path.of(
                restore("--writer node-1 --replace --json").succeeded().json().string("set_aside"));

        assertThat(aside.resolve("orders/a.txt")).hasContent("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"format_version\":2}"})
    void aRecordThatCannotBeReadStopsTheNodeUntilTheDataIsReplaced(String content) throws Exception {
        backUp("b1", "orders");
        write(".outrigger/tool-restore", content);

        assertBlocked();
        restore(NEWEST).failed(ExitCode.USAGE, "cannot finish", "--replace");
        restore("b1 --replace").succeeded();

        openNode(false).close();
    }

    /** A sample of format 1, which later versions must finish. */
    @Test
    void theFirstFormatOfTheRecordIsFinished() throws Exception {
        String marker = """
                r1
                {"format_version":1,"time":"2027-01-01T00:00:00Z","location":"s3://bucket/node","backup_id":"b1~2",\
                "backup_time":"2026-01-01T01:00:00Z","encrypted":false,"tables":["orders"]}""";
        write(".outrigger/tool-restore", """
                {"format_version":1,"writer":"node-1","replaces":false,"changed_tables":true}
                """ + marker);
        write(".outrigger/tool-staging/r1.orders/shard-0/.outrigger-restore", marker);
        write(".outrigger/tool-staging/r1.orders/verified", "2 entries, " + marker.length() + " bytes");

        run("restore s3://bucket/node b1 --s3-endpoint http://127.0.0.1:1 --to " + DATA)
                .succeeded();

        assertThat(data("orders/.outrigger-restore")).hasContent(marker);
    }

    private void assertBlocked() {
        assertThatIOException().isThrownBy(() -> openNode(false)).withMessageContaining("has not finished");
    }
}
