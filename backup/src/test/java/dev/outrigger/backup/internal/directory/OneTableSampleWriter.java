package dev.outrigger.backup.internal.directory;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedOneTableTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class OneTableSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("one-table", OneTableSampleWriter::write);
    static final TableName DATA = new TableName("data");

    @Test
    void aRestoreThatHasEndedBetweenItsTwoRenames() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path directory) throws IOException {
        Path engine = directory.resolve("lib/engine");
        TestFiles.write(engine.resolve("rows"), "old");
        try (DirectoryTables tables = TestHost.withListener(
                        DirectoryTables.oneTable(engine, table -> {}, table -> {}), step -> {
                            if (Files.notExists(engine)) {
                                throw new IllegalStateException("killed");
                            }
                        })
                .open()) {
            assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", DATA, true, Map.of("rows", "new"))))
                    .hasRootCauseMessage("killed");
        }
    }
}
