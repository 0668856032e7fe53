package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.CheckpointHost.backUp;
import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The action of one table hangs, or writes more than the volume can spare. */
@NeedsUnix("DirectoryTables")
class HangingCheckpointTest {

    private static final TableName USERS = new TableName("users");

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicBoolean isInterrupted = new AtomicBoolean();

    @TempDir
    Path directory;

    private CheckpointHost engine;

    @BeforeEach
    void start() throws IOException {
        engine = new CheckpointHost(directory);
    }

    @AfterEach
    void stop() throws IOException {
        released.countDown();
        engine.close();
        assertThat(CheckpointHost.threads()).isEmpty();
        assertThat(isInterrupted).isFalse();
    }

    @Test
    void otherTablesAreBackedUpAndRestoredMeanwhile() throws Exception {
        engine.host.write("users/rows", "live");
        DirectoryTables tables = engine.open(this::hangInOrders);
        FutureTask<?> backup = inBackground(() -> backUp(tables));
        awaitEntered();

        assertThat(tables.tables()).containsExactly(ORDERS, USERS);
        tables.snapshot(USERS).orElseThrow().close();
        tables.commit(TestHost.stage(tables, "r1", USERS, true, Map.of("rows", "restored")));

        released.countDown();
        assertThat(backup.get()).isEqualTo(Map.of("rows", "copied", "late", "copied"));
    }

    @Test
    void theBackupGivesUpAndLaterOnesAddNeitherThreadsNorCopies() throws Exception {
        DirectoryTables tables = engine.open(this::hangInOrders);
        FutureTask<?> backup = inBackground(() -> backUp(tables));
        awaitEntered();

        assertThatThrownBy(() -> passTimeUntilDone(backup)).hasMessageContaining("nor added to its copy within 600 s");
        assertThat(bytesOfCopies()).isZero();
        for (int later = 0; later < 3; later++) {
            assertThatThrownBy(() -> backUp(tables))
                    .hasMessageContaining("still writing the checkpoint of an earlier backup");
        }
        assertThat(engine.calls).hasValue(1);
        assertThat(engine.host.leftovers()).hasSize(1);

        released.countDown();
        await().until(() -> CheckpointHost.threads().isEmpty());
        assertThat(engine.host.leftovers()).isEmpty();
        assertThat(backUp(tables)).hasSize(2);
    }

    @Test
    void aCopyThatGrowsMayTakeLongerThanTheTimeout() throws Exception {
        AtomicInteger looks = new AtomicInteger();
        BuilderSettings.of(engine.settings).nanoTime = () -> {
            long now = engine.nanos.get();
            looks.incrementAndGet();
            return now;
        };
        DirectoryTables tables = engine.open((table, copy) -> {
            for (int file = 0; file < 3; file++) {
                TestFiles.write(copy.resolve("part-" + file), "copied");
                engine.nanos.addAndGet(Duration.ofMinutes(9).toNanos());
                int before = looks.get();
                await().until(() -> looks.get() > before + 2);
            }
        });

        assertThat(backUp(tables)).hasSize(3);
    }

    @Test
    void aFingerprintThatHangsFailsTheBackupButNoRestore() throws Exception {
        engine.settings.checkpointTimeout(Duration.ofMinutes(2)).fingerprint(copy -> {
            hang();
            return "late";
        });
        DirectoryTables tables = engine.open(engine::link);
        FutureTask<?> backup = inBackground(() -> backUp(tables));
        awaitEntered();

        tables.commit(TestHost.stage(tables, "r1", ORDERS, true, Map.of("rows", "restored")));
        assertThatThrownBy(() -> passTimeUntilDone(backup))
                .hasMessageContaining("fingerprint of the checkpoint has not returned within 120 s");
    }

