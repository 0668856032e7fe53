package dev.outrigger.backup.tool;

import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A working directory with the location {@code backups}. */
abstract class ToolTestBase {

    static final Path RELEASES = ProjectFiles.file("examples/kv-node/src/test/resources/releases");

    Path home;
    TestBackups backups;

    @BeforeEach
    final void createLocation(@TempDir Path temporary) throws IOException {
        home = temporary.toRealPath();
        backups = new TestBackups(home.resolve("backups"));
    }

    /** Runs a command line whose arguments have no spaces. */
    final Run run(String line) {
        return Run.in(home, line.split(" "));
    }

    final List<String> tree(String directory) throws IOException {
        return TestBackups.tree(home.resolve(directory));
    }

    final void unpack(Path archive) throws IOException {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Path file = entry.resolveIn(home);
                    Files.createDirectories(file.getParent());
                    Files.copy(tar, file);
                }
            }
        }
    }
}
