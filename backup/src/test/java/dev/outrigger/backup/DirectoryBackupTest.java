package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.directory.TestVolume;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Method;
import dev.outrigger.internal.probe.RunFile;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups and restores of {@link DirectoryTables} through the routes. */
@NeedsUnix("DirectoryTables")
class DirectoryBackupTest {

    private final ReentrantLock lock = new ReentrantLock();

    @TempDir
    Path directory;

    private Path data;
    private Path root;
    private Path state;
    private DirectoryTables tables;
    private TestSidecar sidecar;
    private volatile Duration pause = Duration.ZERO;
    private volatile Runnable beforeTransfer = () -> {};

    @BeforeEach
    void writeOneTable() throws IOException {
        data = directory.resolve("data");
        root = directory.resolve("backups");
        state = directory.resolve("ops");
        write("orders/1.db", "one");
    }

    @AfterEach
    void stop() throws Exception {
        if (sidecar != null) {
            sidecar.close();
            sidecar = null;
        }
        if (tables != null) {
            tables.close();
        }
    }

    /** Writes a file that was last changed long ago. */
    private void write(String file, String content) throws IOException {
        TestFiles.write(data.resolve(file), content);
        Files.setLastModifiedTime(data.resolve(file), FileTime.fromMillis(1_000_000_000_000L));
    }

    private DirectoryTablesBuilder settings() {
        return new TestVolume(directory)
                .under(DirectoryTables.builder(data, table -> {}, table -> {}))
                .writeLock(table -> lock);
    }

    private void start(DirectoryTablesBuilder settings) throws IOException {
        tables = settings.open();
        start(tables);
    }

    private void start(BackupSource source) throws IOException {
        start(source, tables, root);
    }

    private void start(BackupSource source, RestoreTarget target, Path allowed) throws IOException {
        Files.createDirectories(root);
        Backups backups = Backups.builder("node-1", "store", "1.0", source, target, state)
                .root("file://" + allowed)
                .throttle(bytes -> {
                    beforeTransfer.run();
                    return pause;
                })
                .open();
        sidecar = new TestSidecar();
        backups.install(sidecar);
        sidecar.start();
    }

