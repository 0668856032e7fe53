package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static dev.outrigger.backup.internal.directory.TestHost.read;
import static dev.outrigger.backup.internal.directory.TestHost.stage;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@NeedsUnix("DirectoryTables")
class DirectoryTablesTest {

    private static final Map<String, String> OLD = Map.of("1.log", "old", "index/1", "i");
    private static final Map<String, String> NEW = Map.of("1.log", "new", "2.log", "");
    private static final TableName COPY = new TableName("orders copy");

    @TempDir
    Path directory;

    private TestHost host;
    private DirectoryTables tables;

    @BeforeEach
    void startWithOneTable() throws IOException {
        host = new TestHost(directory.resolve("data"));
        host.write("orders/1.log", "old");
        host.write("orders/index/1", "i");
        tables = host.start(step -> {});
    }

    @Test
    void aSnapshotStaysAsItWasWhileTheHostWrites() throws Exception {
        Path log = host.root.resolve("orders/1.log");
        DirectoryTables appending = host.builder().appendOnly("1.log"::equals).open();
        try (TableSnapshot snapshot = appending.snapshot(ORDERS).orElseThrow()) {
            assertThat(host.open).containsExactly(ORDERS);
            assertThat(snapshot.exclusiveBytes()).hasValue(0);
            Files.writeString(log, " and more", APPEND);
            Files.delete(host.root.resolve("orders/index/1"));
            host.write("orders/2.log", "new");
            assertThat(read(snapshot)).isEqualTo(OLD);
            assertThat(snapshot.exclusiveBytes()).hasValue(1); // the deleted file
        }
        assertThat(log).hasContent("old and more");
        assertThat(host.leftovers()).isEmpty();
    }

