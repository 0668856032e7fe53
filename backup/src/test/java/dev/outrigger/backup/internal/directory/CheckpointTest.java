package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.CheckpointHost.backUp;
import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a backup takes from the copy that the engine writes. */
@NeedsUnix("DirectoryTables")
class CheckpointTest {

    @TempDir
    Path directory;

    private CheckpointHost engine;

    @BeforeEach
    void start() throws IOException {
        engine = new CheckpointHost(directory);
    }

    @AfterEach
    void stop() throws IOException {
        engine.close();
    }

    @Test
    void theBackupIsTheCopyAndNeitherClosesNorLocksATable() throws Exception {
        engine.host.write("users/rows", "live");
        AtomicInteger locks = new AtomicInteger();
        ReentrantLock shared = new ReentrantLock();
        engine.settings.writeLock(table -> {
            locks.incrementAndGet();
            return shared;
        });
        DirectoryTables tables = engine.open((table, copy) -> TestFiles.write(copy.resolve("a/b"), table.value()));

        assertThat(tables.snapshots(tables.tables())).isEmpty();
        assertThat(backUp(tables)).containsExactly(entry("a/b", "orders"));
        assertThat(engine.host.closings).isZero();
        assertThat(locks).hasValue(0);
        assertThat(engine.host.leftovers()).isEmpty();
        assertThat(CheckpointHost.threads()).isEmpty();
    }

    @Test
    void thePathIsNewPrivateAndOnTheFileSystemOfTheTable() throws Exception {
        assertThat(backUp(engine.open((table, copy) -> {
                    assertThat(copy).doesNotExist();
                    assertThat(mode(copy.getParent().getParent())).isEqualTo("rwx------");
                    engine.link(table, copy);
                })))
                .containsExactly(entry("rows", "live"));
    }

    @Test
    void theOnlyTableHasCheckpointsToo() throws Exception {
        try (DirectoryTables tables = DirectoryTables.oneTable(engine.live, table -> {}, table -> {})
                        .checkpoint((table, copy) -> TestFiles.write(copy.resolve("rows"), table.value()))
                        .open();
                TableSnapshot snapshot = tables.snapshot(new TableName("data")).orElseThrow()) {
            assertThat(TestHost.read(snapshot)).containsExactly(entry("rows", "data"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, has written nothing",
        "directories, has written no file",
        "excluded, only excluded files",
        "empty, only empty files",
        "file, instead of a directory",
        "link, instead of a directory",
        "inner link, is a link",
        "exception, checkpoint action has failed",
        "interrupt, checkpoint action has failed",
        "error, checkpoint action has failed"
    })
    void aCopyThatIsNoTableFailsAndIsRemoved(String written, String message) throws Exception {
        engine.settings.excluded("LOG"::equals);
        DirectoryTables tables = engine.open((table, copy) -> {
            TestFiles.write(copy.resolveSibling("checkpoint.tmp/part"), "beside");
            switch (written) {
                case "directories" -> Files.createDirectories(copy.resolve("a"));
                case "excluded" -> TestFiles.write(copy.resolve("LOG"), "line");
                case "empty" -> TestFiles.write(copy.resolve("rows"), "");
                case "file" -> TestFiles.write(copy, "rows");
                case "link" -> Files.createSymbolicLink(copy, engine.live);
                case "inner link" ->
                    Files.createSymbolicLink(Files.createDirectory(copy).resolve("a"), engine.live);
                case "exception" -> throw new IOException("secret");
                case "interrupt" -> throw new InterruptedException("secret");
                case "error" -> throw new OutOfMemoryError("secret");
                default -> {}
            }
        });

        assertThatThrownBy(() -> backUp(tables))
                .isInstanceOf(TableException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
        assertThat(engine.host.leftovers()).isEmpty();
        assertThat(engine.host.contents(ORDERS)).containsExactly(entry("rows", "live"));
    }

    @ParameterizedTest
    @CsvSource({
        "CURRENT, true",
        "app/db/CURRENT, true",
        "db/CURRENT, false",
        "CURRENT rows, true",
        "CURRENT db/CURRENT, false",
        "dump, false"
    })
    void aCopyWithAFileInAnotherDirectoryGetsAWarning(String names, boolean warns) throws Exception {
        engine.host.write("orders/db/CURRENT", "live");
        DirectoryTables tables = engine.open((table, copy) -> {
            for (String name : names.split(" ")) {
                TestFiles.write(copy.resolve(name), "copied");
            }
        });

        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TableLayout.of(tables).warnings(snapshot))
                    .map(BackupWarning::text)
                    .hasSize(warns ? 1 : 0)
                    .allMatch(warning -> warning.contains("has 'db/CURRENT' in another directory"));
        }
    }

    @Test
    void theCopyOfAProcessThatHasCrashedIsRemovedAtTheNextStart() throws Exception {
        assertThat(engine.open(engine::link).snapshot(ORDERS)).isPresent();
        assertThat(engine.host.leftovers()).hasSize(1);

        engine.open(engine::link).staged();
        assertThat(engine.host.leftovers()).isEmpty();
    }

    @Test
    void theFingerprintSeesTheCopyWithoutExcludedFilesAndMayChangeIt() throws Exception {
        engine.settings
                .excluded(name -> name.equals("LOG") || name.equals("cache"))
                .fingerprint(copy -> {
                    String seen = TestFiles.contents(copy).toString();
                    TestFiles.write(copy.resolve("rows"), "recovered");
                    TestFiles.write(copy.resolve("LOG"), "opened");
                    return seen;
                });
        DirectoryTables tables = engine.open((table, copy) -> {
            for (String name : List.of("rows", "LOG", "cache/1")) {
                TestFiles.write(copy.resolve(name), "copied");
            }
        });

        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(snapshot.shards().get(0).description().fingerprint()).contains("{rows=copied}");
            assertThat(TestHost.read(snapshot)).containsExactly(entry("rows", "recovered"));
            assertThat(TableLayout.of(tables).warnings(snapshot))
                    .map(BackupWarning::text)
                    .singleElement()
                    .asString()
                    .contains("'LOG'", "'cache'");
        }
    }

