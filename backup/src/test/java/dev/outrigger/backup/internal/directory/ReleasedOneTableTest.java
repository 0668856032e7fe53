package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.OneTableSampleWriter.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link DirectoryTables#oneTable} finds the files that a release has kept beside the directory of the engine. */
@NeedsUnix("DirectoryTables")
class ReleasedOneTableTest {

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_4);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void theOldFilesComeBackAndTheRestoreContinues(String origin, @TempDir Path directory) throws Exception {
        OneTableSampleWriter.SAMPLE.copy(origin, directory);
        Path engine = directory.resolve("lib/engine");
        assertThat(engine).doesNotExist();

        try (DirectoryTables tables =
                DirectoryTables.oneTable(engine, table -> {}, table -> {}).open()) {
            assertThat(engine.resolve("rows")).hasContent("old");
            assertThat(tables.tables()).containsExactly(DATA);
            assertThat(tables.staged()).containsExactly(new RestoreTarget.Staging(new RestoreId("r1"), DATA));

            tables.commit(TestHost.staged(tables, "r1", DATA, true));
            assertThat(engine.resolve("rows")).hasContent("new");
        }
    }
}
