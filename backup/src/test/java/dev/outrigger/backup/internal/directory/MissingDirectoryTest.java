package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static java.nio.file.StandardOpenOption.READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTables.TableAction;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.probe.RunFile;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk does not tell whether the engine has a table open. */
@NeedsUnix("DirectoryTables")
class MissingDirectoryTest {

    private static final Map<String, String> RESTORED = Map.of("1.log", "restored");
    private static final TableAction FAILS = table -> {
        throw new IllegalStateException("the host fails");
    };

    private final List<String> calls = new ArrayList<>();

    @TempDir
    Path directory;

    private TestHost host;
    private DirectoryTables tables;
    private TableAction closer = table -> {};
    private TableAction opener = table -> {};
    private TableDirectorySwap.StepListener steps = step -> {};

    @BeforeEach
    void createHost() {
        host = new TestHost(directory.resolve("data"));
    }

    @AfterEach
    void stop() throws IOException {
        tables.close();
    }

    @Test
    void aTableThatWasMovedAsideIsClosedBeforeItIsRestored() throws Exception {
        host.write("orders/1.log", "old");
        start();
        moveAside();

        restore();

        assertThat(calls).containsExactly("close []", "open [restored]");
    }

    @Test
    void aNewTableIsClosedTooAndThatMayFail() throws Exception {
        closer = FAILS;
        start();

        restore();

        assertThat(calls).containsExactly("close []", "open [restored]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"at the start", "in a listing", "in a lookup", "in a snapshot", "in a restore"})
    void theCloseActionMayNotFailForATableThatThisProcessHasSeen(String where) throws Exception {
        start();
        if (!where.equals("in a restore")) {
            host.write("orders/1.log", "old");
        }
        switch (where) {
            case "in a listing" -> tables.tables();
            case "in a lookup" -> tables.exists(ORDERS);
            case "in a snapshot" -> tables.snapshot(ORDERS).orElseThrow().close();
            case "in a restore" -> tables.commit(TestHost.stage(tables, "r0", ORDERS, false, RESTORED));
            default -> {
                tables.close();
                start();
            }
        }
        moveAside();

        assertFailedCloseStopsTheRestore();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCloseActionMayNotFailWhileADeletedFileIsRead() throws Exception {
        start();
        host.write("orders/1.log", "old");
        FileChannel reader = host.openFile("orders/1.log", READ);
        try (reader) {
            FileTree.delete(host.root.resolve("orders"));
            assertFailedCloseStopsTheRestore();
        }
        assertFailedCloseStopsTheRestore();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCloseActionMayNotFailWhileADeletedFileIsMapped() throws Exception {
        start();
        host.write("orders/1.log", "old");
        MappedByteBuffer mapped;
        try (FileChannel file = host.openFile("orders/1.log", READ)) {
            mapped = file.map(FileChannel.MapMode.READ_ONLY, 0, 3);
        }
        FileTree.delete(host.root.resolve("orders"));

        assertFailedCloseStopsTheRestore();
        assertThat(mapped.get(0)).isEqualTo((byte) 'o');
    }

    @Test
    void theCloseActionMayNotFailForADirectoryThatExists() throws Exception {
        closer = FAILS;
        start();
        host.write("orders/1.log", "old");

        assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", ORDERS, true, RESTORED)))
                .hasMessage("the host fails");
        assertThat(calls).containsExactly("close [old]", "open [old]");
    }

    @Test
    void theCloseActionMayNotFailForTheOnlyTable() throws Exception {
        tables = DirectoryTables.oneTable(host.root, FAILS, opener).open();

        assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", new TableName("data"), true, RESTORED)))
                .hasMessage("the host fails");
        assertThat(host.root).doesNotExist();
    }

    @Test
    void anInterruptOfTheCloseActionIsNeverIgnored() throws Exception {
        closer = table -> {
            throw new InterruptedException();
        };
        start();

        assertThatThrownBy(this::restore).isInstanceOf(InterruptedException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void undoingTheRestoreOfANewTableOpensNothingAndLeavesItNew(boolean closeFails) throws Exception {
        closer = closeFails ? FAILS : closer;
        opener = FAILS;
        start();

        assertThatThrownBy(this::restore).hasMessage("the host fails");

        assertThat(calls).containsExactly("close []", "open [restored]", "close [restored]");
        assertThat(tables.tables()).isEmpty();
        closer = FAILS;
        opener = table -> {};
        restore();
    }

    /** The open action would create an empty table, which would take writes and be backed up. */
    @Test
    void undoingTheRestoreOfAMovedTableOpensNothing() throws Exception {
        host.write("orders/1.log", "old");
        opener = FAILS;
        start();
        moveAside();

        assertThatThrownBy(this::restore).hasMessage("the host fails");

        assertThat(calls).containsExactly("close []", "open [restored]", "close [restored]");
    }

    @Test
    void aRejectedTableIsClosedAlthoughNoFileIsOpen() throws Exception {
        host.write("orders/1.log", "old");
        opener = table -> {
            opener = next -> {};
            FAILS.run(table);
        };
        start();

        assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", ORDERS, true, RESTORED)))
                .hasMessage("the host fails");

        assertThat(calls).containsExactly("close [old]", "open [restored]", "close [restored]", "open [old]");
    }

    @Test
    void aRejectedTableIsClosedAgainIfItIsTakenAwayLater() throws Exception {
        AtomicBoolean isDiskBroken = new AtomicBoolean(true);
        steps = step -> {
            if (step.equals("move orders to shard-0") && isDiskBroken.getAndSet(false)) {
                throw new UncheckedIOException(new IOException("Input/output error"));
            }
        };
        opener = FAILS;
        start();
        assertThatThrownBy(this::restore).hasMessage("the host fails");
        calls.clear();

        tables.abort(new RestoreId("r1"), ORDERS);

        assertThat(calls).containsExactly("close [restored]");
        assertThat(tables.tables()).isEmpty();
    }

    @Test
    void whatTheCloseActionCreatesStopsNoRestoreAndIsKept() throws Exception {
        closer = table -> host.write("orders/1.log", "flushed");
        start();

        restore();
        tables.drop(new RestoreId("r1"), ORDERS);
        tables.close();
        start();

        assertThat(host.contents(ORDERS)).isEqualTo(RESTORED);
        assertThat(setAside()).hasContent("flushed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"write exchanging", "move shard-0 to orders"})
    void aTableThatAClientCreatesAfterTheLastCheckStays(String moment) throws Exception {
        steps = step -> {
            if (step.equals(moment)) {
                assertThatCode(() -> host.write("orders/1.log", "acknowledged")).doesNotThrowAnyException();
            }
        };
        start();

        assertThatThrownBy(this::restore).isInstanceOf(TableExistsException.class);
        tables.abort(new RestoreId("r1"), ORDERS);

        assertThat(host.contents(ORDERS)).isEqualTo(Map.of("1.log", "acknowledged"));
        assertThat(calls).containsExactly("close []");
    }

    @Test
    void aFailedRestoreKeepsItTooAndLeavesNoEmptyTable() throws Exception {
        closer = table -> host.write("orders/1.log", "flushed");
        opener = FAILS;
        start();

        assertThatThrownBy(this::restore).isInstanceOf(Exception.class);

        assertThat(tables.exists(ORDERS)).isFalse();
        assertThat(setAside()).hasContent("flushed");
    }

    @Test
    void aCloseActionThatFailsAfterwardsLeavesNoEmptyTableEither() throws Exception {
        closer = table -> {
            host.write("orders/1.log", "flushed");
            FAILS.run(table);
        };
        start();

        assertThatThrownBy(this::restore).hasMessage("the host fails");

        assertThat(tables.exists(ORDERS)).isFalse();
        assertThat(setAside()).hasContent("flushed");
        assertFailedCloseStopsTheRestore();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void whatAFailedCloseActionHasCreatedStaysWhileTheEngineUsesIt() throws Exception {
        List<FileChannel> open = new ArrayList<>();
        closer = table -> {
            host.write("orders/1.log", "flushed");
            open.add(host.openFile("orders/1.log", READ));
            FAILS.run(table);
        };
        start();

        assertThatThrownBy(this::restore).hasMessage("the host fails");

        open.get(0).close();
        assertThat(host.contents(ORDERS)).containsValue("flushed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTableWithOnlyRunFilesIsNewWhetherTheCloseActionFailsOrCreatesIt(boolean closeFails) throws Exception {
        closer = closeFails ? FAILS : table -> host.write("orders/1.log", "flushed");
        Path run = host.root.resolve("orders/run");
        RunFile runFile = RunFile.open(run);
        try (runFile) {
            start();

            restore();

            runFile.end(Instant.EPOCH);
        }
        assertThat(host.contents(ORDERS)).containsAllEntriesOf(RESTORED);
        assertThat(run.resolve("outrigger-run.json")).content().contains("1970-01-01");
        if (!closeFails) {
            assertThat(setAside()).hasContent("flushed");
        }
    }

    @Test
    void undoingTheRestoreOfATableWithOnlyRunFilesOpensNothingAndKeepsThem() throws Exception {
        host.write("orders/outrigger-run.json", "run");
        opener = FAILS;
        start();

        assertThatThrownBy(this::restore).hasMessage("the host fails");

        assertThat(calls).containsExactly("close [run]", "open [restored]", "close [restored]");
        assertThat(host.contents(ORDERS)).isEqualTo(Map.of("outrigger-run.json", "run"));
    }

    @Test
    void aTableThatAClientCreatesBesideRunFilesAfterTheLastCheckStays() throws Exception {
        host.write("orders/outrigger-run.json", "run");
        steps = step -> {
            if (step.equals("write exchanging")) {
                assertThatCode(() -> host.write("orders/1.log", "acknowledged")).doesNotThrowAnyException();
            }
        };
        start();

        assertThatThrownBy(this::restore).isInstanceOf(TableExistsException.class);

        assertThat(host.contents(ORDERS)).isEqualTo(Map.of("1.log", "acknowledged", "outrigger-run.json", "run"));
    }

    @Test
    void aDeletedRunFileThatIsStillOpenLeavesTheTableNew() throws Exception {
        closer = FAILS;
        RunFile runFile = RunFile.open(host.root.resolve("orders/run"));
        try (runFile) {
            start();
            FileTree.delete(host.root.resolve("orders"));

            restore();
        }

        assertThat(host.contents(ORDERS)).isEqualTo(RESTORED);
    }

    private Path setAside() throws IOException {
        return FileTree.list(host.root.resolve(".outrigger/set-aside")).get(0).resolve("orders/1.log");
    }

    private void start() throws IOException {
        tables = TestHost.withListener(
                        DirectoryTables.builder(
                                host.root, table -> call("close", closer, table), table -> call("open", opener, table)),
                        step -> steps.before(step))
                .open();
    }

    private void call(String name, TableAction action, TableName table) throws Exception {
        calls.add(name + " " + host.contents(table).values());
        action.run(table);
    }

    private void moveAside() throws IOException {
        Files.move(host.root.resolve("orders"), directory.resolve("elsewhere"));
    }

    private void restore() throws Exception {
        tables.commit(TestHost.stage(tables, "r1", ORDERS, false, RESTORED));
    }

    private void assertFailedCloseStopsTheRestore() {
        closer = FAILS;
        calls.clear();
        assertThatThrownBy(this::restore)
                .hasMessage(
                        "The application's close action has failed for table 'orders', whose directory is gone, so the engine"
                                + " may still use its old files. Fix the error in the log, or restart the node. Then restore again.")
                .hasRootCauseMessage("the host fails");
        assertThat(calls).containsExactly("close []");
        assertThat(host.root.resolve("orders")).doesNotExist();
    }
}
