package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The host locks a file of its table, as RocksDB and Lucene do. On POSIX systems, closing the file once releases all locks of the process. */
@NeedsUnix("DirectoryTables")
class LockedTableTest {

    @TempDir
    Path directory;

    @Test
    void aBackupDoesNotReleaseTheLockOfTheHost() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        host.write("orders/1.log", "old");
        host.write("orders/LOCK", "");
        DirectoryTables tables = host.start(step -> {});
        Path file = host.root.resolve("orders/LOCK");
        try (FileChannel channel = FileChannel.open(file, WRITE);
                FileLock lock = channel.lock();
                TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TestHost.read(snapshot)).containsEntry("LOCK", "").hasSize(2);
            assertThat(lock.isValid()).isTrue();
            assertThat(isLockedForOthers(file)).isTrue();
        }
        assertThat(isLockedForOthers(file)).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLockedFileWithContentKeepsItsLock() throws Exception {
        TestFiles.write(directory.resolve("data/orders/app.db"), "pages");
        Path file = directory.resolve("data/orders/app.db");
        FileChannel[] database = {FileChannel.open(file, WRITE)};
        database[0].lock();
        Lock writeLock = new ReentrantLock();
        DirectoryTables tables = DirectoryTables.builder(
                        directory.resolve("data"), table -> database[0].close(), table -> {
                            database[0] = FileChannel.open(file, WRITE);
                            database[0].lock();
                        })
                .writeLock(table -> writeLock)
                .changedInPlace(name -> name.endsWith(".db"))
                .open();
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TestHost.read(snapshot)).containsEntry("app.db", "pages");
        }
        assertThat(isLockedForOthers(file)).isTrue();
        database[0].close();
    }

    /** As a host does that opens its database for each request. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aLockThatComesAfterTheSnapshotStays() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        host.write("orders/app.db", "pages");
        DirectoryTables tables = host.start(step -> {});
        Path file = host.root.resolve("orders/app.db");
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            host.openFile("orders/app.db", WRITE).lock();
            assertThat(TestHost.read(snapshot)).containsEntry("app.db", "pages");
        }
        assertThat(isLockedForOthers(file)).isTrue();
        assertThat(descriptorsBelow(host.root.resolve(".outrigger/temporary"))).isOne();

        tables.snapshot(ORDERS).orElseThrow().close();
        assertThat(descriptorsBelow(host.root.resolve(".outrigger/temporary"))).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatStaysLockedFailsItsTableAndKeepsItsLock() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        host.write("orders/LOCK", "4711");
        DirectoryTables tables = host.start(step -> {});
        Path file = host.root.resolve("orders/LOCK");
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            channel.lock();
            assertThatThrownBy(() -> tables.snapshot(ORDERS))
                    .hasMessageContainingAll("'LOCK' is still locked", "excluded");
            assertThat(isLockedForOthers(file)).isTrue();
        }
        assertThat(host.open).containsExactly(ORDERS);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLockStaysThatComesWhileManyFilesAreRead() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        for (int i = 0; i < 400; i++) {
            host.write("orders/" + i, "pages");
        }
        Path last;
        try (TableSnapshot snapshot = host.start(step -> {}).snapshot(ORDERS).orElseThrow()) {
            List<ShardFile> files = snapshot.shards().get(0).files();
            last = host.root.resolve("orders").resolve(files.get(399).path());
            for (ShardFile file : files.subList(0, 399)) {
                file.opener().open().close();
            }
            assertThat(descriptorsBelow(host.root.resolve(".outrigger/temporary")))
                    .isLessThan(399);
            host.openFile("orders/" + last.getFileName(), WRITE).lock();
            files.get(399).opener().open().close();
        }
        assertThat(isLockedForOthers(last)).isTrue();
        assertThat(descriptorsBelow(host.root.resolve(".outrigger/temporary"))).isOne();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aTableIsNotPausedToCloseTheFilesOfAnother() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        host.write("orders/app.db", "pages");
        host.write("users/empty", "");
        Path temporary = host.root.resolve(".outrigger/temporary");
        try (DirectoryTables tables = host.start(step -> {});
                TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            TestHost.read(snapshot);
            tables.snapshot(new TableName("users")).orElseThrow().close();
            assertThat(descriptorsBelow(temporary)).isOne();
        }
        assertThat(descriptorsBelow(temporary)).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theNextOpenTakesOverAFileThatMustStayOpen() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        host.write("orders/app.db", "pages");
        try (DirectoryTables first = host.start(step -> {});
                TableSnapshot snapshot = first.snapshot(ORDERS).orElseThrow()) {
            host.openFile("orders/app.db", WRITE).lock();
            TestHost.read(snapshot);
        }
        System.gc(); // It closes the streams that nothing refers to.
        assertThat(isLockedForOthers(host.root.resolve("orders/app.db"))).isTrue();

        host.start(step -> {}).snapshot(ORDERS).orElseThrow().close();
        assertThat(descriptorsBelow(host.root.resolve(".outrigger/temporary"))).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBatchLeavesHalfOfTheFreeDescriptorsToTheHost() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        for (int i = 0; i < 30; i++) {
            host.write("orders/" + i, "pages");
        }
        DirectoryTablesBuilder settings = host.builder();
        BuilderSettings.of(settings).process = directory.resolve("process");
        Files.createDirectories(BuilderSettings.of(settings).process.resolve("fd"));
        Files.createDirectories(BuilderSettings.of(settings).process.resolve("fdinfo"));
        Files.createFile(BuilderSettings.of(settings).process.resolve("maps"));
        Files.writeString(
                BuilderSettings.of(settings).process.resolve("limits"), "Max open files    20    4096    files    \n");
        host.open.add(ORDERS);

        try (TableSnapshot snapshot = settings.open().snapshot(ORDERS).orElseThrow()) {
            for (ShardFile file : snapshot.shards().get(0).files()) {
                file.opener().open().close();
                assertThat(descriptorsBelow(host.root.resolve(".outrigger/temporary")))
                        .isLessThan(10);
            }
        }
    }

    @Test
    void theDataDirectoryStaysLockedUntilItsLastUserClosesIt() throws Exception {
        TestHost host = new TestHost(directory.resolve("data"));
        Path file = host.root.resolve(".outrigger/lock");
        DirectoryTables first = host.builder().open();
        DirectoryTables second = host.builder().open();
        first.close();
        first.close();
        assertThat(isLockedForOthers(file)).isTrue();
        second.close();
        assertThat(isLockedForOthers(file)).isFalse();
    }

    private static long descriptorsBelow(Path parent) throws IOException {
        long count = 0;
        for (Path descriptor : FileTree.list(Path.of("/proc/self/fd"))) {
            try {
                count += Files.readSymbolicLink(descriptor).startsWith(parent.toRealPath()) ? 1 : 0;
            } catch (NoSuchFileException e) {
                // Closed meanwhile, like the one of the listing.
            }
        }
        return count;
    }

    private static boolean isLockedForOthers(Path file) throws IOException, InterruptedException {
        return ChildJvm.of(Attempt.class, file)
                        .options("-Xmx32m")
                        .processBuilder()
                        .start()
                        .waitFor()
                != 0;
    }

    /** Fails if the file is locked. */
    static final class Attempt {

        private Attempt() {}

        public static void main(String[] arguments) throws IOException {
            try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), WRITE)) {
                if (channel.tryLock() == null) {
                    throw new IllegalStateException("locked");
                }
            }
        }
    }
}
