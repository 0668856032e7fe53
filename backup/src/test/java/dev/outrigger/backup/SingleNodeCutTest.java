package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.SnapshotAttempt;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on its own takes a cut for each table, and a reused backup id gets new names. */
class SingleNodeCutTest {

    private record Recording(TestTables plain, List<SnapshotAttempt> cuts, List<SnapshotAttempt> read)
            implements BackupSource {

        @Override
        public List<TableName> tables() throws Exception {
            return plain.tables();
        }

        @Override
        public boolean needsOneCut() {
            return true;
        }

        @Override
        public void takeCut(TableName table, SnapshotAttempt attempt) {
            cuts.add(attempt);
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            throw new AssertionError("asked without the attempt");
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table, SnapshotAttempt attempt) throws Exception {
            assertThat(cuts).contains(attempt);
            read.add(attempt);
            return plain.snapshot(table);
        }
    }

    @Test
    void anIdThatIsUsedAgainAfterADeletionGetsNewAttempts(@TempDir Path directory) throws Exception {
        TestTables tables = new TestTables(directory.resolve("other"));
        tables.put("orders", Map.of("0/a", "alpha"));
        Recording source = new Recording(tables, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        MemoryStore store = new MemoryStore();
        BackupsBuilder builder = Backups.builder("n1", "grid", "1.0", source, tables, directory.resolve("ops"))
                .root("s3://bucket")
                .opener(location -> store);
        try (TestNode node = new TestNode(directory)) {
            node.install(new TestSidecar(), any -> builder).sidecar.start();
            assertThat(node.backUp("b1")).contains("\"status\":\"completed\"");
            node.await(
                    TestNode.jobIdOf(node.delete("/backups/b1?last=true&location=" + TestNode.TEST_LOCATION)),
                    "completed");
            assertThat(node.backUp("b1")).contains("\"status\":\"completed\"");
        }
        assertThat(source.read()).isEqualTo(source.cuts()).doesNotHaveDuplicates();
        assertThat(source.read()).extracting(SnapshotAttempt::backupId).containsExactly("b1", "b1");
    }
}
