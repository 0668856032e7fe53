package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.directory.TestVolume;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore of {@link DirectoryTables} sets the replaced tables aside, and the node removes them in time. */
@NeedsUnix("DirectoryTables")
class ReplacedTableTest {

    private static final int SIZE = 100_000;
    private static final String OVERWRITE = "\"restore_mode\":\"overwrite\"";
    private static final String ORDERS = OVERWRITE + ",\"table_names\":[\"orders\"]";

    @TempDir
    Path directory;

    private Path data;
    private Path aside;
    private TestVolume volume;
    private ConfiguredNode host;
    private DirectoryTables tables;
    private boolean isWrapped;
    private volatile Runnable beforeTransfer = () -> {};

    @BeforeEach
    void writeTwoTables() throws IOException {
        data = directory.resolve("tables");
        aside = data.resolve(".outrigger/set-aside");
        volume = new TestVolume(Files.createDirectory(data));
        host = new ConfiguredNode(directory);
        fill("orders", "monday");
        fill("users", "monday");
    }

    @AfterEach
    void stop() throws Exception {
        host.close();
        if (tables != null) {
            tables.close();
        }
    }

    private void fill(String table, String day) {
        write(table + "/day", day);
        write(table + "/rows", "x".repeat(SIZE));
    }

    private void write(String file, String content) {
        try {
            TestFiles.write(data.resolve(file), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void startAndBackUp(UnaryOperator<DirectoryTablesBuilder> settings) throws Exception {
        start(settings.apply(DirectoryTables.builder(data, table -> {}, table -> {})));
        host.operator.backUp("monday");
    }

    private void start(DirectoryTablesBuilder settings) throws Exception {
        stop();
        tables = volume.under(settings).open();
        BackupSource source = isWrapped ? wrapped(BackupSource.class) : tables;
        RestoreTarget target = isWrapped ? wrapped(RestoreTarget.class) : tables;
        host.start(replaced -> Backups.builder("node-1", "shop", "1.0", source, target, directory.resolve("ops"))
                .root("s3://bucket")
                .settings(ConfiguredNode.settings("location=" + TEST_LOCATION))
                .clock(host.node.clock)
                .nanoTime(host.node.clock)
                .throttle(bytes -> {
                    beforeTransfer.run();
                    return Duration.ZERO;
                })
                .opener(location -> host.node.store(location.toString())));
    }

    private <T> T wrapped(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, values) -> method.invoke(tables, values)));
    }

    private JsonObject dryRun(String fields) {
        String answer = host.node.post("/restore?dry_run=true", backupRequest("monday", fields));
        assertThat(answer).startsWith("200");
        return json(answer);
    }

    private JsonObject restore(String fields) {
        JsonObject result =
                host.operator.run("/restore", backupRequest("monday", fields)).object("result");
        assertThat(result.string("status")).isEqualTo("completed");
        return result;
    }

    /** Writes to a table, restores it, and returns the copy that has the write. */
    private Path replace(String table, String day) {
        fill(table, day);
        return placeIn(restore(OVERWRITE + ",\"table_names\":[\"" + table + "\"]"))
                .orElseThrow();
    }

    private static Optional<Path> placeIn(JsonObject result) {
        return result.objects("tables").get(0).optionalString("set_aside").map(Path::of);
    }

    private static List<String> warningsOf(JsonObject result) {
        return result.optionalStrings("warnings").orElse(List.of());
    }

    /** Returns the day of each copy on the disk. */
    private List<String> keptDays() throws IOException {
        return TestFiles.contents(aside).entrySet().stream()
                .filter(file -> file.getKey().endsWith("/day"))
                .map(file -> file.getValue())
                .toList();
    }

