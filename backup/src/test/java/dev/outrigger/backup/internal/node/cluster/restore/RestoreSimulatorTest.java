package dev.outrigger.backup.internal.node.cluster.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.BackupLayout;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.node.cluster.restore.RestoreSimulation.Event;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.testing.StressRun;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random histories of the restores of a cluster. {@code -Dstress.simulator=1 -Dstress.seed=SEED} repeats one of them. */
class RestoreSimulatorTest {

    /** Enough for each event to occur. */
    private static final int HISTORIES = 120;

    private final Map<BackupLayout, MemoryStore> backups = new EnumMap<>(BackupLayout.class);
    private final Map<Event, Integer> coverage = new EnumMap<>(Event.class);

    @BeforeEach
    void backUp(@TempDir Path source) throws Exception {
        for (BackupLayout layout : BackupLayout.values()) {
            MemoryStore store = new MemoryStore();
            RestoreFixture.backUp(store, source.resolve(layout.name()), ManifestSigner.NONE, layout.pieces());
            assertThat(new StoredBackup(store, new BackupId("b1")).manifest().map(BackupLayout::of))
                    .contains(layout);
            backups.put(layout, store);
        }
    }

    @Test
    @Tag("integration")
    void readyReplicasHaveTheSameDataAndEachStateHasAWayOut() throws IOException {
        for (long seed = 1; seed <= HISTORIES; seed++) {
            play(seed);
        }

        assertThat(coverage).containsOnlyKeys(Event.values());
    }

    @Test
    @Tag("stress")
    @Tag("slow")
    void noFurtherHistoryBreaksThat() throws IOException {
        StressRun run = StressRun.start(StressRun.Kind.SIMULATOR, HISTORIES);
        int histories = 0;
        for (; run.continuesAfter(histories); histories++) {
            play(run.seed() + histories);
        }
        StressRun.print(histories + " histories of restores: " + coverage);
    }

    private void play(long seed) throws IOException {
        Path directory = TestFiles.directoryInMemory("restore-simulator");
        RestoreSimulation simulation = new RestoreSimulation(seed, backups.get(BackupLayout.ofSeed(seed)), directory);
        try {
            simulation.run();
            simulation.events.forEach(event -> coverage.merge(event, 1, Integer::sum));
        } catch (Exception | AssertionError e) {
            throw new AssertionError(
                    "-Dstress.simulator=1 -Dstress.seed=" + seed + "\n" + String.join("\n", simulation.history) + "\n"
                            + simulation.allPlans() + "\n" + e.getMessage(),
                    e);
        } finally {
            TestFiles.remove(directory);
        }
    }
}
