package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.CheckpointHost.backUp;
import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine links live files into its checkpoint. */
@EnabledOnOs(OS.LINUX)
class CheckpointLinksTest {

    private static final Path PROCESS = Path.of("/proc/self");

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEngineKeepsItsLocksAndBackupsUseUpNoDescriptors(boolean hasFingerprint) throws Exception {
        engine.host.write("orders/LOCK", "");
        engine.host.write("orders/pid", "4711");
        engine.settings.excluded("pid"::equals);
        if (hasFingerprint) {
            engine.settings.fingerprint(copy -> TestFiles.contents(copy).toString());
        }
        DirectoryTables tables = engine.open(engine::link);
        try (FileChannel rows = lock("rows");
                FileChannel empty = lock("LOCK");
                FileChannel excluded = lock("pid")) {
            for (int backup = 0; backup < 3; backup++) {
                assertThat(backUp(tables)).containsExactly(entry("LOCK", ""), entry("rows", "live"));
            }

            assertThat(List.of(rows, empty, excluded)).allMatch(FileChannel::isOpen);
            for (String name : List.of("rows", "LOCK", "pid")) {
                assertThat(isLocked(engine.live.resolve(name))).as(name).isTrue();
            }
            assertThat(descriptorsOfCopies()).isOne();
        }
        backUp(tables);
        assertThat(descriptorsOfCopies()).isZero();
    }

    @Test
    void aLockStaysThatWasTakenOutsideTheTable() throws Exception {
        Path log = engine.host.root.resolveSibling("log");
        TestFiles.write(log, "entries");
        DirectoryTables tables = engine.open(
                (table, copy) -> Files.createLink(Files.createDirectory(copy).resolve("log"), log));
        try (FileChannel channel = FileChannel.open(log, WRITE)) {
            channel.lock();

            assertThat(backUp(tables)).containsEntry("log", "entries");
            assertThat(isLocked(log)).isTrue();
        }
    }

    @Test
    void aLockStaysThatComesAfterTheCheckpoint() throws Exception {
        TableSnapshot snapshot = engine.open(engine::link).snapshot(ORDERS).orElseThrow();
        try (FileChannel channel = FileChannel.open(engine.live.resolve("rows"), WRITE)) {
            channel.lock();
            TestHost.read(snapshot);
            snapshot.close();

            assertThat(isLocked(engine.live.resolve("rows"))).isTrue();
        }
    }

    @Test
    void aLinkThatMayBeLockedFailsTheTableOnASystemThatDoesNotTell() throws Exception {
        BuilderSettings.of(engine.settings.changedInPlace("rows"::equals)).process = directory.resolve("no-proc");
        try (FileChannel channel = FileChannel.open(engine.live.resolve("rows"), WRITE)) {
            channel.lock();

            assertThatThrownBy(() -> backUp(engine.open(engine::link))).hasMessageContaining("hard link to 'rows'");
            assertThat(isLocked(engine.live.resolve("rows"))).isTrue();
        }
    }

    @Test
    void aLinkedFileThatGrowsIsReadAsItWasAndTakesNoSpace() throws Exception {
        DirectoryTables tables = engine.open(engine::link);
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            Files.writeString(engine.live.resolve("rows"), " and more", APPEND);

            assertThat(TestHost.read(snapshot)).containsExactly(entry("rows", "live"));
            assertThat(snapshot.exclusiveBytes()).hasValue(0);
            assertThat(TableLayout.of(tables).warnings(snapshot)).isEmpty();
        }
    }

    @Test
    void theFingerprintSeesAGrowingFileAsTheBackupGetsIt() throws Exception {
        try (OutputStream log = Files.newOutputStream(engine.live.resolve("rows"), APPEND)) {
            engine.settings.fingerprint(copy -> {
                log.write('!');
                return Files.readString(copy.resolve("rows"));
            });
            try (TableSnapshot snapshot =
                    engine.open(engine::link).snapshot(ORDERS).orElseThrow()) {
                assertThat(snapshot.shards().get(0).description().fingerprint()).contains("live");
                assertThat(TestHost.read(snapshot)).containsExactly(entry("rows", "live"));
            }
        }
    }

    @Test
    void aFileThatGrowsUnseenDuringTheFingerprintNeedsASecondCheckpoint() throws Exception {
        engine.settings.fingerprint(copy ->
                Files.writeString(engine.live.resolve("rows"), "!", APPEND).toString());
        DirectoryTables tables = engine.open(engine::link);

        assertThatThrownBy(() -> backUp(tables)).isInstanceOf(StaleSnapshotException.class);
        assertThat(backUp(tables)).containsExactly(entry("rows", "live!"));
    }

    @Test
    void theCheckpointAfterAStaleOneCopiesItsLinksAndClosesNothing() throws Exception {
        DirectoryTables tables = engine.open(engine::link);
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            Files.writeString(engine.live.resolve("rows"), "overwritten");
            assertThatThrownBy(() -> TestHost.read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            Files.writeString(engine.live.resolve("rows"), "again");
            assertThat(TestHost.read(snapshot)).containsExactly(entry("rows", "overwritten"));
        }
        assertThat(engine.host.closings).isZero();
    }

    @Test
    void twoNamesOfAFileWithinTheCopyGiveAWarning() throws Exception {
        DirectoryTables tables = engine.open((table, copy) -> {
            engine.link(table, copy);
            Files.createLink(copy.resolve("second"), copy.resolve("rows"));
        });
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TableLayout.of(tables).warnings(snapshot))
                    .map(BackupWarning::text)
                    .singleElement()
                    .asString()
                    .contains("'second' is the same file as 'rows'");
        }
    }

    private FileChannel lock(String name) throws IOException {
        FileChannel channel = FileChannel.open(engine.live.resolve(name), WRITE);
        channel.lock();
        return channel;
    }

    /** Asks the system, since Java does not notice that a lock is gone. */
    private static boolean isLocked(Path file) throws IOException {
        Object identity = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return OpenFiles.readDescriptors(PROCESS, file).of(identity).locks();
    }

    private long descriptorsOfCopies() throws IOException {
        Path temporary = engine.host.root.resolve(".outrigger/temporary");
        long count = 0;
        for (Path descriptor : FileTree.list(PROCESS.resolve("fd"))) {
            try {
                count += Files.readSymbolicLink(descriptor).startsWith(temporary) ? 1 : 0;
            } catch (IOException e) {
                // Closed meanwhile, like the one of the listing.
            }
        }
        return count;
    }
}
