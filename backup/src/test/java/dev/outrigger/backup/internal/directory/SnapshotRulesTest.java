package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static dev.outrigger.backup.internal.directory.TestHost.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files a snapshot links, which it copies, and for which it closes their table. */
@EnabledOnOs(OS.LINUX)
class SnapshotRulesTest {

    private static final String FILE = "orders/file";

    private final ReentrantLock lock = new ReentrantLock();

    @TempDir
    Path directory;

    private TestHost host;

    @BeforeEach
    void writeOneFile() throws IOException {
        host = new TestHost(directory.resolve("data"));
        host.write(FILE, "old");
    }

    private DirectoryTablesBuilder locking() {
        return host.builder().writeLock(table -> lock);
    }

    /** Takes a snapshot, and says how. */
    private String take(DirectoryTablesBuilder settings) throws Exception {
        int closings = host.closings;
        try (DirectoryTables tables = settings.open();
                TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(read(snapshot)).containsEntry("file", "old");
            return (snapshot.exclusiveBytes().orElseThrow() == 0 ? "linked" : "copied")
                    + (host.closings > closings ? " while closed" : "");
        }
    }

    @Test
    void aFileThatIsOnlyReadIsLinked() throws Exception {
        host.openFile(FILE, READ);
        assertThat(take(locking())).isEqualTo("linked");
        assertThat(take(host.builder())).isEqualTo("linked while closed");
    }

    @Test
    void aFileThatIsOpenForWritingIsCopiedWhileItsTableIsClosed() throws Exception {
        host.openFile(FILE, WRITE);
        assertThat(take(locking().appendOnly("file"::equals))).isEqualTo("linked");
        assertThat(take(locking())).isEqualTo("copied while closed");
    }

    @Test
    void whatWasOpenBeforeTheTableWasClosedCounts() throws Exception {
        host.openFile(FILE, WRITE);
        assertThat(take(host.builder())).isEqualTo("copied while closed");
    }

    @Test
    void aFileThatIsOpenForAppendingIsLinkedAlsoIfItIsNew() throws Exception {
        host.openFile(FILE, APPEND);
        touch();
        assertThat(take(locking())).isEqualTo("linked");
        assertThat(take(locking().changedInPlace("file"::equals))).isEqualTo("copied");
    }

    @Test
    void aLockedFileIsCopiedWhileItsTableIsClosedAlsoIfItIsAppendOnly() throws Exception {
        host.openFile(FILE, READ).lock(0, 1, true);
        assertThat(take(locking().appendOnly(file -> true))).isEqualTo("copied while closed");
    }

