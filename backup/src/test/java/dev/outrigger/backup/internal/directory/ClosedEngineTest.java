package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.host.ClosedTables;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the sidecar may call a host whose tables a job closes, and what happens if the host uses them all the same. */
@EnabledOnOs(OS.LINUX)
class ClosedEngineTest {

    private static final TableName USERS = new TableName("users");
    private static final Map<String, String> OLD = Map.of("1.log", "old");
    private static final Map<String, String> RESTORED = Map.of("1.log", "restored");

    private final JobPauses pauses = new JobPauses();
    private final HealthMonitor monitor = HealthMonitor.builder()
            .pauses(pauses)
            .clocks(() -> 0, InstantSource.system())
            .build();
    private final HostCalls calls = monitor.hostCalls();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile DirectoryTables.TableAction onClose = table -> {};
    private volatile DirectoryTables.TableAction onOpen = table -> {};

    @TempDir
    Path directory;

    private TestHost host;
    private DirectoryTables tables;

    @BeforeEach
    void start() throws IOException {
        host = new TestHost(directory.resolve("data"));
    }

    @AfterEach
    void stop() throws IOException {
        tables.close();
        monitor.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastTableIsPausedUntilItIsOpen(boolean restores) throws Exception {
        open(builder(), ORDERS);

        backUpOrRestore(restores);

        assertThat(events).containsExactly("close paused", "open paused");
        assertThat(calls.isPaused()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void besideAnotherTableOnlyTheCloseActionIsPaused(boolean restores) throws Exception {
        open(builder(), ORDERS, USERS);

        backUpOrRestore(restores);

        assertThat(events).containsExactly("close paused", "open");
    }

    @Test
    void anEmptyNodeIsNeverPaused() throws Exception {
        open(builder());

        restore();

        assertThat(events).containsExactly("close", "open");
    }

    @Test
    void aSnapshotThatClosesNothingPausesNothing() throws Exception {
        open(builder().writeLock(table -> lock).fingerprint(table -> note("snapshot")), ORDERS);

        backUp();

        assertThat(events).containsExactly("snapshot");
    }

    @ParameterizedTest
    @CsvSource({"false, READ", "false, WRITE", "true, READ", "true, WRITE"})
    void aCloseActionThatThrowsAndLeavesAFileOpenEndsThePause(boolean restores, StandardOpenOption mode)
            throws Exception {
        open(builder(), ORDERS);
        onClose = table -> fail();

        try (FileChannel engine = FileChannel.open(host.root.resolve("orders/1.log"), mode)) {
            assertThatThrownBy(() -> backUpOrRestore(restores)).hasMessageContaining("port in use");
            assertThat(engine.isOpen()).isTrue();
        }

        assertThat(events).containsExactly("close paused");
        assertThat(calls.isPaused()).isFalse();
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aCloseActionThatStopsTheEngineAndThrowsIsFollowedByTheOpenAction(boolean restores, boolean hasNeighbour)
            throws Exception {
        open(
                builder().excluded(file -> file.equals("trace")).fingerprint(table -> note("snapshot")),
                hasNeighbour ? new TableName[] {ORDERS, USERS} : new TableName[] {ORDERS});
        Path trace = host.root.resolve("orders/trace");
        try (FileChannel engine = FileChannel.open(host.root.resolve("orders/1.log"), WRITE);
                FileChannel log = FileChannel.open(trace, WRITE, StandardOpenOption.CREATE)) {
            onClose = table -> {
                engine.close();
                fail();
            };

            assertThatThrownBy(() -> backUpOrRestore(restores)).hasMessageContaining("port in use");
            assertThat(log.isOpen()).isTrue();
        }

        assertThat(events).containsExactly("close paused", "open paused");
        assertThat(calls.isPaused()).isFalse();
        assertThat(host.root.resolve("orders/1.log")).hasContent("old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterACloseActionThatThrowsThePauseLastsUntilTheOpenActionReturns(boolean restores) throws Exception {
        open(builder(), ORDERS);
        onClose = table -> fail();
        onOpen = table -> fail();

        assertThatThrownBy(() -> backUpOrRestore(restores)).hasMessageContaining("could not be opened again");
        assertThat(calls.isPaused()).isTrue();

        onOpen = table -> {};
        await().until(() -> !calls.isPaused());
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewTableEndsThePauseOfAClosedOneOnlyWhenItIsOpen(boolean opens) throws Exception {
        open(builder(), ORDERS);
        ClosedTables closed = TableLayout.of(tables).closedTables().get(0);
        List<Boolean> servesMeanwhile = new ArrayList<>();
        onOpen = table -> {
            if (table.equals(USERS)) {
                servesMeanwhile.add(closed.hasOtherTable() || !calls.isPaused());
            }
            if (table.equals(ORDERS) || !opens) {
                fail();
            }
        };
        assertThatThrownBy(this::backUp).hasMessageContaining("could not be opened again");

        Throwable failure =
                catchThrowable(() -> inJob(() -> commit(TestHost.stage(tables, "r1", USERS, false, RESTORED))));

        assertThat(failure == null).isEqualTo(opens);
        assertThat(servesMeanwhile).containsExactly(false);
        assertThat(closed.hasOtherTable()).isEqualTo(opens);
        assertThat(calls.isPaused()).isEqualTo(!opens);
    }

    @Test
    void theOnlyTableIsPausedForARestoreEvenIfItHasNoFileYet() throws Exception {
        tables = DirectoryTables.oneTable(directory.resolve("one"), table -> note("close"), table -> note("open"))
                .open();

        inJob(() -> commit(TestHost.stage(tables, "r1", new TableName("data"), true, RESTORED)));

        assertThat(events).containsExactly("close paused", "open paused");
        assertThat(calls.isPaused()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"opens", "is dropped", "is deleted", "gets a neighbour"})
    void thePauseOutlastsAFailedOpenActionUntilTheTable(String end) throws Exception {
        open(builder(), ORDERS);
        onOpen = table -> fail();
        assertThatThrownBy(this::backUp).hasMessageContaining("could not be opened again");
        assertThat(calls.isPaused()).isTrue();

        ClosedTables closed = TableLayout.of(tables).closedTables().get(0);
        switch (end) {
            case "opens" -> onOpen = table -> {};
            case "is dropped" -> closed.remove(ORDERS);
            case "is deleted" -> Files.move(host.root.resolve("orders"), directory.resolve("gone"));
            default -> {
                host.write("users/1.log", "new");
                closed.hasOtherTable();
            }
        }
        await().until(() -> !calls.isPaused());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCloseActionWaitsForACallThatNeedsTheWriteLock(boolean restores) throws Exception {
        open(builder().writeLock(table -> lock), ORDERS);
        try (FileChannel engine = FileChannel.open(host.root.resolve("orders/1.log"), WRITE)) {
            onClose = table -> engine.close();
            FutureTask<Boolean> check = beginCallThatLocksInThePause();

            backUpOrRestore(restores);

            assertThat(check.get()).isTrue();
            assertThat(events).containsExactly("call ended paused", "close paused", "open paused");
        }
    }

    @Test
    void tablesThatShareALockAreStillOfOneMomentIfTheSnapshotStartsOver() throws Exception {
        open(builder().writeLock(table -> lock), ORDERS, USERS);
        try (FileChannel engine = FileChannel.open(host.root.resolve("users/1.log"), WRITE)) {
            onClose = table -> engine.close();
            FutureTask<Boolean> check = beginCall(() -> {
                await().until(calls::isPaused);
                lock.lock();
                try {
                    Files.delete(host.root.resolve("orders/1.log"));
                    host.write("orders/2.log", "new");
                    host.write("users/2.log", "new");
                } finally {
                    lock.unlock();
                }
                return true;
            });

            Map<TableName, TableSnapshot> taken = inJob(() -> tables.snapshots(List.of(ORDERS, USERS)));

            assertThat(check.get()).isTrue();
            try (TableSnapshot orders = taken.get(ORDERS);
                    TableSnapshot users = taken.get(USERS)) {
                assertThat(TestHost.read(orders)).containsOnlyKeys("2.log");
                assertThat(TestHost.read(users)).containsOnlyKeys("1.log", "2.log");
            }
            assertThat(calls.isPaused()).isFalse();
        }
    }

    @Test
    void aCallThatWaitsForTheSharedLockNeitherRepeatsTheSnapshotNorExtendsThePause() throws Exception {
        open(builder().writeLock(table -> lock), ORDERS, USERS);
        List<FutureTask<Boolean>> checks = new ArrayList<>();
        try (FileChannel orders = FileChannel.open(host.root.resolve("orders/1.log"), WRITE);
                FileChannel users = FileChannel.open(host.root.resolve("users/1.log"), WRITE)) {
            onClose = table -> (table.equals(ORDERS) ? orders : users).close();
            onOpen = table -> {
                checks.add(beginCall(this::passLock));
                await().pollInSameThread().until(() -> !calls.areRunningUnblocked());
            };

            for (TableSnapshot taken :
                    inJob(() -> tables.snapshots(List.of(ORDERS, USERS))).values()) {
                taken.close();
            }
        }

        assertThat(events).containsExactly("close paused", "open", "close paused", "open");
        assertThat(checks)
                .hasSize(2)
                .allSatisfy(check -> assertThat(check.get()).isTrue());
    }

    @Test
    void theCloseOfARestoredTableThatDidNotOpenWaitsForCallsToo() throws Exception {
        open(builder(), ORDERS, USERS);
        onOpen = table -> {
            onOpen = next -> {};
            beginCallThatLocksInThePause();
            fail();
        };

        assertThatThrownBy(this::restore).hasMessageContaining("port in use");

        assertThat(events).containsExactly("close paused", "open", "call ended paused", "close paused", "open");
    }

    @Test
    void aRestoreDoesNotCompleteIfTheEngineWasReopenedOnTheOldFiles() throws Exception {
        AtomicReference<FileChannel> reopened = new AtomicReference<>();
        open(
                TestHost.withListener(builder(), at("move orders to replaced", () -> {
                    reopened.set(FileChannel.open(host.root.resolve("orders/1.log"), WRITE));
                    onClose = table -> reopened.get().close();
                })),
                ORDERS);

        assertThatThrownBy(this::restore)
                .hasMessageStartingWith("The application has used table orders while the restore had it closed:"
                        + " it has '1.log' of the old table open again. The old table stays.");

        assertThat(reopened.get().isOpen()).isFalse();
        assertThat(events).endsWith("open paused");
        // The engine may have written to the staged files, so the job's second try must not take them.
        assertThatThrownBy(() -> inJob(() -> commit(TestHost.staged(tables, "r1", ORDERS, true))))
                .hasMessageContaining("open again");
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
    }

    @Test
    void aTableThatAppearsBetweenTheRenamesIsSetAsideAndTheOldOneOpens() throws Exception {
        open(
                TestHost.withListener(
                        builder(), at("move shard-0 to orders", () -> host.write("orders/new.log", "new"))),
                ORDERS);

        assertThatThrownBy(this::restore).hasMessageContaining("it has created its directory anew");

        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
        assertThat(events).endsWith("open paused");
        assertThat(TestFiles.contents(host.root.resolve(".outrigger/set-aside")))
                .containsValue("new");
        assertThat(calls.isPaused()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noOpenActionBeginsAfterTheNodeHasStoppedWaitingForTheJob(boolean restores) throws Exception {
        open(builder(), ORDERS);
        onClose = table -> pauses.stop();

        assertThatThrownBy(() -> backUpOrRestore(restores)).isInstanceOf(JobStoppedException.class);

        assertThat(events).containsExactly("close paused");
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
    }

    @Test
    void aStopDuringTheSwapLeavesTheRestoredTableForTheNextStart() throws Exception {
        open(TestHost.withListener(builder(), at("move shard-0 to orders", pauses::stop)), ORDERS);

        assertThatThrownBy(this::restore).isInstanceOf(JobStoppedException.class);

        assertThat(events).containsExactly("close paused");
        assertThat(tables.isInPlace(new RestoreId("r1"), ORDERS)).isTrue();
    }

    @Test
    void noTableIsClosedAfterTheStop() throws Exception {
        open(builder(), ORDERS);
        pauses.stop();

        assertThatThrownBy(this::backUp).isInstanceOf(JobStoppedException.class);
        assertThat(events).isEmpty();
    }

    private interface Step {

        void run() throws IOException;
    }

    private static TableDirectorySwap.StepListener at(String name, Step step) {
        return reached -> {
            try {
                if (reached.equals(name)) {
                    step.run();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    private FutureTask<Boolean> beginCallThatLocksInThePause() throws InterruptedException {
        return beginCall(() -> {
            await().until(calls::isPaused);
            passLock();
            note("call ended");
            return true;
        });
    }

    private boolean passLock() {
        lock.lock();
        try {
            return true;
        } finally {
            lock.unlock();
        }
    }

    private FutureTask<Boolean> beginCall(Callable<Boolean> call) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        FutureTask<Boolean> task = new FutureTask<>(() -> calls.call(() -> {
            begun.countDown();
            return call.call();
        }));
        new Thread(task).start();
        begun.await();
        return task;
    }

    private static void fail() throws IOException {
        throw new IOException("port in use");
    }

    private DirectoryTablesBuilder builder() {
        return DirectoryTables.builder(
                host.root,
                table -> {
                    note("close");
                    onClose.run(table);
                },
                table -> {
                    note("open");
                    onOpen.run(table);
                });
    }

    private String note(String event) {
        events.add(event + (calls.isPaused() ? " paused" : ""));
        return event;
    }

    private void open(DirectoryTablesBuilder builder, TableName... existing) throws IOException {
        for (TableName table : existing) {
            host.write(table.value() + "/1.log", "old");
        }
        tables = builder.open();
    }

    private void backUpOrRestore(boolean restores) throws Exception {
        if (restores) {
            restore();
        } else {
            backUp();
        }
    }

    private void backUp() throws Exception {
        inJob(() -> tables.snapshot(ORDERS)).orElseThrow().close();
    }

    private void restore() throws Exception {
        inJob(() -> commit(TestHost.stage(tables, "r1", ORDERS, true, RESTORED)));
    }

    private boolean commit(StagedTable staged) throws Exception {
        tables.commit(staged);
        return true;
    }

    private <T> T inJob(Callable<T> work) throws Exception {
        return new HostPauseRecorder(pauses, new JobPauses.Job("job", "j1")).runJob(work);
    }
}
