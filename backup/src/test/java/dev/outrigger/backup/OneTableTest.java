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
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups and restores of {@link DirectoryTables#oneTable} through the routes. */
@NeedsUnix("DirectoryTables")
class OneTableTest {

    private static final String OVERWRITE = ",\"restore_mode\":\"overwrite\"";

    private final List<String> actions = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private Path data;
    private Path root;
    private Path state;
    private DirectoryTables tables;
    private TestSidecar sidecar;

    @BeforeEach
    void writeTheFilesOfAnEngine() throws IOException {
        data = directory.resolve("lib/broker");
        root = Files.createDirectory(directory.resolve("backups"));
        state = directory.resolve("lib/ops");
        write("one");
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

    @Test
    void allPartsComeBackWithOneRestartAndSiblingsAreLeftAlone() throws Exception {
        Path sibling = data.resolveSibling("data/rows");
        TestFiles.write(sibling, "theirs");
        TestFiles.write(data.resolveSibling("other/rows"), "theirs");
        start(data);
        assertThat(check()).isEqualTo(HealthResult.healthy());
        assertThat(post("/backup", "b1", "")).contains("\"name\":\"data\"").doesNotContain("other", "left out");
        write("two");
        actions.clear();

        restore(OVERWRITE);

        assertThat(actions).containsExactly("close data", "open data");
        assertThat(post("/restore", "b1", ""))
                .startsWith("409")
                .contains("overwrite", "the command extract")
                .doesNotContain("rename");
        assertThat(post("/restore", "b1", OVERWRITE + ",\"rename\":{\"data\":\"other\"}"))
                .startsWith("409")
                .contains("has only the table 'data'");
        assertThat(post("/backup", "b2", ",\"table_names\":[\"other\"]")).startsWith("4");
        assertThat(sibling).hasContent("theirs");
        assertThat(directory.resolve("lib").toFile().list())
                .containsExactlyInAnyOrder("broker", ".broker.outrigger", "data", "other", "ops");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aReplacementRestoresIntoAMissingOrEmptyDirectoryOfAnotherName(boolean exists) throws Exception {
        start(data);
        post("/backup", "b1", "");
        stop();
        data = directory.resolve("new disk/.queue");
        state = directory.resolve("new disk/ops");
        if (exists) {
            Files.createDirectories(data);
        }
        start(data);
        actions.clear();

        assertThat(post("/backup", "b2", "")).contains("\"failed\"", "is empty or missing");
        restore("");

        assertThat(actions).containsExactly("close data", "open data");
    }

    @ParameterizedTest
    @CsvSource({"outrigger-run.json", "ops/run/outrigger-run.json"})
    void aRunFileDoesNotHideThatTheDirectoryIsEmpty(String runFile) throws Exception {
        start(data);
        post("/backup", "b1", "");
        stop();
        data = directory.resolve("new disk/broker");
        state = directory.resolve("new disk/ops");
        TestFiles.write(data.resolve(runFile), "{}");
        start(data);

        assertThat(post("/backup", "b2", "")).contains("\"failed\"", "is empty or missing");
        assertThat(awaitEnd(post("/restore", "b1", "")).string("state")).isEqualTo("completed");
        assertThat(TestFiles.contents(data)).containsAllEntriesOf(Map.of("id", "one", runFile, "{}"));
    }

    @Test
    void aRelativePathToALinkStaysALinkAndMustKeepItsTarget() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("current"), Path.of("lib/broker"));
        start(Path.of("").toAbsolutePath().relativize(link));
        post("/backup", "b1", "");
        write("two");

        restore(OVERWRITE);

        assertThat(link).isSymbolicLink();
        Files.delete(link);
        Files.createSymbolicLink(link, Path.of("lib/moved"));
        assertThat(post("/backup", "b2", "")).contains("\"failed\"", "Restart the node");
    }

    @Test
    void aBackupOfTheSubdirectoriesDoesNotReplaceTheWhole() throws Exception {
        TestFiles.write(data.resolve("data/rows"), "a part");
        start(DirectoryTables.builder(data, table -> {}, table -> {}));
        post("/backup", "b1", "");
        stop();
        start(data);

        assertThat(post("/restore", "b1", OVERWRITE)).startsWith("409").contains("'bindings'", "extract");
    }

    @Test
    void aMissingParentIsNotBlamedOnPermissions() throws Exception {
        state = directory.resolve("ops");
        start(data);

        TestFiles.remove(data.getParent());

        assertThat(check().message().orElseThrow()).endsWith("its parent directory is missing.");
    }

    @Test
    void theMarkOfARestoreIsNoData() throws Exception {
        data = directory.resolve("lib/emptied");
        TestFiles.write(data.resolve(".outrigger-restore"), "r1");
        start(data);

        assertThat(post("/backup", "b1", "")).contains("\"failed\"", "is empty or missing");
    }

    @ParameterizedTest
    @CsvSource({"backup-signing-key-file, signing.key", "backup-identity-file, not-yet-there.key"})
    void aKeyFileWithinTheDirectoryFailsTheStart(String setting, String name) throws IOException {
        TestFiles.write(data.resolve("signing.key"), "a secret of some length");
        tables = DirectoryTables.oneTable(data, table -> {}, table -> {}).open();
        BackupsBuilder builder = Backups.builder("n1", "broker", "1", tables, tables, state)
                .root(root.toString())
                .settings(Settings.of(Map.of(setting, data.resolve(name).toString())));

        assertThatIllegalArgumentException()
                .isThrownBy(builder::open)
                .withMessageContainingAll(setting, "is within table data");
    }

    @Test
    void theStateWithinTheDirectoryFailsTheStart() {
        state = data.resolve("ops");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(data))
                .withMessageContainingAll("holds the state of backups", "outside it");
        assertThat(state).doesNotExist();
    }

    @Test
    void aLinkThatLeadsTheStateIntoTheDirectoryStopsBackupsAndRestores() throws Exception {
        start(data);
        post("/backup", "b1", "");
        stop();
        Files.createSymbolicLink(state, Files.move(state, data.resolve("ops")));
        start(data);

        assertThat(List.of(
                        check().message().orElseThrow(), post("/backup", "b2", ""), post("/restore", "b1", OVERWRITE)))
                .allMatch(text -> text.contains("it holds the state of backups"));
    }

    @Test
    @SuppressWarnings("try") // The node must stop before the volume is unmounted.
    void aMountPointIsReportedAtTheStartAndItsBackupIsRestoredAfterTheRemedy() throws Exception {
        try (TmpfsMount disk = TmpfsMount.mount(data, "size=64m");
                AutoCloseable node = this::stop;
                LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            write("one");
            TestFiles.write(data.resolve("lost+found/#12"), "found");
            start(data);

            assertThat(check().status()).isEqualTo(HealthStatus.DEGRADED);
            assertThat(check().action().orElseThrow()).contains("a new directory");
            assertThat(log.events())
                    .filteredOn(event -> event.getFormattedMessage().contains("'broker' is a mount point. Stop"))
                    .hasSize(1);
            post("/backup", "b1", "");
            assertThat(post("/restore", "b1", OVERWRITE)).startsWith("409").contains("a new directory");
            stop();

            data = data.resolve("engine");
            start(data);
            assertThat(check()).isEqualTo(HealthResult.healthy());
            restore("");
        }
    }

    private void write(String content) throws IOException {
        for (String file : List.of("bindings/1", "journal/1", "id")) {
            TestFiles.write(data.resolve(file), content);
        }
    }

    private void start(Path engine) throws IOException {
        start(DirectoryTables.oneTable(
                engine, table -> actions.add("close " + table), table -> actions.add("open " + table)));
    }

    private void start(DirectoryTablesBuilder settings) throws IOException {
        tables = settings.open();
        Backups backups = Backups.builder("node-1", "store", "1.0", tables, tables, state)
                .root("file://" + root)
                .open();
        sidecar = new TestSidecar();
        backups.install(sidecar);
        sidecar.start();
    }

    private HealthResult check() throws Exception {
        return sidecar.checks.get("backup-tables").check();
    }

    /** Restores the first backup, and checks that the directory has its files and no others. */
    private void restore(String mode) throws IOException {
        assertThat(awaitEnd(post("/restore", "b1", mode)).string("state")).isEqualTo("completed");
        assertThat(data.toFile().list()).containsExactlyInAnyOrder("bindings", "journal", "id", ".outrigger-restore");
        assertThat(TestFiles.contents(data))
                .containsAllEntriesOf(Map.of("bindings/1", "one", "journal/1", "one", "id", "one"));
    }

    private String send(Method method, String path, String body) {
        return awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }

    private String post(String path, String id, String more) {
        return send(
                Method.POST, path, "{\"backup_id\":\"" + id + "\",\"location\":\"file://" + root + "\"" + more + "}");
    }

    private JsonObject awaitEnd(String response) {
        assertThat(response).startsWith("202");
        return await().pollInterval(Duration.ofMillis(10))
                .until(
                        () -> json(send(Method.GET, "/jobs/" + jobIdOf(response), "")),
                        job -> job.string("state").matches("completed|failed"));
    }
}