    /** It ends when it finds the state directory in use, which it opens after the tables. */
    @Test
    void aNodeThatIsStartedTwiceKeepsTheSnapshotsOfTheFirstProcess() throws Exception {
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            DirectoryTables second = new TestHost(host.root).start(step -> {});
            assertThat(read(snapshot)).isEqualTo(OLD);
            second.staged(); // called when the state directory is open: the first process has ended
            assertThat(host.leftovers()).isEmpty();
        }
    }

    @Test
    void aDeletedFileCountsForEachSnapshotThatHoldsIt() throws Exception {
        try (TableSnapshot first = tables.snapshot(ORDERS).orElseThrow();
                TableSnapshot second = tables.snapshot(ORDERS).orElseThrow()) {
            Files.delete(host.root.resolve("orders/index/1"));
            assertThat(first.exclusiveBytes()).hasValue(1);
            assertThat(second.exclusiveBytes()).hasValue(1);
            TestFiles.remove(host.root.resolve("orders"));
            assertThat(first.exclusiveBytes()).hasValue(4);
        }
    }

    @Test
    void aSnapshotIsOfOneMomentWhileTheHostHoldsItsLockToWrite() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        DirectoryTables locked =
                host.builder().writeLock(table -> lock).appendOnly(file -> true).open();
        AtomicBoolean stopped = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (!stopped.get()) {
                appendToBoth(lock);
            }
        });
        for (int i = 0; i < 200; i++) {
            try (TableSnapshot snapshot = locked.snapshot(ORDERS).orElseThrow()) {
                Map<String, String> files = read(snapshot);
                assertThat(files.getOrDefault("a", "")).isEqualTo(files.getOrDefault("b", ""));
            }
        }
        stopped.set(true);
        writer.join();
        assertThat(host.root.resolve("orders/a")).isNotEmptyFile();
    }

    @Test
    void tablesWithTheSameLockHaveSnapshotsOfOneMoment() throws Exception {
        host.write("users/1.log", "");
        ReentrantLock lock = new ReentrantLock();
        List<TableName> tables = List.of(ORDERS, new TableName("users"));
        assertThat(host.builder().writeLock(table -> new ReentrantLock()).open().snapshots(tables))
                .isEmpty();

        DirectoryTables locked = host.builder().writeLock(table -> lock).open();
        Map<TableName, TableSnapshot> snapshots = locked.snapshots(tables);
        assertThat(snapshots).containsOnlyKeys(tables);
        assertThat(read(snapshots.get(ORDERS))).isEqualTo(OLD);
        for (TableSnapshot snapshot : snapshots.values()) {
            snapshot.close();
        }
        assertThat(host.leftovers()).isEmpty();
    }

    private void appendToBoth(ReentrantLock lock) {
        lock.lock();
        try {
            for (String file : new String[] {"a", "b"}) {
                Path path = host.root.resolve("orders").resolve(file);
                Files.writeString(path, "x", CREATE, APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    @Test
    void aTestRestoreOpensTheRestoredDirectoryBesideTheLiveOne() throws Exception {
        DirectoryTables proving = host.builder()
                .fingerprint(table -> Files.readString(table.resolve("1.log")))
                .open();
        try (TableSnapshot snapshot = proving.snapshot(ORDERS).orElseThrow()) {
            assertThat(snapshot.shards().get(0).description().fingerprint()).contains("old");
        }
        StagedTable staged = stage(proving, "r1", ORDERS, false, NEW);
        assertThat(proving.rehearse(staged)).contains(Map.of(0, "new"));
        proving.abort(staged.restore(), ORDERS);
        assertThat(host.root.resolve("orders/1.log")).hasContent("old");
        assertThat(host.leftovers()).isEmpty();
        assertThat(tables.rehearse(staged)).isEmpty(); // has no fingerprints
    }

    @Test
    void aFileThatIsReplacedWhileItIsLinkedIsNotTakenForTheOther() throws Exception {
        AtomicBoolean replaced = new AtomicBoolean();
        DirectoryTables replacing = host.builder()
                .excluded(file -> {
                    if (file.equals("1.log") && replaced.compareAndSet(false, true)) {
                        replaceLog();
                    }
                    return false;
                })
                .open();
        try (TableSnapshot snapshot = replacing.snapshot(ORDERS).orElseThrow()) {
            assertThat(read(snapshot)).isEqualTo(Map.of("1.log", "second", "0.log", "old", "index/1", "i"));
        }
    }

    private void replaceLog() {
        try {
            Files.move(host.root.resolve("orders/1.log"), host.root.resolve("orders/0.log"));
            host.write("orders/1.log", "second");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aFileThatIsChangedInPlaceIsCopied() throws Exception {
        DirectoryTables copying = host.builder().changedInPlace("1.log"::equals).open();
        try (TableSnapshot snapshot = copying.snapshot(ORDERS).orElseThrow()) {
            overwrite();
            assertThat(read(snapshot)).isEqualTo(OLD);
        }
    }

    @Test
    void aFileIsCopiedIfItGetsTheNameOfOneThatIsChangedInPlaceAfterItWasLinked() throws Exception {
        Path database = host.root.resolve("orders/1.db");
        DirectoryTables copying = host.builder()
                .changedInPlace(file -> file.endsWith(".db"))
                .writeLock(table -> {
                    // The host replaces its database by a new one while it holds the lock.
                    host.root.resolve("orders/1.log").toFile().renameTo(database.toFile());
                    return new ReentrantLock();
                })
                .open();
        try (TableSnapshot snapshot = copying.snapshot(ORDERS).orElseThrow()) {
            Files.writeString(database, "longer than before");
            assertThat(read(snapshot)).isEqualTo(Map.of("1.db", "old", "index/1", "i"));
        }
    }

    @Test
    void aCopyOfASparseFileIsSparse() throws Exception {
        DirectoryTables copying = host.builder().changedInPlace(file -> true).open();
        Path database = host.root.resolve("orders/1.log");
        try (RandomAccessFile file = new RandomAccessFile(database.toFile(), "rw")) {
            file.seek(1 << 20);
            file.writeBytes("middle");
            file.setLength(3_000_000);
        }
        try (TableSnapshot snapshot = copying.snapshot(ORDERS).orElseThrow()) {
            assertThat(read(snapshot).get("1.log"))
                    .isEqualTo(Files.readString(database))
                    .contains("middle");
            assertThat(TestFiles.usedBytes(host.root.resolve(".outrigger"))).isLessThan(500_000);
        }
    }

    private void overwrite() throws IOException {
        Path log = host.root.resolve("orders/1.log");
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.write('x');
        }
        // The clock of the file system may not have advanced since the file was created.
        Files.setLastModifiedTime(log, FileTime.fromMillis(System.currentTimeMillis() + 1_000));
    }

    @Test
    void aLinkIsNotFollowed() throws Exception {
        host.write("elsewhere", "secret");
        Files.createSymbolicLink(host.root.resolve("orders/latest"), host.root.resolve("elsewhere"));
        assertThatThrownBy(() -> tables.snapshot(ORDERS)).hasMessageContaining("'latest' is a link");
        assertThat(host.leftovers()).isEmpty();

        DirectoryTables others = host.builder().excluded("latest"::equals).open();
        try (TableSnapshot snapshot = others.snapshot(ORDERS).orElseThrow()) {
            assertThat(read(snapshot)).isEqualTo(OLD);
        }
    }

    /** A restore would give it another name. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileWhoseNameIsUnreadableInThisLocaleIsNotBackedUp() throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "echo 1 > \"$(printf 'a\\377')\"")
                .directory(host.root.resolve("orders").toFile())
                .start();
        assertThat(shell.waitFor()).isZero();
        assertThatThrownBy(() -> tables.snapshot(ORDERS))
                .hasMessageContaining("is not valid in the locale of this process");
        assertThat(host.leftovers()).isEmpty();
    }

    /** Java puts this character into texts for malformed bytes, so a host can use it in names. */
    @Test
    void aNameWithAReplacementCharacterIsBackedUp() throws Exception {
        String name = "a\uFFFD";
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "the locale has this character");
        Files.writeString(host.root.resolve("orders").resolve(name), "1");
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(read(snapshot)).containsEntry(name, "1");
        }
    }

    @Test
    void aTableThatIsALinkFails() throws Exception {
        Files.createSymbolicLink(host.root.resolve("linked"), host.root.resolve("orders"));
        assertThat(tables.tables()).containsExactly(new TableName("linked"), ORDERS);
        assertThatThrownBy(() -> tables.snapshot(new TableName("linked"))).hasMessageContaining("linked");
    }

    /** Only root may read it, so no backup would be complete. */
    @Test
    void theDataDirectoryCanBeTheRootOfAFileSystem() throws Exception {
        Files.createDirectory(host.root.resolve("lost+found"));
        assertThat(tables.tables()).containsExactly(ORDERS);
    }

    /** The plan of a restore can be older than this version. */
    @Test
    void aDirectoryThatIsNoTableIsNotReplaced() throws Exception {
        TableName lost = new TableName("lost+found");
        host.write("lost+found/#12", "found");
        assertThatThrownBy(() -> tables.commit(stage(tables, "r1", lost, true, NEW)))
                .hasMessageContaining(
                        "'lost+found' in the data directory, which is no table: it belongs to the file system");
        assertThat(host.contents(lost)).containsOnlyKeys("#12");
    }

    @Test
    void aMissingTableHasNoSnapshot() throws Exception {
        assertThat(tables.snapshot(new TableName("nothing"))).isEmpty();
        assertThat(tables.snapshot(new TableName("../data/orders"))).isEmpty();
        assertThat(tables.snapshot(new TableName(".outrigger"))).isEmpty();
        assertThat(tables.tables()).containsExactly(ORDERS);
    }

    @Test
    void aRestoreReplacesTheTable() throws Exception {
        StagedTable staged = stage(tables, "r1", ORDERS, true, NEW);
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
        assertThat(tables.isInPlace(staged.restore(), ORDERS)).isFalse();
        tables.commit(staged);
        tables.commit(staged);
        assertThat(host.contents(ORDERS)).isEqualTo(NEW);
        tables.drop(staged.restore(), ORDERS);
        assertThat(tables.isInPlace(staged.restore(), ORDERS)).isTrue();
        assertThat(host.open).containsExactly(ORDERS);
        assertThat(host.leftovers()).isEmpty();

        tables.commit(stage(tables, "r2", ORDERS, true, OLD));
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
        assertThat(tables.isInPlace(staged.restore(), ORDERS)).isFalse();
    }

    @Test
    void aRestoredTableIsBackedUpWithoutTheFileOfTheLibrary() throws Exception {
        tables.commit(stage(tables, "r1", ORDERS, true, NEW));
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(read(snapshot)).isEqualTo(NEW);
        }
    }

    @Test
    void aTableIsRestoredUnderAnotherName() throws Exception {
        tables.commit(stage(tables, "r1", COPY, false, OLD));
        assertThat(tables.tables()).containsExactly(ORDERS, COPY);
        assertThat(host.open).containsExactlyInAnyOrder(ORDERS, COPY);
        assertThat(host.contents(COPY)).isEqualTo(OLD);
    }

    @Test
    void anExistingTableIsReplacedOnlyOnRequest() throws Exception {
        StagedTable staged = stage(tables, "r1", ORDERS, false, NEW);
        assertThatThrownBy(() -> tables.commit(staged)).isInstanceOf(TableExistsException.class);
        tables.abort(staged.restore(), ORDERS);
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
        assertThat(host.leftovers()).isEmpty();
    }

    @Test
    void aTableThatTheHostCannotOpenIsNotLeftInPlace() throws Exception {
        TestHost strict = new TestHost(host.root);
        DirectoryTables refusing = DirectoryTables.builder(host.root, strict.open::remove, table -> {
                    if (strict.contents(table).equals(NEW)) {
                        throw new IOException("unknown format");
                    }
                    strict.open.add(table);
                })
                .open();
        for (TableName table : new TableName[] {ORDERS, COPY}) {
            StagedTable staged = stage(refusing, "r1", table, true, NEW);
            assertThatThrownBy(() -> refusing.commit(staged)).hasMessage("unknown format");
            assertThat(refusing.isInPlace(staged.restore(), table)).isFalse();
            refusing.abort(staged.restore(), table);
        }
        assertThat(refusing.tables()).containsExactly(ORDERS);
        assertThat(strict.contents(ORDERS)).isEqualTo(OLD);
        assertThat(strict.open).containsExactly(ORDERS);
        assertThat(strict.leftovers()).isEmpty();
    }

    /** The next attempt once found the restored table in place, and deleted the old one, although the host had opened neither. */
    @Test
    void aTableThatTheHostHasNoMemoryToOpenIsNotLeftInPlace() throws Exception {
        TestHost small = new TestHost(host.root);
        AtomicBoolean full = new AtomicBoolean(true);
        DirectoryTables restoring = DirectoryTables.builder(host.root, small.open::remove, table -> {
                    if (full.getAndSet(false)) {
                        throw new OutOfMemoryError("Map failed");
                    }
                    small.open.add(table);
                })
                .open();
        StagedTable staged = stage(restoring, "r1", ORDERS, true, NEW);
        assertThatThrownBy(() -> restoring.commit(staged)).isInstanceOf(OutOfMemoryError.class);
        assertThat(restoring.isInPlace(staged.restore(), ORDERS)).isFalse();
        assertThat(small.contents(ORDERS)).isEqualTo(OLD);
        assertThat(small.open).containsExactly(ORDERS);

        restoring.commit(staged);
        assertThat(small.contents(ORDERS)).isEqualTo(NEW);
    }

    @Test
    void aTableThatCannotBeOpenedAfterASnapshotIsOpenedByASecondAttempt() throws Exception {
        AtomicBoolean failing = new AtomicBoolean(true);
        Set<TableName> open = new HashSet<>();
        DirectoryTables others = DirectoryTables.builder(host.root, open::remove, table -> {
                    if (failing.getAndSet(false)) {
                        throw new IOException("too many open files");
                    }
                    open.add(table);
                })
                .open();
        others.snapshot(ORDERS).orElseThrow().close();
        assertThat(open).containsExactly(ORDERS);
    }

    @Test
    void aTableNeedsANameThatADirectoryCanHave() throws Exception {
        for (String name : new String[] {"../orders", "a/b", ".outrigger", "..", "/tmp"}) {
            TableName table = new TableName(name);
            assertThat(tables.exists(table)).isFalse();
            assertThatThrownBy(() -> tables.stage(new RestoreId("r1"), table, 0))
                    .hasMessageContaining(name);
        }
        assertThat(tables.staged()).isEmpty();
    }
}
