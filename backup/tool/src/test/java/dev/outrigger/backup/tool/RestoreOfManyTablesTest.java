package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.internal.file.FileTree;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestoreOfManyTablesTest extends RestoreTestBase {

    private static final int FEW = ToolRestore.LISTING_MARKERS;

    @Test
    void theMarkersGrowNoFasterThanTheTables() throws Exception {
        long few = markerBytes("b1", FEW);
        FileTree.delete(data(""));

        assertThat(markerBytes("b2", 10 * FEW)).isLessThan(10 * few);
    }

    private long markerBytes(String id, int tables) throws Exception {
        backUp(id, names(tables));
        restore(id).succeeded();
        long bytes = 0;
        for (String table : names(tables)) {
            assertThat(data(table + "/sub/b.txt")).hasContent(table);
            bytes += Files.size(data(table + "/" + ToolRestore.FILE));
        }
        return bytes;
    }

    @Test
    void aKillWithinABatchCostsOnlyTheTablesThatAreNotNotedAsVerified() throws Exception {
        backUp("b1", names(FEW + 2));
        List<String> noted = new CopyOnWriteArrayList<>();
        killAt(step -> step.startsWith("note that") && noted.add(step) && noted.size() > FEW, "b1");

        List<String> steps = new CopyOnWriteArrayList<>();
        Run.withSteps(home, steps::add, "restore", "backups", "b1", "--to", DATA)
                .succeeded();

        assertThat(steps).filteredOn(step -> step.startsWith("stage ")).hasSize(2);
        for (String table : names(FEW + 2)) {
            assertThat(data(table + "/sub/b.txt")).hasContent(table);
        }
    }

    private static String[] names(int tables) {
        return IntStream.range(100, 100 + tables).mapToObj(n -> "table-" + n).toArray(String[]::new);
    }
}
