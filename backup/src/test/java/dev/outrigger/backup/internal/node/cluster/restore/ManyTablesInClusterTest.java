package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.Member;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a cluster share each read and write of a plan among its tables. */
class ManyTablesInClusterTest {

    @TempDir
    Path directory;

    @Test
    void tenTimesTheTablesNeedNoMoreCallsOfThePlanStore() throws Exception {
        List<String> few = stepsOfRestore(5);
        List<String> many = stepsOfRestore(50);

        for (String call : List.of("list plans", "read plan", "write plan")) {
            assertThat(Collections.frequency(many, call)).as(call).isBetween(1, Collections.frequency(few, call));
        }
    }

    /** Lets the members do all their work between two looks at the plans. */
    private List<String> stepsOfRestore(int tables) throws Exception {
        MemoryStore store = new MemoryStore();
        Map<TableName, Map<String, String>> backup =
                RestoreFixture.backUpMany(store, directory.resolve("source-" + tables), tables);
        ClusterRestoreFixture fixture = new ClusterRestoreFixture(store, directory.resolve("cluster-" + tables));
        backup.keySet()
                .forEach(table ->
                        fixture.replicas.putIfAbsent(table, new TreeMap<>(Map.of(0, fixture.members.keySet()))));
        FaultInjector steps = FaultInjector.none();
        Queue<Runnable> work = new ArrayDeque<>();
        fixture.members.values().forEach(member -> member.start(steps, work::add));
        fixture.members.get(N1).submit(RestoreMode.OVERWRITE);
        for (int round = 0; round < 10; round++) {
            fixture.round();
            while (!work.isEmpty()) {
                work.remove().run();
            }
        }
        fixture.assertNoLeftovers("");
        for (Member member : fixture.members.values()) {
            for (TableName table : backup.keySet()) {
                if (member.hasReplica(table)) {
                    assertThat(member.contents(table)).isEqualTo(member.expectedContents(table, backup));
                }
            }
        }
        return steps.startedSteps();
    }
}
