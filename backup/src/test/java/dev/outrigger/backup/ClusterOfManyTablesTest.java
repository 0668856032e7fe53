package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterOfManyTablesTest {

    private static final int FEW = 4;

    @TempDir
    Path directory;

    /** @param lockTransfers how often the lock file, which lists all tables, was written or read */
    private record Cost(int requests, int lockTransfers) {}

    @Test
    void tenTimesTheTablesCostTenTimesTheRequestsAndNoIntervalOfPolls() throws Exception {
        Cost few = backUp(FEW);
        Cost many = backUp(10 * FEW);

        assertThat(few.lockTransfers()).isPositive();
        assertThat(many.requests()).isLessThanOrEqualTo(10 * few.requests());
        assertThat(many.lockTransfers()).isLessThan(10 * FEW);
    }

    private Cost backUp(int count) throws Exception {
        String lock = new BackupNames(new BackupId("monday")).lock().value();
        AtomicInteger requests = new AtomicInteger();
        AtomicInteger lockTransfers = new AtomicInteger();
        MemoryStore.Hook counter = new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                requests.incrementAndGet();
                if (operation != MemoryStore.Operation.STAT && name.equals(lock)) {
                    lockTransfers.incrementAndGet();
                }
            }
        };
        try (TestCluster cluster = TestCluster.stopped(directory.resolve("of-" + count), builder -> builder)) {
            cluster.pollInterval = Duration.ofHours(1);
            cluster.shardsByTable = new HashMap<>();
            for (int number = 0; number < count; number++) {
                TableName table = new TableName("table_" + number);
                cluster.shardsByTable.put(table, Set.of(1));
                cluster.node("n2").tables.put(table, TableDescription.NONE, Map.of("1/a", "a"));
            }
            for (TestCluster.Node node : cluster.nodes.values()) {
                node.start().store.setHook(counter);
            }

            assertThat(cluster.node("n1").post("/backup", TestNode.backupRequest("monday")))
                    .startsWith("200 ");

            assertThat(cluster.stored("monday").manifest().orElseThrow().completedTables())
                    .hasSize(count);
            return new Cost(requests.get(), lockTransfers.get());
        }
    }
}