    @Test
    void aRestoreWaitsForTheActionOfItsTable() throws Exception {
        DirectoryTables tables = engine.open((table, copy) -> {
            hang();
            engine.link(table, copy);
        });
        FutureTask<?> backup = inBackground(() -> backUp(tables));
        awaitEntered();
        FutureTask<?> restore = restore(tables);
        await().until(HangingCheckpointTest::aRestoreWaitsForACheckpoint);

        released.countDown();
        restore.get();
        assertThat(backup.get()).isEqualTo(Map.of("rows", "live"));
        assertThat(engine.host.contents(ORDERS)).containsExactly(entry("rows", "restored"));
    }

    @Test
    void aRestoreDoesNotWaitForEverAndThenChangesNothing() throws Exception {
        DirectoryTables tables = engine.open(this::hangInOrders);
        FutureTask<?> backup = inBackground(() -> backUp(tables));
        awaitEntered();

        assertThatThrownBy(() -> passTimeUntilDone(restore(tables))).hasMessageContaining("still reading table orders");
        assertThat(engine.host.closings).isZero();
        assertThat(engine.host.contents(ORDERS)).containsExactly(entry("rows", "live"));
        released.countDown();
        await().until(backup::isDone);
        assertThat(backUp(tables)).hasSize(2);
    }

    @Test
    void noActionBeginsWhileARestoreReplacesItsTable() throws Exception {
        try (DirectoryTables tables = DirectoryTables.builder(engine.host.root, table -> hang(), table -> {})
                .checkpoint(engine::link)
                .open()) {
            FutureTask<?> restore = restore(tables);
            awaitEntered();
            FutureTask<?> backup = inBackground(() -> backUp(tables));

            released.countDown();
            restore.get();
            assertThat(backup.get()).isEqualTo(Map.of("rows", "restored"));
        }
    }

    @Test
    void closingTheTablesEndsTheBackup() throws Exception {
        DirectoryTables tables = engine.open(this::hangInOrders);
        FutureTask<?> backup = inBackground(() -> backUp(tables));
        awaitEntered();
        FutureTask<?> closing = inBackground(() -> {
            tables.close();
            return true;
        });

        assertThatThrownBy(backup::get).hasMessageContaining("has closed its DirectoryTables during the checkpoint");
        released.countDown();
        closing.get();
        await().until(() -> CheckpointHost.threads().isEmpty());
        assertThat(engine.host.leftovers()).isEmpty();
    }

