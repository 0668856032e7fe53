package dev.outrigger.backup.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NeedsUnix("DirectoryTables")
class SingleTableDirectoryTest {

    private static final TableName DATA = new TableName("data");

    @TempDir
    Path directory;

    private static DirectoryTablesBuilder oneTable(Path path) {
        return DirectoryTables.oneTable(path, table -> {}, table -> {});
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void theStartPutsTheOldFilesBackBehindALink(boolean isCreatedByScript) throws Exception {
        Path engine = directory.resolve("disk/engine");
        TestFiles.write(engine.resolve("rows"), "old");
        Path link = Files.createSymbolicLink(directory.resolve("link"), engine);
        try (DirectoryTables killed = TestHost.withListener(oneTable(link), step -> {
                    if (step.endsWith("to engine")) {
                        throw new IllegalStateException("killed");
                    }
                })
                .open()) {
            assertThatThrownBy(() -> killed.commit(TestHost.stage(killed, "r1", DATA, true, Map.of("rows", "new"))))
                    .hasRootCauseMessage("killed");
        }
        assertThat(engine).doesNotExist();
        if (isCreatedByScript) {
            Files.createDirectory(engine);
        }
        try (DirectoryTables sibling = oneTable(engine.resolveSibling("other")).open()) {
            assertThat(sibling.staged()).isEmpty();
        }

        oneTable(link).open().close();

        assertThat(link.resolve("rows")).hasContent("old");
    }

    @Test
    void whatAnEngineFirstWritesWhenItStopsIsOnlyReplacedOnRequest() throws Exception {
        Path rows = directory.resolve("engine/rows");
        AtomicBoolean isOpened = new AtomicBoolean();
        try (DirectoryTables tables = DirectoryTables.oneTable(
                        directory.resolve("engine"),
                        table -> TestFiles.write(rows, "flushed"),
                        table -> isOpened.set(true))
                .open()) {
            assertThatThrownBy(() -> tables.commit(TestHost.stage(tables, "r1", DATA, false, Map.of("rows", "new"))))
                    .isInstanceOf(TableExistsException.class);
        }
        assertThat(rows).hasContent("flushed");
        assertThat(isOpened).isTrue();
    }

    @Test
    void whatCannotBeOneTableIsRefused() throws IOException {
        Path file = Files.createFile(directory.resolve("app.db"));
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        Path unmounted = Files.createSymbolicLink(directory.resolve("link"), Path.of("volume/engine"));

        assertThatThrownBy(oneTable(file)::open).hasMessageContaining("is a file. Give the path of a directory");
        assertThatThrownBy(oneTable(loop)::open).hasMessageContaining("a loop");
        assertThatThrownBy(oneTable(unmounted)::open).hasMessageContaining("Mount its volume");
        assertThatThrownBy(() -> oneTable(directory).tables(name -> true)).hasMessageContaining("excluded");
    }
}
