package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The benchmark of the recipes. Prints the longest wait of a write during a backup, beside the wait if the backup closes the engine. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class WriteWaitTest {

    private static final int BACKUPS = Integer.getInteger("engines.backups", 1);
    private static final int MEGABYTES = Integer.getInteger("engines.megabytes", 2);

    @TempDir
    Path directory;

    /** Of the longest waits of all backups. */
    private record Waits(long medianMillis, long longestMillis, int closeCalls) {}

    static Stream<Engine> engines() {
        return Stream.of(
                new RocksDbEngine(),
                new SqliteEngine("WAL"),
                new SqliteEngine("DELETE"),
                new DerbyEngine(),
                new H2Engine(),
                new LuceneEngine(),
                new SegmentLogEngine());
    }

    @ParameterizedTest
    @MethodSource("engines")
    void theRecipeIsComparedWithBackupsThatCloseTheEngine(Engine engine) throws Exception {
        Waits closing = measure(engine, engine::closing, directory.resolve("closing"));
        Waits recipe = measure(engine, engine::recipe, directory.resolve("recipe"));

        assertThat(closing.closeCalls()).isGreaterThanOrEqualTo(BACKUPS);
        System.out.printf(
                Locale.ROOT,
                "%s, recipe : closing = %d : %d ms, ratio %.2f (worst backup %d : %d ms; closed %d : %d times)%n",
                engine,
                recipe.medianMillis(),
                closing.medianMillis(),
                (double) recipe.medianMillis() / closing.medianMillis(),
                recipe.longestMillis(),
                closing.longestMillis(),
                recipe.closeCalls(),
                closing.closeCalls());
    }

    private static Waits measure(Engine engine, Function<BusyStore, DirectoryTablesBuilder> tables, Path directory)
            throws Exception {
        BusyStore store = new BusyStore(engine, directory.resolve("data"));
        long[] waits = new long[BACKUPS];
        try (EngineNode node = EngineNode.start(tables.apply(store), directory)) {
            store.start(MEGABYTES);
            try {
                store.awaitWrite(); // The first write is slow without any backup.
                for (int backup = 0; backup < BACKUPS; backup++) {
                    node.backUp(backup);
                    waits[backup] = store.awaitWrite().toMillis();
                }
                Arrays.sort(waits);
                return new Waits(waits[BACKUPS / 2], waits[BACKUPS - 1], store.closeCalls.get());
            } finally {
                store.stop();
            }
        }
    }
}
