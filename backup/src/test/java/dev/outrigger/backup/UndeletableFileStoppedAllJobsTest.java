package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.UndeletableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What cannot be removed fails no job. The results and the check {@code backup-upkeep} name it until it is gone. */
@NeedsUnix("DirectoryTables")
class UndeletableFileStoppedAllJobsTest {

    @TempDir
    Path directory;

    private final Set<String> failingCalls = ConcurrentHashMap.newKeySet();

    private Path data;
    private UndeletableFiles undeletable;
    private ConfiguredNode host;
    private DirectoryTables tables;

    @BeforeEach
    void writeATable() throws IOException {
        data = directory.resolve("tables");
        undeletable = new UndeletableFiles(directory);
        host = new ConfiguredNode(directory);
        TestFiles.write(data.resolve("orders/rows"), "monday");
    }

    @AfterEach
    void stop() throws Exception {
        host.close();
        if (tables != null) {
            tables.close();
        }
        undeletable.close();
    }

    private void start(UnaryOperator<DirectoryTablesBuilder> settings) throws Exception {
        tables = settings.apply(DirectoryTables.builder(data, table -> {}, table -> {}))
                .open();
        host.start(replaced -> Backups.builder("node-1", "shop", "1.0", tables, tables, directory.resolve("ops"))
                .root("s3://bucket")
                .settings(ConfiguredNode.settings("location=" + TEST_LOCATION))
                .clock(host.node.clock)
                .nanoTime(host.node.clock)
                .opener(location -> host.node.store(location.toString())));
    }

    private void startWithOwnTarget() throws Exception {
        host.node.tables.allowTestRestores();
        host.node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (failingCalls.contains(step)) {
                    throw new IOException("Permission denied");
                }
            }
        });
        host.start();
    }

    private String backUp(String id) {
        return warningsOfCompleted("/backup?wait=0", backupRequest(id));
    }

    private String restore(String id) {
        return warningsOfCompleted("/restore", host.operator.restoreRequest(id));
    }

    private String warningsOfCompleted(String path, String request) {
        JsonObject job = host.operator.run(path, request);
        assertThat(job.string("state")).isEqualTo("completed");
        JsonObject result = job.object("result");
        assertThat(result.optionalString("status").orElse("completed")).isEqualTo("completed");
        return String.join(" ", result.optionalStrings("warnings").orElse(List.of()));
    }

    private void assertTheNodeRemovesAllAfterARepair() throws Exception {
        undeletable.close();
        failingCalls.clear();
        host.node.clock.advance(Duration.ofMinutes(1));
        Operator.soon().until(host.operator::upkeep, String::isEmpty);
        assertThat(TestFiles.contents(directory)).doesNotContainValue("left");
        assertThat(backUp("repaired")).doesNotContain("Cannot remove");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tables/.outrigger/temporary/old/of-root/file",
                "tables/.outrigger/tool-staging/r1.orders/shard-0/file",
                "tables/.outrigger/leftover-00000000-0000-0000-0000-000000000000/file",
                "tables/.outrigger/restores/r1.orders/shard-0/file",
                "ops/tasks/.old.json.tmp/file",
                "ops/plans/.old.plan.tmp/file",
                "ops/parts/old.part/file"
            })
    void whatTheLastProcessHasLeftIsNamedAfterEachStart(String path) throws Exception {
        undeletable.write(directory.resolve(path));
        for (String id : List.of("b1", "b2")) {
            host.close();
            if (tables != null) {
                tables.close();
            }
            start(settings -> settings);

            assertThat(List.of(host.operator.upkeep(), backUp(id), restore(id)))
                    .allSatisfy(text -> assertThat(text)
                            .matches("Cannot remove " + directory + "\\S+: permission is denied. Delete .*"));
            assertThat(TestFiles.contents(data.resolve("orders"))).containsOnlyKeys("rows", ".outrigger-restore");
        }
        assertTheNodeRemovesAllAfterARepair();
    }

    @Test
    void aReplacedTableIsNamedUntilTheOperatorDeletesIt() throws Exception {
        start(settings -> settings);
        backUp("b1");
        undeletable.write(data.resolve("orders/of-root/file"));
        assertThat(restore("b1")).isEmpty();

        host.node.clock.advance(Duration.ofDays(8));
        host.node.sidecar.checks.get("backup-tables").check();

        Operator.soon().until(host.operator::upkeep, text -> text.contains(".removed: permission is denied"));
        assertThat(backUp("b2")).contains("set-aside/orders.replaced");
        assertThat(restore("b2")).contains("set-aside/orders.replaced");
        undeletable.close();
        FileTree.delete(data.resolve(".outrigger/set-aside"));
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void anExcludedFileOfACheckpointIsNeitherBackedUpNorSeenByTheFingerprint() throws Exception {
        start(settings -> settings.excluded("logs"::equals)
                .fingerprint(table -> TestFiles.contents(table).get("logs/file") == null ? "rows" : "with logs")
                .checkpoint((table, copy) -> {
                    TestFiles.write(copy.resolve("rows"), "monday");
                    if (failingCalls.contains("delete")) {
                        undeletable.write(copy.resolve("logs/file"));
                    }
                }));
        undeletable.write(directory.resolve("skips-the-test-on-this-thread"));
        failingCalls.add("delete");

        assertThat(backUp("b1")).contains("temporary/leftover-");

        assertThat(warningsOfCompleted("/backups/b1/prove", "{}")).contains("temporary/leftover-");
        restore("b1");
        assertThat(data.resolve("orders/logs")).doesNotExist();
        undeletable.close();
        Files.delete(directory.resolve("skips-the-test-on-this-thread"));
        assertTheNodeRemovesAllAfterARepair();
    }

    @Test
    void aDropThatFailsIsRepeated() throws Exception {
        startWithOwnTarget();
        backUp("b1");
        host.node.tables.put("users", Map.of("0/data/c", "later"));
        failingCalls.add("drop");

        assertThat(restore("b1")).contains("has left of table users: permission is denied");
        assertThat(restore("b1")).contains("The log names 1 more");

        assertThat(host.operator.upkeep()).contains("has left of table", "Repair the cause");
        assertTheNodeRemovesAllAfterARepair();
        assertThat(host.node.tables.staged()).isEmpty();
    }

    @Test
    void anAbortThatFailsFailsNoTestRestoreAndIsNamedAfterARestart() throws Exception {
        startWithOwnTarget();
        backUp("b1");
        failingCalls.add("abort");

        assertThat(warningsOfCompleted("/backups/b1/prove", "{}")).contains("has left of table orders");

        host.start();
        assertThat(host.operator.upkeep()).contains("has left of table orders");
        assertTheNodeRemovesAllAfterARepair();
        assertThat(host.node.tables.staged()).isEmpty();
    }

    @Test
    void aHostThatCannotListItsStagedFilesStillRestores() throws Exception {
        failingCalls.add("staged");
        startWithOwnTarget();

        backUp("b1");

        assertThat(restore("b1")).contains("Cannot remove the files that earlier restores have left");
        assertTheNodeRemovesAllAfterARepair();
    }

    @Test
    void aSnapshotThatTheHostCannotCloseIsNamedInTheResult() throws Exception {
        failingCalls.add("close snapshot");
        startWithOwnTarget();

        assertThat(backUp("b1")).contains("could not close a snapshot");
    }
}
