package dev.outrigger.backup.internal.directory;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The work for one table does not depend on the number of the others. Allocations show that, since each listed entry needs some. */
@NeedsUnix("DirectoryTables")
class ManyTablesTest {

    private static final int FEW = 100;
    private static final int MANY = 10 * FEW;
    private static final int MEASURED = 20;

    /** Less than the path of one entry needs. */
    private static final int BYTES_PER_OTHER_TABLE = 32;

    @TempDir
    Path directory;

    private interface Work {
        void run(DirectoryTables tables, TableName table) throws Exception;
    }

    @Test
    void aSnapshotCostsTheSameBesideTenTimesAsManyTables() throws Exception {
        assertIndependentOfOtherTables((tables, table) -> {
            try (TableSnapshot snapshot = tables.snapshot(table).orElseThrow()) {
                assertThat(TestHost.read(snapshot)).containsOnlyKeys("rows");
            }
        });
    }

    @Test
    void aRestoreCostsTheSameBesideTenTimesAsManyTables() throws Exception {
        assertIndependentOfOtherTables((tables, table) -> {
            tables.commit(TestHost.stage(tables, "r1", table, true, Map.of("rows", "new")));
            tables.drop(new RestoreId("r1"), table);
        });
    }

    /** Each removal scans all descriptors of the process. */
    @Test
    void smallSnapshotsAreRemovedInBatchesAndWithTheLastOne() throws Exception {
        TestHost host = withTables(16);
        Lock lock = new ReentrantLock();
        List<Integer> left = new ArrayList<>();
        try (DirectoryTables tables = host.builder().writeLock(table -> lock).open()) {
            for (TableSnapshot snapshot : tables.snapshots(tables.tables()).values()) {
                assertThat(TestHost.read(snapshot)).containsOnlyKeys("rows");
                snapshot.close();
                left.add(host.leftovers().size());
            }
        }
        assertThat(left.stream().distinct()).containsExactly(16, 8, 4, 2, 1, 0);
    }

    @Test
    void aClosedSnapshotWaitsForNoOtherIfItsTableIsTakenAgainOrTheHostStops() throws Exception {
        TestHost host = withTables(3);
        List<TableSnapshot> others = new ArrayList<>();
        try (DirectoryTables tables = host.builder().open()) {
            others.add(tables.snapshot(new TableName("table-0")).orElseThrow());
            others.add(tables.snapshot(new TableName("table-1")).orElseThrow());
            tables.snapshot(new TableName("table-2")).orElseThrow().close();
            List<Path> first = host.leftovers();
            tables.snapshot(new TableName("table-2")).orElseThrow().close();
            assertThat(host.leftovers()).hasSize(3).hasSameSizeAs(first);
        }
        assertThat(host.leftovers()).hasSize(2);
        for (TableSnapshot other : others) {
            other.close();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSharedScanFindsTheFileThatTheHostHasMappedInAnyTable() throws Exception {
        TestHost host = withTables(2);
        Lock lock = new ReentrantLock();
        try (DirectoryTables tables = host.builder().writeLock(table -> lock).open();
                Arena mappings = Arena.ofConfined()) {
            Map<TableName, TableSnapshot> taken = tables.snapshots(tables.tables());
            try (TableSnapshot unmapped = taken.get(new TableName("table-0"));
                    TableSnapshot mapped = taken.get(new TableName("table-1"));
                    FileChannel file = host.openFile("table-1/rows", READ, WRITE)) {
                file.map(FileChannel.MapMode.READ_WRITE, 0, 1, mappings);

                assertThat(TestHost.read(unmapped)).containsOnlyKeys("rows");
                assertThatThrownBy(() -> TestHost.read(mapped)).isInstanceOf(StaleSnapshotException.class);
            }
        }
    }

    private TestHost withTables(int count) throws IOException {
        TestHost host = new TestHost(directory.resolve("of-" + count));
        for (int table = 0; table < count; table++) {
            host.write("table-" + table + "/rows", "old");
        }
        return host;
    }

    private void assertIndependentOfOtherTables(Work work) throws Exception {
        long few = leastAllocated(FEW, work);
        assertThat(leastAllocated(MANY, work) - few).isLessThan((long) BYTES_PER_OTHER_TABLE * (MANY - FEW));
    }

    /** Takes the cheapest table, since the first ones load classes and fill caches. */
    private long leastAllocated(int count, Work work) throws Exception {
        TestHost host = withTables(count);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        DirectoryTablesBuilder builder = host.builder();
        // A volume that is short of space lets each restore look at the replaced copies of all tables.
        BuilderSettings.of(builder).volume =
                path -> directory.resolve("no sizes").toFile();
        try (DirectoryTables tables = builder.open()) {
            List<TableName> names = tables.tables();
            for (TableName table : names.subList(0, MEASURED)) {
                long before = threads.getCurrentThreadAllocatedBytes();
                work.run(tables, table);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
        }
        return least;
    }
}
