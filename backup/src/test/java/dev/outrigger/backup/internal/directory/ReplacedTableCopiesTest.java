package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.node.ReplacedTableUpkeep;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copies of replaced tables through crashes, faults of the disk and long times. */
@NeedsUnix("DirectoryTables")
class ReplacedTableCopiesTest {

    private final ManualClock clock = new ManualClock();

    @TempDir
    Path directory;

    private TestHost host;
    private DirectoryTables tables;
    private ReplacedTables replaced;
    private volatile TableDirectorySwap.StepListener listener = step -> {};

    /** Is no exception, so that no code continues after it. */
    private static final class Killed extends Error {

        private static final long serialVersionUID = 1L;
    }

    @AfterEach
    void stop() throws IOException {
        if (tables != null) {
            tables.close();
        }
    }

    private void create(String name) throws IOException {
        host = new TestHost(directory.resolve(name));
        host.write("orders/a", "0");
        host.write("orders/b/c", "0");
        start();
    }

    private void start() throws IOException {
        stop();
        tables = TestHost.withListener(new TestVolume(directory).under(host.builder()), step -> listener.before(step))
                .open();
        replaced = TableLayout.of(tables).replacedTables().get(0);
        replaced.useClock(clock);
    }

    private static Map<String, String> version(int number) {
        return Map.of("a", "" + number, "b/c", "" + number);
    }

    private RestoreId commit(TableName table, int version) throws Exception {
        tables.commit(TestHost.stage(tables, "r" + version, table, true, version(version)));
        return new RestoreId("r" + version);
    }

    private void restore(int version) throws Exception {
        tables.drop(commit(ORDERS, version), ORDERS);
    }

    /** Returns the version of each copy, the newest first, and checks that it is whole. */
    private List<Integer> kept() throws IOException {
        List<Integer> versions = new ArrayList<>();
        for (ReplacedTables.Copy copy : replaced.copies()) {
            int number = Integer.parseInt(Files.readString(copy.directory().resolve("a")));
            assertThat(TestFiles.contents(copy.directory())).containsAllEntriesOf(version(number));
            versions.add(number);
        }
        return versions;
    }

    private List<Path> onDisk() throws IOException {
        return FileTree.list(host.root.resolve(".outrigger/set-aside/orders.replaced"));
    }

    @Test
    void aNodeThatRestoresEveryNightForAYearStoresAtMostTwoCopies() throws Exception {
        create("data");
        for (int night = 1; night <= 365; night++) {
            clock.advance(Duration.ofDays(1));
            restore(night);

            assertThat(onDisk()).hasSizeLessThanOrEqualTo(2);
            assertThat(kept()).startsWith(night - 1).doesNotContain(night - 8);
        }
        assertThat(host.leftovers()).isEmpty();
        assertThat(TestFiles.contents(host.root).keySet())
                .filteredOn(file -> file.endsWith("/a"))
                .hasSize(3);
    }

    @Test
    void aKillAtEachStepLeavesOnlyWholeCopiesAndTheNextStartFinishes() throws Exception {
        int kills = 0;
        while (dropIsKilled(kills)) {
            start();
            assertThat(kept()).contains(0);
            assertThat(host.contents(ORDERS)).isEqualTo(version(3));

            tables.abort(new RestoreId("r3"), ORDERS);
            replaced.free();

            assertThat(kept()).containsExactly(2, 0);
            assertThat(onDisk()).hasSize(2);
            assertThat(tables.staged()).isEmpty();
            assertThat(host.leftovers()).isEmpty();
            kills++;
        }
        assertThat(kills).as("two renames, three files and two directories").isEqualTo(7);
    }

    private boolean dropIsKilled(int step) throws Exception {
        create("kill-" + step);
        restore(1);
        restore(2);
        RestoreId restore = commit(ORDERS, 3);
        AtomicInteger left = new AtomicInteger(step);
        listener = name -> {
            if (left.getAndDecrement() == 0) {
                throw new Killed();
            }
        };
        try {
            tables.drop(restore, ORDERS);
            return false;
        } catch (Killed e) {
            return true;
        } finally {
            listener = name -> {};
        }
    }