    private String send(Method method, String path, String body) {
        return awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    private String post(String path, String id, String more) {
        return send(
                Method.POST, path, "{\"backup_id\":\"" + id + "\",\"location\":\"file://" + root + "\"" + more + "}");
    }

    private JsonObject backUp(String id) {
        return json(post("/backup", id, ""));
    }

    private JsonObject restore(String id) {
        return awaitEnd(post("/restore", id, ",\"restore_mode\":\"overwrite\""));
    }

    private JsonObject prove(String id) {
        return awaitEnd(send(Method.POST, "/backups/" + id + "/prove", "{\"location\":\"file://" + root + "\"}"));
    }

    private JsonObject awaitEnd(String response) {
        assertThat(response).startsWith("202");
        return await().pollInterval(Duration.ofMillis(10))
                .until(
                        () -> json(send(Method.GET, "/jobs/" + jobIdOf(response), "")),
                        job -> job.string("state").matches("completed|failed"));
    }

    private static List<String> tablesOf(JsonObject result) {
        return result.objects("tables").stream()
                .map(table -> table.string("name") + " " + table.string("status")
                        + table.optionalString("error")
                                .map(error -> ": " + error)
                                .orElse(""))
                .toList();
    }

    private static String skipped(String table, String why) {
        return table + " skipped: The directory of this name is no table on this node, and stays as it is: " + why
                + ". If you need its data, restore the table under another name, if the application"
                + " allows further tables. The field rename of the request maps old names to new ones.";
    }

    private static List<String> warningsOf(JsonObject result) {
        return result.optionalStrings("warnings").orElse(List.of());
    }

    @Test
    void aFileThatIsOverwrittenAndGrowsIsTakenAgainWithAllTablesOfItsLock() throws Exception {
        write("accounts/1.db", "one"); // complete when the change shows
        write("users/1.db", "one");
        beforeFirstTransfer(() -> {
            replace("accounts/1.db", "two");
            overwrite("orders/1.db", "two and more");
            replace("users/1.db", "two");
        });
        start(settings());

        JsonObject backup = backUp("b1");

        assertThat(backup.string("status")).isEqualTo("completed");
        assertThat(warningsOf(backup))
                .singleElement()
                .asString()
                .startsWith("Table orders needed a second snapshot, which copies all files"
                        + " except unchanged immutable ones. The file '1.db' was changed");
        assertThat(TestFiles.list(root).stream().filter(file -> file.toString().endsWith(".tar.zst")))
                .hasSize(3);
        for (String table : List.of("accounts", "orders", "users")) {
            write(table + "/1.db", "three");
        }
        restore("b1");
        assertThat(data.resolve("accounts/1.db")).hasContent("two");
        assertThat(data.resolve("orders/1.db")).hasContent("two and more");
        assertThat(data.resolve("users/1.db")).hasContent("two");
    }

    @Test
    void tablesOfAnotherLockAreNotTakenAgain() throws Exception {
        for (String table : List.of("a1", "a2", "orders2")) {
            write(table + "/1.db", "one");
        }
        beforeFirstTransfer(() -> {
            replace("a2/1.db", "two");
            overwrite("orders/1.db", "two");
        });
        ReentrantLock other = new ReentrantLock();
        start(settings().writeLock(table -> table.value().startsWith("a") ? other : lock));

        backUp("b1");
        restore("b1");

        assertThat(data.resolve("a2/1.db")).hasContent("one");
        assertThat(data.resolve("orders/1.db")).hasContent("two");
    }

    /** Shards are transferred in parallel, so all of them must wait until the change is complete. */
    private void beforeFirstTransfer(Runnable change) {
        AtomicBoolean changed = new AtomicBoolean();
        beforeTransfer = () -> {
            synchronized (changed) {
                if (!changed.getAndSet(true)) {
                    change.run();
                }
            }
        };
    }

    private void overwrite(String file, String content) {
        try {
            Files.writeString(data.resolve(file), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void replace(String file, String content) {
        assertThat(data.resolve(file).toFile().delete()).isTrue();
        overwrite(file, content);
    }

    @Test
    void aTableThatFailsLeavesTheOthersOfOneMoment() throws Exception {
        write("users/1.db", "one");
        Files.createSymbolicLink(Files.createDirectory(data.resolve("odd")).resolve("latest"), directory);
        beforeFirstTransfer(() -> replace("users/1.db", "two"));
        write("buggy/no-suffix", "one");
        start(settings().excluded(file -> !file.equals("latest") && file.split("\\.")[1].equals("tmp")));

        assertThat(tablesOf(backUp("b1")))
                .containsExactly(
                        "buggy failed: The table could not be closed, read or opened for its snapshot. "
                                + TableException.SEE_LOG,
                        "odd failed: The file 'latest' is a link, a socket or a device, which backups cannot store."
                                + " Move it out of the table, or replace a link by its target. "
                                + TableException.EXCLUDE,
                        "orders completed",
                        "users completed");
        restore("b1");
        assertThat(data.resolve("users/1.db")).hasContent("one");
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "odd/a\\tb, 'a?b', a control character",
        "odd/a\\\\b, 'a\\b', has a backslash",
        "odd/a\\377, 'a', LC_ALL=C.UTF-8",
        "odd/__outrigger_checksums__.json, __outrigger_checksums__.json, Rename the file",
        "odd\\377/a, 'odd', LC_ALL=C.UTF-8",
        "odd%0100d/a, odd0000, at most 96 characters"
    })
    void aNameThatCannotBeStoredFailsOnlyItsTable(String format, String name, String remedy) throws Exception {
        String script = "f=$(printf \"$0\" 0); mkdir -p \"${f%/*}\"; echo 1 > \"$f\"";
        assertThat(new ProcessBuilder("sh", "-c", script, format)
                        .directory(data.toFile())
                        .start()
                        .waitFor())
                .isZero();
        start(settings());

        List<String> result = tablesOf(backUp("b1"));

        assertThat(result).hasSize(2).endsWith("orders completed");
        assertThat(result.get(0)).contains(" failed: ", "'" + name, remedy).doesNotContain(directory.toString());
    }

    @Test
    void aRestoreKeepsBackupsAndStateInTheDataDirectory() throws Exception {
        root = data.resolve("backups");
        state = data.resolve("var/ops");
        start(settings());

        JsonObject first = backUp("b1");
        backUp("b2");
        restore("b1");

        assertThat(tablesOf(first)).containsExactly("orders completed");
        assertThat(warningsOf(first))
                .containsExactly(
                        "The backup leaves out 'backups' in the data directory: it holds backups.",
                        "The backup leaves out 'var' in the data directory: it holds the state of backups.");
        assertThat(json(send(Method.GET, "/backups?location=file://" + root, ""))
                        .objects("backups"))
                .hasSize(2);
    }

    @Test
    void wrappedTablesKeepBackupsAndStateToo() throws Exception {
        root = data.resolve("backups");
        state = data.resolve("ops");
        tables = settings().open();
        start(wrapped(BackupSource.class), wrapped(RestoreTarget.class), root);

        assertThat(tablesOf(backUp("b1"))).containsExactly("orders completed");
    }

    private <T> T wrapped(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, values) -> method.invoke(tables, values)));
    }

