package dev.outrigger.backup.tool;

import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TarArchives;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A working directory with the location {@code backups}. */
abstract class ToolTestBase {

    static final Path RELEASES = Releases.DIRECTORY;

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
        TarArchives.unpack(archive, home);
    }
}