    private void check() throws Exception {
        assertThat(host.node.sidecar.checks.get("backup-tables").check().status())
                .isEqualTo(HealthStatus.HEALTHY);
        Operator.soon()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("outrigger-replaced-tables")));
    }

    private static List<String> removals(LogCapture log) {
        return log.events().stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.startsWith("The replaced table"))
                .toList();
    }

    @Test
    void theCopyHasAllThatNoBackupHas() throws Exception {
        write("orders/keys/private.pem", "key");
        startAndBackUp(settings -> settings.excluded("keys"::equals));
        fill("orders", "tuesday");
        Files.createSymbolicLink(data.resolve("orders/latest"), data.resolve("users"));

        JsonObject dryRun = dryRun(ORDERS);
        assertThat(aside).doesNotExist();
        JsonObject result = restore(ORDERS);

        Path copy = placeIn(result).orElseThrow();
        assertThat(placeIn(dryRun)).contains(aside.resolve("orders.replaced")).contains(copy.getParent());
        assertThat(copy.resolve("day")).hasContent("tuesday");
        assertThat(copy.resolve("keys/private.pem")).hasContent("key");
        assertThat(copy.resolve("latest")).isSymbolicLink();
        assertThat(data.resolve("orders/day")).hasContent("monday");
        assertThat(warningsOf(dryRun)).isEmpty();
        assertThat(warningsOf(result)).isEmpty();

        host.advance(Duration.ofDays(7));
        check();
        assertThat(copy).doesNotExist();
        assertThat(data.resolve("users/day")).hasContent("monday");
    }

    @Test
    void whatACheckpointLeavesOutIsInTheCopy() throws Exception {
        write("orders/attachments/contract.pdf", "signed");
        startAndBackUp(
                settings -> settings.checkpoint((table, copy) -> TestFiles.write(copy.resolve("day"), "monday")));

        assertThat(placeIn(restore(ORDERS)).orElseThrow().resolve("attachments/contract.pdf"))
                .hasContent("signed");
    }

    @Test
    void aTableThatAClientCreatesDuringItsRestoreIsSetAside() throws Exception {
        startAndBackUp(settings -> settings);
        TestFiles.remove(data.resolve("orders"));
        assertThat(placeIn(dryRun(ORDERS))).isEmpty();
        beforeTransfer = () -> write("orders/day", "created");

        assertThat(placeIn(restore(ORDERS)).orElseThrow().resolve("day")).hasContent("created");
    }

    @Test
    void theOnlyTableIsSetAsideBesideItsDirectoryUnlessThatIsEmpty() throws Exception {
        start(DirectoryTables.oneTable(data.resolve("orders"), table -> {}, table -> {}));
        host.operator.backUp("monday");
        FileTree.clear(data.resolve("orders"));
        assertThat(placeIn(dryRun(OVERWRITE))).isEmpty();
        JsonObject intoEmpty = restore(OVERWRITE);
        assertThat(placeIn(intoEmpty)).isEmpty();
        assertThat(warningsOf(intoEmpty)).isEmpty();
        fill("orders", "tuesday");

        Path copy = placeIn(restore(OVERWRITE)).orElseThrow();

        assertThat(copy).hasParent(data.toRealPath().resolve(".orders.outrigger/set-aside/data.replaced"));
        assertThat(copy.resolve("day")).hasContent("tuesday");
    }

    @Test
    void wrappedTablesAreSetAsideAndExpireToo() throws Exception {
        isWrapped = true;
        startAndBackUp(settings -> settings);
        Path copy = replace("orders", "tuesday");
        check();
        assertThat(copy).exists();

        host.advance(Duration.ofDays(7));
        check();

        assertThat(copy).doesNotExist();
    }

    @Test
    void theOldestAndTheNewestCopyOfEachTableStayForSevenDays() throws Exception {
        startAndBackUp(settings -> settings);
        replace("orders", "first");
        host.advance(Duration.ofDays(1));
        replace("users", "other");
        assertThat(warningsOf(dryRun(ORDERS))).isEmpty();
        replace("orders", "second");
        assertThat(warningsOf(dryRun(ORDERS)))
                .singleElement()
                .asString()
                .contains("removes what the previous one has set aside", "orders.replaced/3.");
        replace("orders", "third");
        assertThat(keptDays()).containsExactlyInAnyOrder("first", "third", "other");

        start(DirectoryTables.builder(data, table -> {}, table -> {}));
        host.advance(Duration.ofDays(6).minusSeconds(1));
        check();
        assertThat(keptDays()).containsExactlyInAnyOrder("first", "third", "other");

        host.advance(Duration.ofSeconds(1));
        check();
        assertThat(keptDays()).containsExactlyInAnyOrder("third", "other");

        host.advance(Duration.ofDays(1));
        check();
        assertThat(aside).isEmptyDirectory();
    }

    @Test
    void copiesAreNeitherTablesNorInBackupsAndDoNotHideAnEmptiedDirectory() throws Exception {
        startAndBackUp(settings -> settings);
        Path copy = replace("orders", "tuesday");

        JsonObject backup = json(host.node.backUp("wednesday"));
        assertThat(backup.objects("tables"))
                .extracting(table -> table.string("name"))
                .containsExactly("orders", "users");
        assertThat(warningsOf(backup)).isEmpty();

        stop();
        TestFiles.remove(data.resolve("orders"));
        TestFiles.remove(data.resolve("users"));
        start(DirectoryTables.builder(data, table -> {}, table -> {}));

        assertThat(tables.tables()).isEmpty();
        Operator.soon().until(() -> {
            host.node.sidecar.checks.get("backup-state").check();
            return host.list().optionalObject("replacement").isPresent();
        });
        assertThat(copy.resolve("day")).hasContent("tuesday");
    }

    @Test
    void theNewestCopiesGoWhileLessThanATenthIsFree() throws Exception {
        startAndBackUp(settings -> settings);
        replace("orders", "first");
        Path second = replace("users", "second");
        Path third = replace("orders", "third");
        volume.leaveFree(volume.tenth());
        check();
        assertThat(keptDays()).hasSize(3);

        volume.leaveFree(volume.tenth() - SIZE - 1);
        LogCapture log = LogCapture.of("outrigger.backup", Level.WARN);
        try (log) {
            check();
        }

        assertThat(keptDays()).containsExactly("first");
        String why = " is removed early, because less than a tenth of the volume is free";
        assertThat(removals(log))
                .containsExactly(
                        "The replaced table orders in " + third + why, "The replaced table users in " + second + why);
    }

    @Test
    void theDryRunAndTheResultWarnOfACopyThatGoesAtOnce() throws Exception {
        startAndBackUp(settings -> settings);
        replace("users", "earlier");
        volume.leaveFree(volume.tenth() + 2 * SIZE);
        assertThat(warningsOf(dryRun(ORDERS))).isEmpty();
        volume.leaveFree(volume.tenth() + SIZE / 2);

        assertThat(warningsOf(dryRun(ORDERS)))
                .singleElement()
                .asString()
                .contains("less than a tenth", "at once instead of keeping them aside: orders.");
        JsonObject result = restore(ORDERS);

        assertThat(placeIn(result)).isEmpty();
        assertThat(warningsOf(result)).singleElement().asString().startsWith("The replaced table orders is already");
        assertThat(keptDays()).containsExactly("earlier");
    }

    @Test
    void aCopyThatTakesThePlaceOfAnotherNeedsNoWarningAboutSpace() throws Exception {
        startAndBackUp(settings -> settings);
        replace("orders", "first");
        replace("orders", "second");
        volume.leaveFree(volume.tenth() + SIZE / 2);

        assertThat(warningsOf(dryRun(ORDERS))).singleElement().asString().startsWith("Only the oldest and the newest");
        replace("orders", "third");

        assertThat(keptDays()).containsExactlyInAnyOrder("first", "third");
    }

    @Test
    void aRestoreTakesTheRoomOfCopiesButItsDryRunDoesNot() throws Exception {
        startAndBackUp(settings -> settings);
        replace("orders", "first");
        Path second = replace("users", "second");
        String beside = "\"table_names\":[\"orders\"],\"rename\":{\"orders\":\"copy\"}";
        volume.leaveFree(SIZE / 2);

        assertThat(warningsOf(dryRun(beside))).singleElement().asString().contains("earlier restores have set aside");
        assertThat(keptDays()).hasSize(2);
        LogCapture log = LogCapture.of("outrigger.backup", Level.WARN);
        try (log) {
            restore(beside);
        }

        assertThat(keptDays()).containsExactly("first");
        assertThat(removals(log))
                .containsExactly("The replaced table users in " + second
                        + " is removed early, because a restore needs the room");
    }

    @Test
    void aRestoreThatCannotFitRemovesNothing() throws Exception {
        startAndBackUp(settings -> settings);
        replace("orders", "first");
        volume.leaveFree(SIZE / 2);

        assertThat(host.node.post("/restore", backupRequest("monday", OVERWRITE)))
                .startsWith("507");
        assertThat(keptDays()).containsExactly("first");
    }

    @Test
    void aTestRestoreTakesTheRoomOfCopies() throws Exception {
        startAndBackUp(settings -> settings.fingerprint(table -> "any"));
        replace("orders", "first");
        replace("users", "second");
        volume.leaveFree(volume.tenth() + SIZE / 2);

        assertThat(host.operator.run("/backups/monday/prove").string("state")).isEqualTo("completed");
        assertThat(keptDays()).containsExactly("first");
    }

    @Test
    void aSnapshotTakesTheRoomOfCopies() throws Exception {
        startAndBackUp(settings -> settings.changedInPlace(file -> true).tables("orders"::equals));
        replace("orders", "first");
        replace("orders", "second");
        volume.leaveFree(SIZE / 2);

        host.operator.backUp("tuesday");

        assertThat(keptDays()).containsExactly("first");
    }

    @Test
    void aCheckpointTakesTheRoomOfCopies() throws Exception {
        startAndBackUp(settings -> settings.tables("orders"::equals)
                .checkpoint((table, copy) -> TestFiles.write(copy.resolve("rows"), "y".repeat(SIZE))));
        replace("orders", "first");
        replace("orders", "second");
        volume.leaveFree(SIZE / 2);
        host.operator.backUp("known-size");
        assertThat(keptDays()).containsExactly("first");

        start(DirectoryTables.builder(data, table -> {}, table -> {})
                .tables("orders"::equals)
                .checkpoint((table, copy) -> TestFiles.write(copy.resolve("rows"), "y".repeat(SIZE))));
        volume.leaveFree(SIZE + SIZE / 2);
        host.operator.backUp("unknown-size");
        assertThat(keptDays()).isEmpty();
    }

    @Test
    void anAcknowledgementRemovesTheCopiesOfTheTablesThatItNames() throws Exception {
        startAndBackUp(settings -> settings);
        Path first = replace("orders", "first");
        Path second = replace("orders", "second");
        replace("users", "other");
        String request = "{\"reasons\":[\"replaced-table\"],\"table_names\":[\"orders\"]}";
        List<JsonObject> findings = json(host.node.get("/acknowledgements")).objects("findings");
        assertThat(findings)
                .extracting(each -> each.string("reason") + " " + each.string("table"))
                .containsExactly("replaced-table orders", "replaced-table users");
        assertThat(findings.get(0).string("message")).contains(first + " until 2026-11-28", second.toString());
        assertThat(host.operator.upkeep()).doesNotContain("orders");

        host.node.post("/acknowledgements", "{\"reasons\":[\"shrunk-table\"]}");
        assertThat(json(host.node.post("/acknowledgements?dry_run=true", request))
                        .objects("acknowledged"))
                .hasSize(1);
        assertThat(keptDays()).hasSize(3);
        LogCapture log = LogCapture.of("outrigger.backup", Level.INFO);
        try (log) {
            assertThat(json(host.node.post("/acknowledgements", request)).objects("acknowledged"))
                    .hasSize(1);
        }

        assertThat(removals(log)).hasSize(2).allMatch(line -> line.endsWith("an operator has acknowledged it"));
        Operator.soon().until(() -> Files.notExists(first.getParent()));
        assertThat(keptDays()).containsExactly("other");
        assertThat(json(host.node.get("/acknowledgements")).objects("findings")).hasSize(1);
    }

    @Test
    void theResultNamesACopyThatWasMadeBeforeARestart() throws Exception {
        startAndBackUp(settings -> settings);
        fill("orders", "tuesday");
        host.node.store().setHook(StoreHooks.failing(MemoryStore.Operation.READ, "shard-0-users-monday.tar.zst"));
        JsonObject job = host.operator.run("/restore", backupRequest("monday", OVERWRITE));
        assertThat(job.string("state")).isEqualTo("pending");
        stop();
        host.node.store().setHook(StoreHooks.NONE);

        start(DirectoryTables.builder(data, table -> {}, table -> {}));
        host.advance(Duration.ofHours(1));

        JsonObject result = host.node.await(job.string("id"), "completed").object("result");
        assertThat(placeIn(result).orElseThrow().resolve("day")).hasContent("tuesday");
    }
}
