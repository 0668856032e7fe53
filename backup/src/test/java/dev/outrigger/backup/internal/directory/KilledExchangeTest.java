package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ends a restore at each of its steps, as {@code kill -9} does, and starts the host again. */
@NeedsUnix("DirectoryTables")
class KilledExchangeTest {

    private static final Map<String, String> OLD = Map.of("1.log", "old");
    private static final Map<String, String> NEW = Map.of("1.log", "new", "2.log", "more");
    private static final RestoreId RESTORE = new RestoreId("r1");

    @TempDir
    Path directory;

    /** Is no exception, so that no code continues after it. */
    private static final class Killed extends Error {

        private static final long serialVersionUID = 1L;
    }

    /** Ends the process at a step. */
    private static final class Kill implements TableDirectorySwap.StepListener {

        private final List<String> steps = new ArrayList<>();
        private final int last;

        Kill(int last) {
            this.last = last;
        }

        @Override
        public void before(String step) {
            if (steps.size() == last) {
                throw new Killed();
            }
            steps.add(step);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachStepLeavesTheOldTableOrTheNew(boolean exists) throws Exception {
        Map<String, String> before = exists ? OLD : Map.of();
        int kills = 0;
        while (restoreIsKilled(start("kill-" + kills, exists), kills)) {
            TestHost host = new TestHost(directory.resolve("kill-" + kills));
            DirectoryTables tables = host.start(step -> {});
            assertThat(host.contents(ORDERS)).isIn(before, NEW);
            assertThat(host.open).isEqualTo(Set.copyOf(tables.tables()));
            assertThat(tables.isInPlace(RESTORE, ORDERS))
                    .isEqualTo(host.contents(ORDERS).equals(NEW));

            tables.commit(TestHost.staged(tables, "r1", ORDERS, exists));
            assertThat(host.contents(ORDERS)).isEqualTo(NEW);
            tables.drop(RESTORE, ORDERS);
            assertThat(host.leftovers()).isEmpty();
            kills++;
        }
        assertThat(kills).isEqualTo(exists ? 5 : 4);
    }

    /** The host cannot open the restored table, and then the disk fails once. */
    @ParameterizedTest
    @ValueSource(strings = {"move done to exchanging", "move orders to shard-0", "move replaced to orders"})
    void aTableThatCannotBePutBackAtOnceIsNotDeleted(String failingStep) throws Exception {
        TestHost host = start("data", true);
        AtomicBoolean failed = new AtomicBoolean();
        DirectoryTables tables = TestHost.withListener(
                        DirectoryTables.builder(host.root, table -> {}, table -> {
                            throw new IOException("unknown format");
                        }),
                        step -> {
                            if (step.equals(failingStep) && !failed.getAndSet(true)) {
                                throw new UncheckedIOException(new IOException("Input/output error"));
                            }
                        })
                .open();
        assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", ORDERS, true, NEW)))
                .hasRootCauseMessage("unknown format");
        tables.close();

        assertThat(failed).isTrue();
        assertThat(tables.isInPlace(RESTORE, ORDERS)).isFalse();
        tables.abort(RESTORE, ORDERS);
        assertThat(host.contents(ORDERS)).isEqualTo(OLD);
    }

    @Test
    void aTableThatCannotBePutBackAtOnceIsPutBackBeforeItIsOpened() throws Exception {
        TestHost host = start("data", true);
        AtomicBoolean failed = new AtomicBoolean();
        List<Map<String, String>> opened = new CopyOnWriteArrayList<>();
        try (DirectoryTables tables = TestHost.withListener(
                        DirectoryTables.builder(host.root, table -> {}, table -> {
                            opened.add(host.contents(table));
                            if (host.contents(table).equals(NEW)) {
                                throw new IOException("unknown format");
                            }
                        }),
                        step -> {
                            if (step.equals("move orders to shard-0") && !failed.getAndSet(true)) {
                                throw new UncheckedIOException(new IOException("Input/output error"));
                            }
                        })
                .open()) {
            assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", ORDERS, true, NEW)))
                    .hasMessageContaining("A restore has closed table orders");
            await().until(() -> opened.size() == 2);
        }
        assertThat(opened).containsExactly(NEW, OLD);
    }

    private TestHost start(String name, boolean exists) throws Exception {
        TestHost host = new TestHost(directory.resolve(name));
        if (exists) {
            host.write("orders/1.log", "old");
        }
        return host;
    }

    private static boolean restoreIsKilled(TestHost host, int step) throws Exception {
        try (DirectoryTables tables = host.start(new Kill(step))) {
            tables.commit(TestHost.stage(tables, "r1", ORDERS, true, NEW));
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    @Test
    void aStartThatIsKilledToo() throws Exception {
        for (int first = 0; first < 5; first++) {
            for (int second = 0; ; second++) {
                TestHost host = start(first + "-" + second, true);
                assertThat(restoreIsKilled(host, first)).isTrue();
                boolean killed = startIsKilled(host, second);
                DirectoryTables tables = host.start(step -> {});
                assertThat(host.contents(ORDERS)).isEqualTo(OLD);
                tables.abort(RESTORE, ORDERS);
                assertThat(host.contents(ORDERS)).isEqualTo(OLD);
                assertThat(host.leftovers()).isEmpty();
                if (!killed) {
                    break;
                }
            }
        }
    }

    private static boolean startIsKilled(TestHost host, int step) throws Exception {
        try {
            host.start(new Kill(step));
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    /** Without a write lock, the host takes writes as soon as it has opened the table. */
    @Test
    void writesToARestoredTableSurviveAKillRightAfterItWasOpened() throws Exception {
        TestHost host = start("data", true);
        AtomicBoolean opened = new AtomicBoolean();
        DirectoryTables tables = TestHost.withListener(
                        DirectoryTables.builder(host.root, host.open::remove, table -> {
                            host.write("orders/3.log", "acknowledged");
                            opened.set(true);
                            throw new Killed();
                        }),
                        step -> {
                            if (opened.get()) {
                                throw new Killed();
                            }
                        })
                .open();
        assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", ORDERS, true, NEW)))
                .isInstanceOf(Killed.class);
        tables.close();
        host.start(step -> {});
        assertThat(host.contents(ORDERS)).containsAllEntriesOf(NEW).containsEntry("3.log", "acknowledged");
    }

    @Test
    void aTableThatWasDroppedAfterItsRestoreStaysDropped() throws Exception {
        TestHost host = start("data", true);
        DirectoryTables tables = host.start(step -> {});
        tables.commit(TestHost.stage(tables, "r1", ORDERS, true, NEW));
        FileTree.delete(host.root.resolve("orders"));
        DirectoryTables next = host.start(step -> {});
        next.commit(TestHost.staged(next, "r1", ORDERS, true));
        assertThat(next.tables()).isEmpty();
    }

    @Test
    void aSidecarThatStartsFirstAndWritesItsRunFileIntoTheMissingTableStopsNoRecovery() throws Exception {
        TestHost host = start("data", true);
        host.write("orders/run/outrigger-run.json", "killed");
        assertThat(restoreIsKilled(host, 3)).isTrue();
        host.write("orders/run/outrigger-run.json", "running");

        host.start(step -> {});

        assertThat(host.contents(ORDERS)).isEqualTo(Map.of("1.log", "old", "run/outrigger-run.json", "running"));
    }

    @Test
    void aHostThatCreatesTheMissingTableAgainLosesNeither() throws Exception {
        TestHost host = start("data", true);
        assertThat(restoreIsKilled(host, 3)).isTrue();
        host.write("orders/1.log", "created too early");
        assertThatThrownBy(() -> host.start(step -> {}))
                .isInstanceOf(FileAlreadyExistsException.class)
                .hasMessageContaining("a new table has appeared at the first");
        assertThat(host.contents(ORDERS)).containsValue("created too early");
        assertThat(host.root.resolve(".outrigger/restores/r1.orders/replaced/1.log"))
                .hasContent("old");
    }
}
