package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsUnix("DirectoryTables")
class WatchedVolumesTest {

    @TempDir
    private Path directory;

    @Test
    void theSidecarWatchesEachDirectoryThatTheNodeWritesTo() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path state = directory.resolve("state");
        Path own = Files.createDirectory(directory.resolve("own"));
        Path foreign = Files.createDirectory(directory.resolve("foreign"));
        TestSidecar sidecar = new TestSidecar();
        try (DirectoryTables tables =
                        DirectoryTables.builder(data, table -> {}, table -> {}).open();
                Backups backups = Backups.builder("node-1", "store", "1.0", tables, tables, state)
                        .root("file://" + own)
                        .root("file://" + foreign)
                        .onlyRead("file://" + foreign)
                        .open()) {
            backups.install(sidecar);
            sidecar.start();

            assertThat(sidecar.watchedVolumes).containsOnly(data, state, own).startsWith(data);
        }
    }
}
