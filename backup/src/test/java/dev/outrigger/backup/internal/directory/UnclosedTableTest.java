package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The close action returns, but the engine keeps running. */
@EnabledOnOs(OS.LINUX)
class UnclosedTableTest {

    private static final Map<String, String> RESTORED = Map.of("1.log", "restored");

    private final List<FileChannel> leftOpen = new ArrayList<>();

    @TempDir
    Path directory;

    private TestHost host;
    private DirectoryTables tables;

    @BeforeEach
    void start() throws IOException {
        host = new TestHost(directory.resolve("data"));
        host.write("orders/1.log", "old");
        host.open.add(ORDERS);
        tables = host.builder().excluded(file -> file.equals("logs")).open();
    }

    @AfterEach
    void stop() throws IOException {
        closeFiles();
        tables.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"WRITE", "APPEND"})
    void aRestoreFailsAndLaterWritesReachTheTable(StandardOpenOption mode) throws Exception {
        FileChannel engine = leaveOpen("orders/1.log", mode);

        assertThatThrownBy(this::restore)
                .hasMessageStartingWith(
                        "Table 'orders' cannot be replaced, since the application's close action has left"
                                + " '1.log' open for writing. The application's developer must make the close action shut the engine down");

        engine.write(ByteBuffer.wrap(" and new".getBytes(UTF_8)), 3);
        assertThat(host.contents(ORDERS)).isEqualTo(Map.of("1.log", "old and new"));
        assertThat(host.open).containsExactly(ORDERS);
    }

    @Test
    void emptyFilesLockFilesAndDeletedFilesCountToo() throws Exception {
        host.write("orders/write.lock", ""); // All that an idle Lucene index has open.
        leaveOpen("orders/write.lock", WRITE).lock();
        host.write("orders/journal/2.log", "");
        leaveOpen("orders/journal/2.log", APPEND);
        leaveOpen("orders/1.log", WRITE);
        Files.delete(host.root.resolve("orders/1.log"));

        assertThatThrownBy(this::restore).hasMessageContaining("left '1.log', 'journal/2.log', 'write.lock' open");
    }

    @Test
    void readersExcludedFilesMappingsAndOtherTablesDoNotCount() throws Exception {
        host.write("orders/logs/engine.txt", "started");
        host.write("orders-2/1.log", "other");
        leaveOpen("orders/1.log", READ);
        leaveOpen("orders/logs/engine.txt", APPEND);
        leaveOpen("orders-2/1.log", WRITE);
        MappedByteBuffer mapped = host.openFile("orders/1.log", READ, WRITE).map(FileChannel.MapMode.READ_WRITE, 0, 3);

        restore();

        assertThat(host.contents(ORDERS)).isEqualTo(RESTORED);
        assertThat(mapped.get(0)).isEqualTo((byte) 'o');
    }

    @Test
    void aSnapshotWarnsUntilTheCloseActionWorks() throws Exception {
        TableLayout layout = TableLayout.of(tables);
        leaveOpen("orders/1.log", APPEND);

        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TestHost.read(snapshot)).containsEntry("1.log", "old");
            assertThat(layout.warnings(snapshot))
                    .map(BackupWarning::text)
                    .singleElement()
                    .asString()
                    .contains("left '1.log' open", "may lack the latest writes");
            assertThat(layout.obstacles())
                    .map(RestoreObstacle::cause)
                    .singleElement()
                    .asString()
                    .contains("'1.log'");
        }

        closeFiles();
        host.openFile("orders/1.log", APPEND);
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(layout.warnings(snapshot)).isEmpty();
            assertThat(layout.obstacles()).isEmpty();
        }
    }

    @Test
    void aDroppedTableIsNoObstacle() throws Exception {
        leaveOpen("orders/1.log", APPEND);
        tables.snapshot(ORDERS).orElseThrow().close();

        FileTree.delete(host.root.resolve("orders"));

        assertThat(TableLayout.of(tables).obstacles()).isEmpty();
        host.write("orders/2.log", "new");
        assertThat(TableLayout.of(tables).obstacles()).isEmpty();
    }

    @Test
    void anEngineWhoseDirectoryWasDeletedIsClosedAndRestored() throws Exception {
        FileChannel engine = host.openFile("orders/1.log", APPEND);
        FileTree.delete(host.root.resolve("orders"));

        restore();

        assertThat(engine.isOpen()).isFalse();
        assertThat(host.contents(ORDERS)).isEqualTo(RESTORED);
    }

    @Test
    void anEngineThatHasStartedOnRejectedFilesIsClosedBeforeTheOldOnesReturn() throws Exception {
        tables.close();
        tables = DirectoryTables.builder(host.root, table -> closeFiles(), table -> {
                    if (leftOpen.isEmpty()) {
                        leaveOpen("orders/1.log", APPEND);
                    }
                    if (host.contents(ORDERS).equals(RESTORED)) {
                        throw new IOException("unknown schema");
                    }
                })
                .open();

        assertThatThrownBy(this::restore).hasMessage("unknown schema");

        leftOpen.get(0).write(ByteBuffer.wrap(" and new".getBytes(UTF_8)));
        assertThat(host.contents(ORDERS)).isEqualTo(Map.of("1.log", "old and new"));
    }

    private void restore() throws Exception {
        tables.commit(TestHost.stage(tables, "r1", ORDERS, true, RESTORED));
    }

    private FileChannel leaveOpen(String file, OpenOption mode) throws IOException {
        FileChannel channel = FileChannel.open(host.root.resolve(file), mode);
        leftOpen.add(channel);
        return channel;
    }

    private void closeFiles() throws IOException {
        for (FileChannel channel : leftOpen) {
            channel.close();
        }
        leftOpen.clear();
    }
}