    @Test
    void aRemovalThatFailsBlocksNoWorkAndIsLoggedOnce() throws Exception {
        create("data");
        restore(1);
        restore(2);
        failAt("delete a");
        LogCapture log = LogCapture.of("outrigger.backup", Level.WARN);
        try (log) {
            restore(3);
            replaced.free();
        }
        assertThat(log.events()).singleElement().asString().contains("Cannot remove");

        start();
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TestHost.read(snapshot)).isEqualTo(version(3));
        }
        failAt("give up a copy");
        restore(4);
        assertThat(kept()).containsExactly(3, 2, 0);

        failAt("nothing");
        assertThat(replaced.expire()).isTrue();
        replaced.free();
        assertThat(kept()).containsExactly(3, 0);
        assertThat(onDisk()).hasSize(2);
        assertThat(replaced.expire()).isFalse();
    }

    private void failAt(String failing) {
        listener = step -> {
            if (step.equals(failing)) {
                throw new UncheckedIOException(new IOException("Input/output error"));
            }
        };
    }

    @Test
    void aTableThatCannotBeSetAsideIsNotDeleted() throws Exception {
        create("data");
        Path obstacle = Files.createFile(host.root.resolve(".outrigger/set-aside"));
        assertThatIOException().isThrownBy(() -> restore(1));
        assertThat(host.contents(ORDERS)).isEqualTo(version(1));

        Files.delete(obstacle);
        tables.abort(new RestoreId("r1"), ORDERS);

        assertThat(kept()).containsExactly(0);
    }

    @Test
    void aFullDiskGetsTheRoomOfTheReplacedTableBack() throws Exception {
        create("data");
        RestoreId restore = commit(ORDERS, 1);
        listener = step -> throwUnchecked(new FileSystemException("set-aside", null, "No space left on device"));
        LogCapture log = LogCapture.of("outrigger.backup", Level.WARN);
        try (log) {
            tables.drop(restore, ORDERS);
        }

        assertThat(log.events()).singleElement().asString().contains("removed at once, because the volume is full");
        assertThat(kept()).isEmpty();
        assertThat(host.leftovers()).isEmpty();
    }

    @SuppressWarnings("unchecked")
    private static <T extends Exception> void throwUnchecked(Exception failure) throws T {
        throw (T) failure;
    }

    @Test
    void aSlowDeletionHoldsUpNoCheckAndEndsWithTheNode() throws Exception {
        create("data");
        restore(1);
        clock.advance(Duration.ofDays(7));
        AtomicReference<Thread> deleting = new AtomicReference<>();
        listener = step -> {
            while (step.equals("delete a") && !Thread.currentThread().isInterrupted()) {
                deleting.set(Thread.currentThread());
                LockSupport.park();
            }
        };
        try (ReplacedTableUpkeep upkeep = new ReplacedTableUpkeep(SetAsideTables.of(tables, clock))) {
            assertThat(upkeep.before(HealthResult::healthy).check()).isEqualTo(HealthResult.healthy());
            await().until(() -> deleting.get() != null);
            assertThat(upkeep.findings()).isEmpty();
        }

        assertThat(deleting.get().isAlive()).isFalse();
        assertThat(onDisk()).hasSize(1);
        listener = step -> {};
        replaced.free();
        assertThat(onDisk()).isEmpty();
    }

    @Test
    void aClockThatGoesBackDoesNotChangeTheOrder() throws Exception {
        create("data");
        for (int version = 1; version <= 12; version++) {
            restore(version);
            clock.jump(Duration.ofHours(-1));
            start();
        }
        assertThat(kept()).containsExactly(11, 0);
    }

    @Test
    void whatTheToolOrTheOperatorHasPutThereStays() throws Exception {
        create("data");
        restore(1);
        Path aside = host.root.resolve(".outrigger/set-aside");
        TestFiles.write(aside.resolve("2f1c6a52-9f0e-4c0b-8d55-0a1b2c3d4e5f/orders/a"), "tool");
        TestFiles.write(aside.resolve("orders.replaced/keep/a"), "operator");

        clock.advance(Duration.ofDays(30));
        replaced.makeRoom(Integer.MAX_VALUE, "a test");

        assertThat(TestFiles.contents(aside).values()).containsExactlyInAnyOrder("tool", "operator");
    }

    @Test
    void aNameWithOddCharactersFindsItsCopies() throws Exception {
        create("data");
        TableName odd = new TableName("a+b %41.replaced");
        host.write(odd.value() + "/a", "0");

        tables.drop(commit(odd, 1), odd);

        assertThat(replaced.copies()).extracting(ReplacedTables.Copy::table).containsExactly(odd);
    }

    @Test
    void aFileWithAHardLinkElsewhereIsNoRoom() throws Exception {
        create("data");
        host.write("orders/shared", "x".repeat(100));
        host.write("orders/twice", "x".repeat(10));
        Files.createLink(directory.resolve("link"), host.root.resolve("orders/shared"));
        Files.createLink(host.root.resolve("orders/again"), host.root.resolve("orders/twice"));

        restore(1);

        assertThat(replaced.removableBytes()).isEqualTo(1 + 1 + 10);
    }
}
