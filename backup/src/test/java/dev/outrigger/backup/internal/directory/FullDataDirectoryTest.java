package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.testing.TmpfsMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs on a file system of 64 files, if this process may mount one. */
@EnabledOnOs(OS.LINUX)
class FullDataDirectoryTest {

    @TempDir
    private Path small;

    @Test
    void aRestoreThatHasFilledTheDiskCanBeAbortedAfterARestart() throws Exception {
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=1m,nr_inodes=64")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            TestHost host = new TestHost(small.resolve("data"));
            try (DirectoryTables tables = host.start(step -> {})) {
                TestHost.stage(tables, "r1", ORDERS, false, Map.of("1.log", "new"));
                fill(tables.stage(new RestoreId("r1"), ORDERS, 0));
            }
            try (DirectoryTables next = host.start(step -> {})) {
                next.abort(new RestoreId("r1"), ORDERS);
                assertThat(next.staged()).isEmpty();
                assertThat(host.leftovers()).isEmpty();
            }
        }
    }

    @Test
    void aDocumentThatDoesNotFitIsNamed() throws Exception {
        try (TmpfsMount disk = TmpfsMount.mount(small, "size=4k")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");
            Path file = small.resolve("job.json");

            assertThatThrownBy(() -> DurableFile.write(file, new byte[1 << 20]))
                    .hasMessageStartingWith(file + ": No space left");
        }
    }

    private static void fill(Path directory) {
        try {
            for (int file = 0; ; file++) {
                Files.createFile(directory.resolve("filled-" + file));
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }
}
