package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.operation.create.LockWriteSchedule.Progress;
import dev.outrigger.backup.internal.operation.create.TinyTables.Host;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a backup writes besides its data grows linearly with its tables, and it writes its lock rarely. */
class BackupCostTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    @Tag("slow")
    @ParameterizedTest(name = "{0}, {1} for a table, killed: {2}")
    @CsvSource({
        "TOGETHER, PT0.05S, false",
        "IN_TURN, PT0.05S, false",
        "CLUSTER, PT0.05S, false",
        "FAILING_MEMBER, PT0.05S, false",
        "IN_TURN, PT1M, false",
        "CLUSTER, PT1M, false",
        "TOGETHER, PT0.05S, true",
        "IN_TURN, PT1M, true",
        "CLUSTER, PT1M, true"
    })
    void tenTimesTheTablesCostAtMostTwelveTimesAsMuch(Host host, Duration timePerTable, boolean killed)
            throws Exception {
        TinyTables few = backUp(host, 100, timePerTable, killed);
        TinyTables many = backUp(host, 1_000, timePerTable, killed);

        assertThat(many.writtenBytes).isLessThanOrEqualTo(12 * few.writtenBytes);
        assertThat(many.requests).isLessThanOrEqualTo(12 * few.requests);
        assertThat(many.lockBytesRead).isLessThanOrEqualTo(12 * few.lockBytesRead);
    }

    private static TinyTables backUp(Host host, int count, Duration timePerTable, boolean killed) throws Exception {
        TinyTables tables = new TinyTables(host, count, timePerTable);
        if (killed) {
            failAtTable(tables, count * 3 / 5, tables.boot(), new CrossAttemptState());
        }
        return tables.complete();
    }

    /** Runs an attempt for which the store stops answering when the archive of a table is written. */
    private static void failAtTable(TinyTables tables, int table, BackupContext process, CrossAttemptState kept) {
        tables.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (tables.archives > table) {
                    throw StoreException.of(new IOException("no answer"));
                }
            }
        };
        assertThatThrownBy(() -> tables.attempt(process, JobControl.NONE).run(kept))
                .isInstanceOf(StoreException.class);
        tables.hook = new MemoryStore.Hook() {};
    }

    @ParameterizedTest
    @EnumSource
    void fromTheFourthWriteOfTheLockOnEachComesASecondAfterTheLast(Host host) throws Exception {
        TinyTables tables = new TinyTables(host, 8, Duration.ZERO);
        BackupContext process = tables.boot();
        CrossAttemptState kept = new CrossAttemptState();
        for (int table = 1; table < 7; table += 2) {
            failAtTable(tables, table, process, kept);
        }
        assertThat(tables.attempt(process, JobControl.NONE).run(kept).status()).isEqualTo("completed");

        for (int i = 3; i < tables.lockWrites.size(); i++) {
            assertThat(tables.lockWrites.get(i) - tables.lockWrites.get(i - 1)).isGreaterThanOrEqualTo(SECOND);
        }
        assertThat(tables.archives).as("complete tables are kept").isLessThanOrEqualTo(8 + 3);
        assertThat(tables.files()).hasSize(2 * 8 + 2);
    }

    @ParameterizedTest
    @CsvSource({"TOGETHER, 2", "IN_TURN, 2", "CLUSTER, 2", "FAILING_MEMBER, 3"})
    void aFastBackupWritesItsLockAtMostThreeTimesAndNeverWaits(Host host, int writes) throws Exception {
        TinyTables tables = new TinyTables(host, 5, Duration.ZERO).complete();

        assertThat(tables.lockWrites).hasSize(writes);
        assertThat(tables.ticker.nanoTime()).isZero();
    }

    @Test
    void aKilledProcessLosesAtMostAnEighthOfItsSlowTables() throws Exception {
        TinyTables tables = new TinyTables(Host.IN_TURN, 16, Duration.ofMinutes(1));
        failAtTable(tables, 11, tables.boot(), new CrossAttemptState());

        assertThat(tables.complete().archives).isEqualTo(16 + 2);
    }

    @Test
    void aForeignFileThatAppearsUnderAReservedNameStays() throws Exception {
        TinyTables tables = new TinyTables(Host.TOGETHER, 4, Duration.ZERO);
        ObjectName foreign = new ObjectName("shard-10003-t10003-b1.tar.zst");
        tables.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (tables.archives == 1 && tables.store.stat(foreign).isEmpty()) {
                    tables.store.putIfAbsent(foreign, new byte[1]);
                }
            }
        };

        assertThat(tables.attempt(tables.boot(), JobControl.NONE).run().status())
                .isEqualTo("completed");
        assertThat(tables.store.stat(foreign).orElseThrow().bytes()).isOne();
    }

    @Test
    void namesAreReservedAsOftenAsTwoTablesHaveNeededThem() {
        UnusedLockEntries reserved = new UnusedLockEntries();
        List<TableName> tables = Stream.of("a", "b", "c").map(TableName::new).toList();
        for (int table = 0; table < 2; table++) {
            for (int request = 0; request < 6; request++) {
                reserved.take(tables.get(table), List.of(0), false);
            }
            assertThat(reserved.lacking(tables.get(2), tables.get(table))).isEqualTo(table == 0 ? 4 : 6);
        }
    }

    @Test
    void largeTablesAreRecordedAtGrowingIntervals() {
        ManualTicker ticker = new ManualTicker(Duration.ZERO);
        LockWriteSchedule schedule = new LockWriteSchedule();
        schedule.written(ticker, 1_000);
        Progress large = new Progress(1, 100_000);
        assertThat(schedule.isDue(ticker, Progress.NONE, large, 1_000)).isFalse();

        ticker.sleep(SECOND);
        assertThat(schedule.isDue(ticker, Progress.NONE, large, 1_000)).isTrue();
        assertThat(schedule.isDue(ticker, Progress.NONE, new Progress(1, 99_999), 1_000))
                .isFalse();
        assertThat(schedule.isDue(ticker, new Progress(4, 400_000), large, 1_000))
                .isTrue();
        assertThat(schedule.isDue(ticker, new Progress(5, 500_000), large, 1_000))
                .isFalse();
    }

    @Test
    void foreignArchivesStayAndCostOneMoreWriteOfTheLock() throws Exception {
        TinyTables tables = new TinyTables(Host.IN_TURN, 4, Duration.ZERO);
        List<String> foreign = IntStream.range(10_001, 10_004)
                .mapToObj(i -> "shard-" + i + "-t" + i + "-b1.tar.zst")
                .toList();
        for (String name : foreign) {
            tables.store.putIfAbsent(new ObjectName(name), new byte[1]);
        }

        assertThat(tables.attempt(tables.boot(), JobControl.NONE).run().status())
                .isEqualTo("completed");
        assertThat(tables.files()).containsAll(foreign).hasSize(2 * 4 + 2 + 3);
        assertThat(tables.lockWrites).hasSize(3);
    }

    @Test
    void aLocationWithoutSpaceForTheLockIsNotAskedForEachTable() throws Exception {
        TinyTables tables = new TinyTables(Host.IN_TURN, 5, Duration.ZERO);
        AtomicInteger refusals = new AtomicInteger();
        tables.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.REPLACE && name.endsWith("-inprogress.json")) {
                    refusals.incrementAndGet();
                    throw new StoreFullException("full", Location.parse("s3://bucket"), new IOException("full"));
                }
            }
        };

        assertThat(tables.attempt(tables.boot(), JobControl.NONE).run().status())
                .isEqualTo("failed");
        assertThat(refusals).hasValue(1);
    }

    @Test
    void aLockThatAPausedCoordinatorReplacesCostsOnlyOneTable() throws Exception {
        TinyTables tables = new TinyTables(Host.CLUSTER, 4, Duration.ZERO);
        tables.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.PUT_IF_ABSENT && name.equals("t10000-b1-metadata.json")) {
                    tables.replaceLock();
                }
            }
        };

        assertThat(tables.attempt(tables.boot(), JobControl.NONE).run().tables())
                .filteredOn(table -> table.status() == TableStatus.FAILED)
                .hasSize(1);
    }

    @Test
    void aNodeThatClosesRecordsItsCompleteTables() throws Exception {
        TinyTables tables = new TinyTables(Host.IN_TURN, 5, Duration.ZERO);
        stopAfterThreeTables(tables, JobStoppedException.Reason.CLOSING);

        assertThat(tables.lockWrites).hasSize(3);
        assertThat(tables.complete().archives).isEqualTo(5);
    }

    @Test
    void aCanceledBackupSpendsNoRequestOnTablesThatItHasNotBegun() throws Exception {
        TinyTables tables = new TinyTables(Host.TOGETHER, 5, Duration.ZERO);
        List<String> deleted = new ArrayList<>();
        tables.hook = new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == Operation.DELETE) {
                    deleted.add(name);
                }
            }
        };
        stopAfterThreeTables(tables, JobStoppedException.Reason.CANCELED);

        assertThat(deleted).hasSize(2 * 3 + 1);
        assertThat(tables.files()).hasSize(2);
    }

    private static void stopAfterThreeTables(TinyTables tables, JobStoppedException.Reason reason) {
        JobControl control = new JobControl() {
            @Override
            public void throwIfStopped() {
                if (tables.archives == 3) {
                    throw new JobStoppedException(reason);
                }
            }
        };
        assertThatThrownBy(() -> tables.attempt(tables.boot(), control).run()).isInstanceOf(JobStoppedException.class);
    }
}