    @Test
    void aLocationWithinATableTakesNoBackupAndSurvivesARestore() throws Exception {
        write("backups/note", "one");
        tables = settings().open();
        start(tables, tables, directory);
        backUp("b1");
        TestFiles.remove(data.resolve("backups"));
        root = Files.move(root, data.resolve("backups"));

        assertThat(post("/backup", "b2", ""))
                .startsWith("409")
                .contains("is within table backups", "a root of its own");
        assertThat(tablesOf(restore("b1").object("result")))
                .containsExactly(skipped("backups", "it holds this backup"), "orders completed");
        assertThat(send(Method.GET, "/backups/b1?location=file://" + root, "")).startsWith("200");
    }

    @Test
    void theStateCanBeTheDataDirectoryAndTheRootBehindALink() throws Exception {
        state = data;
        Files.createSymbolicLink(data.resolve("nas"), Files.createDirectory(root));
        start(settings());
        assertThat(tablesOf(backUp("b1"))).containsExactly("orders completed");
    }

    @Test
    void aRestoreSkipsWhatAnEarlierVersionTookForTables() throws Exception {
        root = data.resolve("backups");
        tables = settings().fingerprint(table -> "any").open();
        start(new BackupSource() {
            @Override
            public List<TableName> tables() {
                return List.of(new TableName("backups"), new TableName("lost+found"), new TableName("orders"));
            }

            @Override
            public Optional<TableSnapshot> snapshot(TableName table) throws Exception {
                return tables.snapshot(new TableName("orders"));
            }
        });
        backUp("b1");
        stop();
        start(settings().fingerprint(table -> "any"));

        assertThat(tablesOf(restore("b1").object("result")))
                .containsExactly(
                        skipped("backups", "it holds backups"),
                        skipped("lost+found", "it belongs to the file system"),
                        "orders completed");
        assertThat(prove("b1").object("result").longValue("compared_shards")).isOne();
        assertThat(post("/restore", "b1", ",\"rename\":{\"orders\":\"backups\"},\"table_names\":[\"orders\"]"))
                .startsWith("409")
                .contains("'backups' in the data directory, which is no table: it holds backups");
    }

    @Test
    void theLogNamesABackupThatHasEnded() throws Exception {
        write("orders/file", "1");
        start(settings());
        LogCapture log = LogCapture.of("outrigger.backup", Level.INFO);
        try (log) {
            backUp("b1");
        }
        assertThat(log.events())
                .anyMatch(event -> event.getFormattedMessage().matches("Backup b1 at file:.* has ended: completed"));
    }