    @Test
    void aFileThatIsMappedForWritingIsCopied() throws Exception {
        MappedByteBuffer mapping;
        try (FileChannel channel = FileChannel.open(host.root.resolve(FILE), READ, WRITE)) {
            mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, 3);
        }
        assertThat(take(locking())).isEqualTo("copied");
        assertThat(mapping.get(0)).isEqualTo((byte) 'o');
    }

    @Test
    void aFileThatWasJustChangedIsCopied() throws Exception {
        touch();
        assertThat(take(locking())).isEqualTo("copied");
        assertThat(take(locking().appendOnly("file"::equals))).isEqualTo("linked");
    }

    /** The time lies ahead, so that it stays recent on a slow machine. */
    private void touch() throws IOException {
        Files.setLastModifiedTime(
                host.root.resolve(FILE), FileTime.from(Instant.now().plusSeconds(60)));
    }

    @Test
    void emptyAndExcludedFilesCloseNothing() throws Exception {
        host.write("orders/LOCK", "");
        host.write("orders/pid", "4711");
        host.openFile("orders/LOCK", WRITE).lock();
        host.openFile("orders/pid", WRITE).lock();
        assertThat(take(locking().excluded("pid"::equals))).isEqualTo("linked");
    }

    @Test
    void whereTheSystemDoesNotTellWhatIsOpenTheHostDeclaresIt() throws Exception {
        DirectoryTablesBuilder settings = locking();
        BuilderSettings.of(settings).process = directory.resolve("no-proc");
        assertThat(take(settings)).isEqualTo("linked");
        assertThat(take(settings.changedInPlace("file"::equals))).isEqualTo("copied while closed");
    }

    @Test
    void aFileThatVanishesWithoutTheLockClosesTheTable() throws Exception {
        host.write("orders/merging", "temporary");
        DirectoryTablesBuilder settings = locking().changedInPlace(file -> {
            if (lock.isHeldByCurrentThread() && file.equals("merging")) {
                host.root.resolve("orders/merging").toFile().delete();
            }
            return file.equals("merging");
        });
        assertThat(take(settings)).isEqualTo("linked while closed");
    }

    @Test
    void aFileThatIsOpenUnderAnotherNameCounts() throws Exception {
        Files.createLink(host.root.resolve("alias"), host.root.resolve(FILE));
        host.openFile("alias", WRITE);
        assertThat(take(locking())).isEqualTo("copied while closed");
    }

    @Test
    void anotherProcessMayAppendToAFileOfAClosedTableButNotOverwriteIt() throws Exception {
        assertThat(take(changedAfterItIsListed("old and more"))).isEqualTo("copied while closed");
        assertThatThrownBy(() -> take(changedAfterItIsListed("new")))
                .hasMessageStartingWith("The file 'file' was changed while its table was closed");
    }

    private DirectoryTablesBuilder changedAfterItIsListed(String content) throws IOException {
        host.write(FILE, "old");
        int closings = host.closings;
        return host.builder().changedInPlace(file -> {
            try {
                if (host.closings > closings) {
                    Files.writeString(host.root.resolve(FILE), content);
                }
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void theLogSaysOnceWhyATableWasClosed() throws Exception {
        LogCapture log = LogCapture.of("outrigger.backup", Level.INFO);
        try (log;
                DirectoryTables tables = locking().open()) {
            for (int i = 0; i < 2; i++) {
                host.openFile(FILE, WRITE);
                tables.snapshot(ORDERS).orElseThrow().close();
            }
        }
        assertThat(host.closings).isEqualTo(2);
        assertThat(log.events().stream()
                        .map(ILoggingEvent::getFormattedMessage)
                        .filter(line -> line.contains("was closed")))
                .singleElement()
                .asString()
                .matches(
                        "Table orders was closed for \\d+ ms .*'file' is open for writing. .*appendOnly.*background work.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "new and longer", "o"})
    void aLinkedFileThatIsChangedMakesTheNextSnapshotCopyAllFiles(String content) throws Exception {
        host.write("orders/other", "12345");
        DirectoryTables tables = locking().open();
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            Files.writeString(host.root.resolve(FILE), content);
            assertThatThrownBy(() -> read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(snapshot.exclusiveBytes()).hasValue(content.length() + 5);
        }
        host.write(FILE, content);
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(snapshot.exclusiveBytes()).hasValue(0);
        }
    }

    @Test
    void aSecondSnapshotThatFailsDoesNotMakeLaterOnesCopyAllFiles() throws Exception {
        DirectoryTables tables = locking().open();
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            host.write(FILE, "other");
            assertThatThrownBy(() -> read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
        Path link = Files.createSymbolicLink(host.root.resolve("orders/link"), directory);
        assertThatThrownBy(() -> tables.snapshot(ORDERS)).hasMessageContaining("is a link");
        Files.delete(link);
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(snapshot.exclusiveBytes()).hasValue(0);
        }
    }

    @Test
    void aLinkedFileThatIsMappedLaterIsNoticedAlsoIfItsTimeStays() throws Exception {
        try (TableSnapshot snapshot = locking().open().snapshot(ORDERS).orElseThrow()) {
            MappedByteBuffer mapping = host.openFile(FILE, READ, WRITE).map(FileChannel.MapMode.READ_WRITE, 0, 3);
            assertThatThrownBy(() -> read(snapshot)).isInstanceOf(StaleSnapshotException.class);
            assertThat(mapping.get(0)).isEqualTo((byte) 'o');
        }
    }

    /** As the log of a Raft follower is after an election. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4_096, 4_097, 8_192, 100_000})
    void aLogThatIsCutAndGrowsAgainIsNoticed(int bytes) throws Exception {
        host.write(FILE, "a".repeat(bytes));
        FileChannel log = host.openFile(FILE, APPEND);
        try (TableSnapshot snapshot = locking().open().snapshot(ORDERS).orElseThrow()) {
            log.write(ByteBuffer.wrap("more".getBytes(UTF_8)));
            assertThat(read(snapshot)).isEqualTo(Map.of("file", "a".repeat(bytes)));
            log.truncate(bytes - 1);
            log.write(ByteBuffer.wrap("other".getBytes(UTF_8)));
            assertThatThrownBy(() -> read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
    }

    @Test
    void anInterruptDoesNotLeaveTheTableClosed() throws Exception {
        DirectoryTables tables = DirectoryTables.builder(
                        host.root, table -> Thread.currentThread().interrupt(), table -> {
                            host.openFile(FILE, READ).read(ByteBuffer.allocate(1));
                            host.open.add(table);
                        })
                .changedInPlace(file -> true)
                .open();
        assertThatThrownBy(() -> tables.snapshot(ORDERS)).isInstanceOf(IOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(host.open).containsExactly(ORDERS);
    }

    @Test
    void copiesNeverFillTheVolumeAndHolesNeedNoSpace() throws Exception {
        Path small = Files.createDirectory(directory.resolve("small"));
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=1m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            host = new TestHost(small);
            host.write(FILE, "x".repeat(500_000));
            try (DirectoryTables tables = locking().changedInPlace(file -> true).open()) {
                assertThatThrownBy(() -> tables.snapshot(ORDERS))
                        .hasMessageContainingAll("too little space", "beside a reserve of", "appendOnly");
                assertThat(host.leftovers()).isEmpty();

                try (RandomAccessFile sparse =
                        new RandomAccessFile(small.resolve(FILE).toFile(), "rw")) {
                    sparse.setLength(3);
                    sparse.setLength(10_000_000);
                }
                try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
                    assertThat(read(snapshot).get("file")).startsWith("xxx\0");
                    assertThat(TableLayout.of(tables).warnings(snapshot))
                            .map(BackupWarning::text)
                            .singleElement()
                            .asString()
                            .contains("needs a larger volume to be restored");
                }
            }
        }
    }
}
