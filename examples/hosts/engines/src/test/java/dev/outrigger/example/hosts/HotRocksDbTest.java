package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A few keys that are overwritten all the time do not look like a table that has shrunk, if the write-ahead log is flushed for each backup. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class HotRocksDbTest {

    private static final int KEYS = 50;
    private static final int VALUE_BYTES = 10_000;

    private final Random random = new Random(1);
    private final LongSummaryStatistics sizes = new LongSummaryStatistics();

    @TempDir
    Path directory;

    private volatile RocksDB database;

    @ParameterizedTest(name = "checkpoint: {0}")
    @ValueSource(booleans = {true, false})
    void aSmallTableThatIsOverwrittenAllTheTimeHasNotShrunk(boolean isCheckpoint) throws Exception {
        String live = Files.createDirectory(directory.resolve("data")).toString();
        try (Options options = new Options().setCreateIfMissing(true)) {
            for (int start = 0; start < 2; start++) {
                DirectoryTablesBuilder tables = DirectoryTables.oneTable(
                        Path.of(live), table -> flushAndClose(), table -> database = RocksDB.open(options, live));
                database = RocksDB.open(options, live);
                try (EngineNode node = EngineNode.start(
                        isCheckpoint ? Recipes.rocksDb(tables, table -> database) : tables, directory)) {
                    for (int megabytes : new int[] {1, 30, 1, 1, 30, 0}) {
                        overwrite(megabytes);
                        backUp(node);
                    }
                    overwrite(10); // The restart finds this in the write-ahead log.
                } finally {
                    database.close();
                }
            }
        }
        assertThat(sizes.getMax()).as("large enough for the rule").isGreaterThan(1 << 20);
        assertThat(sizes.getMax()).isLessThan(10 * sizes.getMin());
    }

    private void flushAndClose() throws RocksDBException {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            database.flush(wait);
        }
        database.close();
    }

    private void overwrite(int megabytes) throws RocksDBException {
        byte[] value = new byte[VALUE_BYTES];
        for (int i = 0; i < megabytes * 1_000_000 / VALUE_BYTES; i++) {
            random.nextBytes(value);
            database.put(new byte[] {(byte) (i % KEYS)}, value);
        }
    }

    private void backUp(EngineNode node) throws Exception {
        int backup = (int) sizes.getCount();
        assertThat(node.backUpUnderRule(backup)).doesNotContain("warnings");
        assertThat(node.get("/api/v1/acknowledgements")).contains("\"findings\":[]");
        String manifest = Files.readString(directory.resolve("backups/b" + backup + "-cluster-metadata.json"));
        sizes.accept(Long.parseLong(manifest.replaceAll("(?s).*\"raw_bytes\": ?(\\d+).*", "$1")));
    }
}