    @Test
    void theHostSaysWhichDirectoriesAreTablesAndTheJobNamesWhatIsLeftOut() throws Exception {
        write("logs/server.log", "");
        write("orders.id", "7");
        write("orders/LOCK", "4711");
        start(settings().tables(name -> name.startsWith("orders")).excluded("LOCK"::equals));

        JsonObject backup = backUp("b1");

        assertThat(tablesOf(backup)).containsExactly("orders completed");
        assertThat(warningsOf(backup))
                .containsExactly(
                        "The backup leaves out 'logs' in the data directory: the setting tables leaves it out.",
                        "The backup leaves out 'orders.id' in the data directory: only directories are tables;"
                                + " move a file into one to back it up.",
                        "As the application asks with excluded(), the backup of table orders leaves out 'LOCK'.");
        JsonObject job = json(send(Method.GET, "/jobs/" + backup.string("job_id"), ""));
        assertThat(warningsOf(job.object("result"))).isEqualTo(warningsOf(backup));
    }

    @Test
    void aDirectoryOfTheLibraryCannotBeDeclaredATable() {
        root = data.resolve("orders/backups");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(settings().tables("orders"::equals)))
                .withMessage(
                        "tables: accepts 'orders', but it holds backups (expected: a test that is false for this name)");
    }

    @Test
    void aTestOfTablesNeedNotKnowLostAndFound() throws Exception {
        start(settings().tables(name -> !name.equals("tmp")));
        write("lost+found/#12", "found");
        assertThat(tablesOf(backUp("b1"))).containsExactly("orders completed");
    }

    @ParameterizedTest
    @CsvSource({
        "users/ops, ../backups, the state of backups",
        "users, ../backups, the state of backups",
        "../ops, users/old/backups, backups"
    })
    void dataBesideTheStateOrARootMakesABackupPartial(String stateAt, String rootAt, String content) throws Exception {
        state = data.resolve(stateAt).normalize();
        root = data.resolve(rootAt).normalize();
        write("users/lost+found/#12", "found");
        write("users/LOCK", "4711");
        start(settings().excluded("LOCK"::equals));
        assertThat(backUp("b1").string("status")).isEqualTo("completed");

        write("users/old/1.db", "one");
        JsonObject backup = backUp("b2");

        assertThat(backup.string("status")).isEqualTo("partial");
        assertThat(tablesOf(backup).get(1))
                .contains("users failed", "it holds " + content, "'old/1.db'", "with tables()");
        assertThat(tablesOf(restore("b2").object("result"))).containsExactly("orders completed");
        stop();
        start(settings().tables("orders"::equals));
        assertThat(backUp("b3").string("status")).isEqualTo("completed");
    }

    @Test
    void theRunFileAndASocketBesideTheStateAreNoData() throws Exception {
        state = data.resolve("ops");
        RunFile.open(state).close();
        Files.createFile(state.resolve("outrigger-evidence-1-first.json"));
        Files.createFile(state.resolve(".outrigger-evidence-1-last.json.tmp"));
        start(settings());
        assertThat(tablesOf(backUp("b1"))).containsExactly("orders completed");

        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(state.resolve("s")));
            assertThat(tablesOf(backUp("b2"))).containsExactly("orders completed");
        }
    }

    @ParameterizedTest
    @CsvSource({"run", "orders", "orders/run"})
    void theFilesOfTheRunDirectoryAreInNoBackupAndStayThroughARestore(String runAt) throws Exception {
        Path run = data.resolve(runAt);
        RunFile runFile = RunFile.open(run);
        try (runFile) {
            write(runAt + "/outrigger-evidence-1-first.json", "old threads");
            write("orders/outrigger-evidence-1-saved.json", "a copy");
            start(settings());

            JsonObject backup = backUp("b1");

            assertThat(backup.string("status")).isEqualTo("completed");
            assertThat(tables.tables()).containsExactly(new TableName("orders"));
            Files.delete(run.resolve("outrigger-evidence-1-first.json"));
            write(runAt + "/outrigger-evidence-2-first.json", "new threads");
            assertThat(restore("b1").string("state")).isEqualTo("completed");
            assertThat(data.resolve("orders/1.db")).hasContent("one");
            assertThat(data.resolve("orders/outrigger-evidence-1-saved.json")).hasContent("a copy");
            assertThat(run.resolve("outrigger-evidence-1-first.json")).doesNotExist();
            assertThat(run.resolve("outrigger-evidence-2-first.json")).hasContent("new threads");
            runFile.end(Instant.EPOCH);
        }
        assertThat(run.resolve("outrigger-run.json")).content().contains("1970-01-01");
    }

    @Test
    void aDirectoryWithOnlyRunFilesIsNoTableAndIsNotKeptByARestore() throws Exception {
        start(settings());
        backUp("b1");
        TestFiles.remove(data.resolve("orders"));
        write("orders/ops/run/outrigger-run.json", "{}");

        assertThat(tables.exists(new TableName("orders"))).isFalse();
        assertThat(awaitEnd(post("/restore", "b1", "")).string("state")).isEqualTo("completed");

        assertThat(data.resolve("orders/1.db")).hasContent("one");
        assertThat(data.resolve("orders/ops/run/outrigger-run.json")).hasContent("{}");
        assertThat(data.resolve(".outrigger/set-aside")).doesNotExist();
    }

    @Test
    void aNodeWithoutTablesSaysWhy() throws Exception {
        TestFiles.remove(data.resolve("orders"));
        write("app.db", "pages");
        start(settings());

        JsonObject backup = backUp("b1");

        assertThat(backup.string("status")).isEqualTo("failed");
        assertThat(backup.string("error")).startsWith("The node has no table, so there is no backup.");
        assertThat(warningsOf(backup)).singleElement().asString().contains("'app.db'");
    }

    @Test
    void aRestoreSaysWhyItCannotPutATableInPlace() throws Exception {
        start(settings());
        backUp("b1");
        TestFiles.remove(data.resolve("orders"));
        beforeTransfer = () -> overwrite("orders", "a file");

        assertThat(restore("b1").string("state")).isEqualTo("failed");
        assertThat(send(Method.GET, "/jobs?type=restore", "")).contains("which is no table: it is a file");
    }

    @Test
    void emptyDirectoriesComeBack() throws Exception {
        Files.createDirectories(data.resolve("orders/log/archive"));
        write("orders/tmp/scratch", "x");
        start(settings()
                .excluded(file -> file.startsWith("tmp/"))
                .fingerprint(table -> "" + Files.isDirectory(table.resolve("log/archive"))));
        backUp("b1");
        TestFiles.remove(data.resolve("orders"));

        assertThat(prove("b1").string("state")).isEqualTo("completed");
        restore("b1");

        assertThat(data.resolve("orders/log/archive")).isEmptyDirectory();
        assertThat(data.resolve("orders/tmp")).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"users", "users/write ahead"})
    void aTableWithAVolumeOfItsOwnIsReportedBeforeTheRestore(String volume) throws Exception {
        try (TmpfsMount disk = TmpfsMount.mount(Files.createDirectories(data.resolve(volume)), "size=1m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            write(volume + "/1.db", "one");
            start(settings());
            String reason = "Table 'users' cannot be replaced, since '" + volume + "' is a mount point";
            HealthResult atStart = sidecar.checks.get("backup-tables").check();
            assertThat(atStart.status()).isEqualTo(HealthStatus.DEGRADED);
            assertThat(atStart.message()).contains("A restore would fail. " + reason + ".");

            assertThat(warningsOf(backUp("b1"))).singleElement().asString().startsWith(reason);
            assertThat(post("/restore?dry_run=metadata", "b1", ",\"restore_mode\":\"overwrite\""))
                    .startsWith("409")
                    .contains(reason);
            assertThat(prove("b1").string("last_error")).startsWith(reason);

            awaitEnd(post("/restore", "b1", ",\"table_names\":[\"users\"],\"rename\":{\"users\":\"copy\"}"));
            assertThat(TestFiles.contents(data.resolve("copy")))
                    .containsAllEntriesOf(Map.of((volume + "/1.db").substring(6), "one"));
        }
    }
}