    @Test
    void aFingerprintThatThrowsFailsTheTable() throws Exception {
        engine.settings.fingerprint(copy -> Files.readString(copy.resolve("missing")));

        assertThatThrownBy(() -> backUp(engine.open(engine::link)))
                .hasMessageStartingWith("The application's fingerprint has failed");
        assertThat(engine.host.leftovers()).isEmpty();
    }

    @Test
    void theActionIsNotCalledForATableThatIsMissingOrClosed() throws Exception {
        try (DirectoryTables tables = DirectoryTables.builder(engine.host.root, table -> {}, table -> {
                    throw new IOException("port in use");
                })
                .checkpoint((table, copy) -> engine.calls.incrementAndGet())
                .open()) {
            StagedTable staged = TestHost.stage(tables, "r1", ORDERS, true, Map.of("rows", "restored"));
            assertThatThrownBy(() -> tables.commit(staged)).hasMessageContaining("could not be opened again");

            assertThatThrownBy(() -> backUp(tables)).hasMessageContaining("A restore has closed table orders");
            assertThat(tables.snapshot(new TableName("missing"))).isEmpty();
            assertThat(engine.calls).hasValue(0);
        }
    }

    @Test
    void theBackupHasTheModesOfTheLiveFilesAndNoneThatIsMoreOpen() throws Exception {
        engine.host.write("orders/keys/secret", "live");
        engine.host.write("orders/run", "live");
        setModes(engine.live, Map.of("", "rwxr-x---", "rows", "rw-r-----", "run", "rwxr-x---"));
        setModes(engine.live, Map.of("keys", "rwxr-x---", "keys/secret", "rw-------"));
        DirectoryTables tables = engine.open(CheckpointTest::writeOpenFiles);

        assertThat(schema(tables))
                .contains("\"file_modes\":{\"default\":\"0600\",\"0640\":[\"rows\"],\"0750\":[\"run\"]}")
                .contains("\"directory_modes\":{\"default\":\"0750\"}");

        setModes(engine.live, Map.of("keys/secret", "rw-r-----"));
        assertThat(schema(tables)).contains("\"file_modes\":{\"default\":\"0640\",\"0750\":[\"run\"]}");

        setModes(engine.live, Map.of("keys", "rwx------"));
        assertThat(schema(tables))
                .contains("\"0600\":[\"new/file\"]")
                .contains("\"directory_modes\":{\"default\":\"0700\",\"0750\":[\"\"]}");
    }

    @Test
    void aTimeoutMustBePositive() {
        assertThatThrownBy(() -> engine.settings.checkpointTimeout(Duration.ZERO))
                .hasMessage("checkpointTimeout: PT0S (expected: > 0, and at most 365 days)");
    }

    private static void writeOpenFiles(TableName table, Path copy) throws IOException {
        for (String name : List.of("rows", "run", "keys/secret", "new/file")) {
            TestFiles.write(copy.resolve(name), "copied");
            setModes(copy, Map.of(name, "rw-rw-rw-"));
        }
        setModes(copy, Map.of("", "rwxrwxrwx", "keys", "rwxrwxrwx", "new", "rwxrwxrwx"));
    }

    private static String schema(DirectoryTables tables) throws Exception {
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            return snapshot.description().schema();
        }
    }

    private static void setModes(Path parent, Map<String, String> modes) throws IOException {
        for (Map.Entry<String, String> mode : modes.entrySet()) {
            Files.setPosixFilePermissions(
                    parent.resolve(mode.getKey()), PosixFilePermissions.fromString(mode.getValue()));
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
