package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.BackupReads;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures how much the process reads for an incremental backup with each recipe. The engine is open, but idle during a backup. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class RecipeReadsTest {

    private static final int MEGABYTES = BackupReads.megabytes(64);

    /** A record has 1,000 bytes. */
    private static final int FIRST_RECORDS = MEGABYTES * 1_000;

    /** Only files of 1 MiB or more are skipped, and a commit of Lucene or a flush of RocksDB ends a file. */
    private static final int TRANSACTION_RECORDS = 4_000;

    private static final int WRITE_BUFFER_BYTES = 4 << 20;

    @TempDir
    Path directory;

    static Stream<Engine> enginesWithImmutableFiles() {
        return Stream.of(
                new RocksDbEngine(WRITE_BUFFER_BYTES, false),
                new RocksDbEngine(WRITE_BUFFER_BYTES, true),
                new LuceneEngine(),
                new SegmentLogEngine());
    }

    static Stream<Engine> otherEngines() {
        return Stream.of(new SqliteEngine("WAL"), new DerbyEngine(), new H2Engine());
    }

    @ParameterizedTest
    @MethodSource("enginesWithImmutableFiles")
    void aLaterBackupReadsLittleAndRestoresEveryRecord(Engine engine) throws Exception {
        assertThat(readShare(engine)).isLessThan(0.3);
    }

    @ParameterizedTest
    @MethodSource("otherEngines")
    void aRecipeWithoutImmutableFilesReadsEverythingAndRestoresEveryRecord(Engine engine) throws Exception {
        assertThat(readShare(engine)).isGreaterThan(0.95);
    }

    private double readShare(Engine engine) throws Exception {
        BusyStore store = new BusyStore(engine, directory.resolve("data"));
        BackupReads reads = new BackupReads(
                directory.resolve("data"),
                MEGABYTES,
                List.of(ProcessHandle.current().pid()));
        try (EngineNode node = EngineNode.start(engine.recipe(store), directory)) {
            store.open();
            try {
                double share = reads.measure(
                        engine.toString(),
                        backup -> add(store, backup == 0 ? FIRST_RECORDS : FIRST_RECORDS / 100),
                        node::backUpIncrementally);

                node.restore(BackupReads.lastBackup(), BusyStore.LIVE, "copy");
                assertThat(engine.check(store.directory(new TableName("copy")))).isEqualTo(store.acknowledged.get());
                return share;
            } finally {
                store.close();
            }
        }
    }

    private static void add(BusyStore store, int records) throws Exception {
        for (int left = records; left > 0; left -= TRANSACTION_RECORDS) {
            store.add(Math.min(left, TRANSACTION_RECORDS));
        }
    }
}
