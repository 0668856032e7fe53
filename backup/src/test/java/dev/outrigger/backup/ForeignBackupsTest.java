package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Accidents after which a location has backups that the node's present data has not made. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class ForeignBackupsTest {

    private static final String OTHER_DATA = "that it does not remember making";

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private TestNode node;
    private volatile boolean mounted = true;

    @BeforeEach
    void makeABackupWithData() throws IOException {
        MemoryStore mountPoint = new MemoryStore();
        host = new ReplaceableNode(directory.resolve("volume"));
        node = host.node;
        host.settings = builder -> builder.waitForRestore()
                .opener(location -> mounted || !location.toString().equals(TEST_LOCATION)
                        ? node.store(location.toString())
                        : mountPoint);
        host.start();
        awaitReady();
        host.backUp("real");
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private boolean waits() {
        return !node.sidecar.gates.stream().allMatch(ReadinessGate::isOpen);
    }

    private void awaitReady() {
        host.eventually(() -> assertThat(waits()).isFalse());
    }

    private void awaitNotice(String... parts) {
        host.eventually(() -> assertThat(host.note()).contains(parts));
    }

    private void copyVolume(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        FileTree.delete(directory.resolve(to));
        TestFiles.copy(source, directory.resolve(to));
    }

    /** Returns a node on a clone of the volume, which has not started yet. */
    private ReplaceableNode newCopy(UnaryOperator<BackupsBuilder> settings) throws Exception {
        host.close();
        copyVolume("volume", "clone");
        host.start();
        ReplaceableNode copy = new ReplaceableNode(directory.resolve("clone"));
        copy.settings = builder ->
                settings.apply(builder).clock(node.clock).opener(location -> node.store(location.toString()));
        return copy;
    }

    private void backUpOnACopy(UnaryOperator<BackupsBuilder> settings) throws Exception {
        try (ReplaceableNode copy = newCopy(settings)) {
            host.backUp("original");
            host.kept();
            copy.start();
            copy.backUp("copy");
            assertThat(copy.kept()).containsOnly("copy", "original");
        }
    }

    @Test
    void backupsOnAVolumeThatIsMountedLateStayAndMakeTheNodeWait() throws Exception {
        host.loseTheDisk();
        mounted = false;
        host.start();
        awaitReady();
        host.backUp("hidden");
        host.close();
        mounted = true;
        host.start();

        host.backUp("empty-1");
        host.backUp("empty-2");

        assertThat(host.kept()).contains("real");
        awaitNotice("restore its backup real (");
        assertThat(waits()).isTrue();

        host.close();
        mounted = false;
        host.start();
        host.backUp("hidden-2");
        assertThat(waits()).as("while the volume is missing again").isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptiedDataDirectoryIsNoticedEvenIfTheEngineFillsItAndCrashes(boolean wrapsTables) throws Exception {
        host.wrapsTables = wrapsTables;
        Files.createSymbolicLink(host.data.resolve("app.conf"), Files.createFile(directory.resolve("app.conf")));
        host.close();
        TestFiles.remove(host.data.resolve("orders"));
        TestFiles.remove(host.data.resolve("users"));
        host.openTables();
        host.write("");
        host.restart();

        assertThat(waits()).isTrue();
        awaitNotice("restore its backup real (", "with an empty data directory");
        host.backUp("empty");
        assertThat(host.kept()).contains("real");

        host.restore("real", "");
        host.restart();
        assertThat(waits()).isFalse();
        host.backUp("next");
        host.node.clock.advance(AFTER_RESTORE);
        assertThat(host.kept()).containsExactly("next");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tablesThatWereDroppedOrBackedUpWithoutFilesAreNotLost(boolean dropped) throws Exception {
        for (String table : List.of("orders", "users")) {
            TestFiles.remove(host.data.resolve(dropped ? table : table + "/rows"));
            if (dropped) {
                node.backups.tableDropped(new TableName(table));
            }
        }
        if (!dropped) {
            host.backUp("without-files");
        }

        host.restart();

        assertThat(waits()).isFalse();
    }

    @Test
    void aRevertDuringANoticeIsAFurtherLoss() throws Exception {
        host.policy = host.policy.keepLast(2);
        host.loseTheDisk();
        host.start();
        host.backUp("before-the-snapshot");
        host.close();
        copyVolume("volume", "snapshot");
        host.start();
        host.backUp("later");
        host.close();
        copyVolume("snapshot", "volume");
        host.settings = builder -> builder.settings(ConfiguredNode.settings("wait-for-restore=false"));
        host.start();

        host.backUp("stale-1");
        host.backUp("stale-2");

        assertThat(host.kept()).contains("before-the-snapshot", "later", "real");
    }

    @Test
    void anOldSnapshotDeletesNoLaterBackupAndDoesNotWait() throws Exception {
        host.close();
        copyVolume("volume", "snapshot");
        host.start();
        host.backUp("later");
        host.kept();
        host.close();
        copyVolume("snapshot", "volume");
        host.start();

        host.backUp("stale-1");
        host.backUp("stale-2");

        assertThat(host.kept()).containsExactly("stale-2", "later");
        awaitNotice(OTHER_DATA, "restore its backup later (");
        assertThat(waits()).isFalse();

        host.restore("later", "");
        host.backUp("next");
        assertThat(host.note()).isEmpty();
        host.node.clock.advance(AFTER_RESTORE);
        assertThat(host.kept()).containsExactly("next");
    }

    @Test
    void aCopyNeitherStopsTheOriginalNorDisplacesItsBackups() throws Exception {
        backUpOnACopy(builder -> builder);

        host.restart();
        awaitNotice(OTHER_DATA, "give it another writer name");
        assertThat(waits()).isFalse();
        assertThat(host.kept()).containsOnly("copy", "original");

        node.delete("/replacement");
        assertThat(host.kept()).containsOnly("copy", "original");
        host.backUp("next");
        assertThat(host.kept()).containsExactly("next");
    }

    @Test
    void aCopyThatEncryptsDoesNotStopTheBackupsOfTheOriginal() throws Exception {
        backUpOnACopy(builder -> builder.encryptTo(TestKey.ONLINE.recipient())
                .signingKey(new byte[16])
                .acceptUnsigned());

        host.backUp("next");

        assertThat(host.kept()).contains("next");
    }

    @Test
    void theNoticeEndsWhenTheBackupsOfTheCopyAreDeleted() throws Exception {
        backUpOnACopy(builder -> builder);
        host.backUp("noticed");
        String copy = "/backups/copy?location=" + TEST_LOCATION;
        assertThat(node.delete(copy)).startsWith("409 ");

        node.await(TestNode.jobIdOf(node.delete(copy + "&last=true")), "completed");
        host.backUp("next");

        assertThat(host.note()).isEmpty();
        assertThat(host.kept()).containsExactly("next");
    }

    @Test
    void theNoticeEndsAtOnceWhenTheCopyHasDeletedSeveralBackups() throws Exception {
        List<String> ids = List.of("copy-1", "copy-2", "copy-3", "copy-4");
        try (ReplaceableNode copy = newCopy(builder -> builder)) {
            copy.start();
            ids.forEach(id -> copy.requestBackup(id, "\"table_names\":[\"orders\",\"users\"]"));
            host.backUp("noticed");
            awaitNotice(OTHER_DATA);
            for (String id : ids) {
                String answer = copy.node.delete("/backups/" + id + "?last=true&location=" + TEST_LOCATION);
                copy.node.await(TestNode.jobIdOf(answer), "completed");
            }
        }
        host.backUp("next");

        assertThat(host.note()).isEmpty();
    }

    @Test
    void theNoticeNeverPutsAnInterimBackupOnTopOfARealOne() throws Exception {
        host.loseTheDisk();
        host.start();
        host.requestBackup("empty", "\"table_names\":[\"orders\"]");
        host.loseTheDisk();
        host.start();

        awaitNotice("restore its backup real (made ", ") or empty (may be empty, made ");
    }

    @Test
    void aRequestedBackupOfOneTableThatNamesTheRuleDoesNotEndTheWait() throws Exception {
        host.requestBackup("users", "\"rule\":\"default\",\"table_names\":[\"users\"]");
        host.loseTheDisk();
        host.start();

        host.restore("users", "");
        assertThat(waits()).isTrue();
        awaitNotice("restore its backup real (", " and then users (");

        host.restore("real", ",\"table_names\":[\"orders\"]");
        assertThat(waits()).isFalse();
    }

    @Test
    void aLocationThatAnswersLaterAdoptsOnlyWhatExistedAtTheDismissal() throws Exception {
        try (ReplaceableNode copy = newCopy(builder -> builder)) {
            host.loseTheDisk();
            node.store().setHook(StoreHooks.failingAlways());
            host.start();
            assertThat(node.delete("/replacement")).startsWith("503 ");
            host.close();
            node.store().setHook(StoreHooks.NONE);
            node.clock.advance(Duration.ofHours(1));
            copy.policy = BackupPolicy.at(TEST_LOCATION);
            copy.start();
            copy.backUp("later");
        }
        host.start();

        host.backUp("next");

        assertThat(host.note()).contains(OTHER_DATA, "restore its backup later (");
        assertThat(new Operator(node, TEST_LOCATION).listed("retention").get("real"))
                .doesNotContain("has not made it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://bucket", "s3://bucket/below"})
    void aRestoreIsCompleteOnlyWithTheTablesOfAllLocations(String other) throws Exception {
        String users = "{\"backup_id\":\"users\",\"location\":\"" + other + "\",\"table_names\":[\"users\"]";
        Operator operator = new Operator(node, other);
        node.clock.advance(Duration.ofSeconds(1));
        operator.run("/backup?wait=0", users + "}");
        host.loseTheDisk();
        host.start();

        operator.run("/restore", operator.restoreRequest("users"));
        awaitNotice("restore its backup real (");
        assertThat(waits()).isTrue();

        host.restore("real", ",\"table_names\":[\"orders\"]");
        assertThat(waits()).isFalse();
        assertThat(host.note()).isEmpty();
    }

    @Test
    void aDismissalOnTheOriginalDoesNotVouchForTheBackupOfAnEmptyCopy() throws Exception {
        try (ReplaceableNode copy = newCopy(builder -> builder)) {
            TestFiles.remove(copy.state);
            copy.start();
            copy.backUp("empty");
        }
        node.delete("/replacement");
        node.delete("/replacement");
        host.loseTheDisk();
        host.start();

        host.restore("empty", "");

        assertThat(waits()).isTrue();
        assertThat(host.note()).contains("real (");
    }

    @Test
    void aLaterDismissalOnTheOriginalDoesNotEndTheNoticeOfACopy() throws Exception {
        host.loseTheDisk();
        host.start();
        host.backUp("doubtful");
        try (ReplaceableNode copy = newCopy(builder -> builder)) {
            TestFiles.remove(copy.state);
            copy.start();
            copy.restore("doubtful", "");
            copy.kept();
            node.delete("/replacement");
            host.kept();

            copy.restart();
            copy.kept();

            assertThat(copy.foreign(TEST_LOCATION)).containsOnly("doubtful");
        }
    }

    @Test
    void aCopyWithAWrongClockDoesNotMakeTheOriginalWait() throws Exception {
        backUpOnACopy(builder -> {
            node.clock.jump(Duration.ofDays(-30));
            return builder;
        });
        node.clock.jump(Duration.ofDays(30));

        host.backUp("next");

        assertThat(host.note()).contains(OTHER_DATA);
        assertThat(waits()).isFalse();
    }

    @Test
    void theRestoreOfTheToolCountsWhenItsLocationIsMountedLate() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        mounted = false;
        host.start();
        host.eventually(
                () -> assertThat(host.state.resolve(".lineage.json")).content().doesNotContain("presumed"));
        mounted = true;

        host.backUp("next");

        assertThat(host.note()).isEmpty();
        host.node.clock.advance(AFTER_RESTORE);
        assertThat(host.kept()).containsExactly("next");
    }

    @Test
    void anotherLocationShowsThatTheToolHasLeftOutATable() throws Exception {
        new Operator(node, "s3://bucket").backUp("far");
        host.requestBackup("users", "\"table_names\":[\"users\"]");
        host.loseTheDisk();
        host.restoreWithTool("users");
        node.store().setHook(StoreHooks.failingAlways());

        host.start();

        awaitNotice("restore its backup far (");
    }

    @Test
    void aCleanupRunsAtAFullStoreThatCannotLearnOfTheRestore() throws Exception {
        host.loseTheDisk();
        host.start();
        host.backUp("empty");
        node.store().putIfAbsent(new ObjectName("node-1~hold~000000000001"), new byte[0]);
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.REPLACE && name.contains("~hold~")) {
                    throw new StoreFullException("full", Location.parse(TEST_LOCATION), new IOException());
                }
            }
        });

        host.restore("real", "");

        assertThat(host.kept()).contains("real");
    }

    @Test
    void aClockThatIsBehindHidesNoOlderBackup() throws Exception {
        host.loseTheDisk();
        node.clock.jump(Duration.ofDays(-30));
        host.start();

        awaitNotice("If node-1 has lost its tables");
        assertThat(waits()).isTrue();

        host.restore("real", "");
        assertThat(host.note()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"format_version\":2}", "{\"format_version\":3}"})
    void aLineageThatCannotBeReadCostsNoBackup(String content) throws Exception {
        host.close();
        Files.writeString(host.state.resolve(".lineage.json"), content);
        host.start();

        host.backUp("next");

        assertThat(host.kept()).containsExactly("next", "real");
        assertThat(waits()).isFalse();
    }

    /** The sample of format version 1. */
    @Test
    void aStoredSurveyOfTheDataDirectoryOpens() throws Exception {
        host.close();
        Files.writeString(host.data.resolve(".outrigger/files-at-start.json"), "{\"format_version\":1,\"tables\":[]}");

        host.start();

        assertThat(waits()).isTrue();
    }
}