    @Test
    void noActionBeginsAfterTheTablesAreClosed() throws Exception {
        DirectoryTables tables = engine.open(engine::link);
        tables.close();

        assertThatThrownBy(() -> backUp(tables)).hasMessageContaining("has closed its DirectoryTables, as it does");
        assertThat(engine.calls).hasValue(0);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anActionThatReachesTheReserveLosesWhatItWrites() throws Exception {
        CompletableFuture<OutputStream> file = new CompletableFuture<>();
        CompletableFuture<Path> path = new CompletableFuture<>();
        DirectoryTables tables = engine.open((table, copy) -> {
            engine.link(table, copy);
            try (OutputStream out = Files.newOutputStream(copy.resolve("dump"))) {
                out.write(new byte[1000]);
                file.complete(out);
                path.complete(copy);
                engine.freeBytes.set(CheckpointHost.VOLUME_BYTES / 10);
                hang();
            }
        });

        assertThatThrownBy(() -> backUp(tables)).hasMessageContaining("no more than the 100000 bytes left");
        assertThat(bytesOfCopies()).isZero();
        file.get().write(new byte[1000]);
        await().until(() -> bytesOfCopies() == 0);
        assertThatThrownBy(() -> Files.createDirectories(path.get())).isInstanceOf(IOException.class);
        assertThat(engine.host.contents(ORDERS)).containsExactly(entry("rows", "live"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anActionThatWritesMoreThanARealVolumeHoldsNeverFillsIt(@TempDir Path small) throws Exception {
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=8m")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            TestHost host = new TestHost(small.resolve("data"));
            host.write("orders/rows", "live");
            CompletableFuture<Boolean> written = new CompletableFuture<>();
            try (DirectoryTables tables = host.builder()
                    .checkpoint((table, copy) -> written.complete(writeSlowly(copy, small)))
                    .open()) {
                assertThatThrownBy(() -> backUp(tables)).hasMessageContaining("stay free for the application");
                await().until(written::isDone);
            }
            assertThat(host.leftovers()).isEmpty();
        }
    }

    /** Writes twice the volume. Pauses below the reserve, so that the speed of the machine decides nothing. */
    private static boolean writeSlowly(Path copy, Path volume) throws IOException {
        try (OutputStream out =
                Files.newOutputStream(Files.createDirectory(copy).resolve("dump"))) {
            for (int block = 0; block < 256; block++) {
                out.write(new byte[64 << 10]);
                if (volume.toFile().getUsableSpace() < 512 << 10) {
                    await().until(() -> volume.toFile().getUsableSpace() > 1 << 20);
                }
            }
        }
        return true;
    }

    @Test
    void aCopyThatIsKnownNotToFitIsNotBegun() throws Exception {
        engine.host.write("orders/rows", "x".repeat(60_000));
        DirectoryTables tables = engine.open((table, copy) -> {
            Path rows = Files.copy(
                    engine.live.resolve("rows"), Files.createDirectory(copy).resolve("rows"));
            engine.freeBytes.addAndGet(-Files.size(rows));
        });
        backUp(tables);
        engine.freeBytes.set(100_000);

        assertThatThrownBy(() -> backUp(tables))
                .hasMessageContaining("at least 60000 bytes, and the volume of the data directory has 50000");
        assertThat(engine.calls).hasValue(1);

        engine.host.write("orders/rows", "x".repeat(30_000));
        assertThat(backUp(tables)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void linksAndClonesFitOnAVolumeThatIsAlmostFull(boolean clones) throws Exception {
        engine.host.write("orders/rows", "x".repeat(900_000));
        engine.freeBytes.set(50_000);
        DirectoryTables tables = engine.open(
                clones
                        ? (table, copy) -> Files.copy(
                                engine.live.resolve("rows"),
                                Files.createDirectory(copy).resolve("rows"))
                        : engine::link);

        assertThat(backUp(tables)).hasSize(1);
        assertThat(backUp(tables)).hasSize(1);
    }

    private void hangInOrders(TableName table, Path copy) throws IOException {
        TestFiles.write(copy.resolve("rows"), "copied");
        if (table.equals(ORDERS)) {
            hang();
            TestFiles.write(copy.resolve("late"), "copied");
        }
    }

    private void awaitEntered() {
        await().pollInterval(Duration.ofMillis(10)).until(() -> entered.getCount() == 0);
    }

    private void hang() {
        entered.countDown();
        try {
            released.await();
        } catch (InterruptedException e) {
            isInterrupted.set(true);
        }
    }

    private static FutureTask<?> restore(DirectoryTables tables) throws IOException {
        StagedTable staged = TestHost.stage(tables, "r1", ORDERS, true, Map.of("rows", "restored"));
        return inBackground(() -> {
            tables.commit(staged);
            return true;
        });
    }

    private static FutureTask<?> inBackground(Callable<?> job) {
        FutureTask<?> task = new FutureTask<>(job);
        new Thread(task, "job").start();
        return task;
    }

    private void passTimeUntilDone(FutureTask<?> job) throws Exception {
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            engine.nanos.addAndGet(Duration.ofMinutes(2).toNanos());
            return job.isDone();
        });
        job.get();
    }

    private long bytesOfCopies() throws IOException {
        try (Stream<Path> files = Files.walk(engine.host.root.resolve(".outrigger/temporary"))) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static boolean aRestoreWaitsForACheckpoint() {
        return Thread.getAllStackTraces().values().stream()
                .filter(stack ->
                        Stream.of(stack).anyMatch(frame -> frame.getMethodName().equals("commit")))
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals(CheckpointSnapshots.class.getName()));
    }
}
