package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a container with a read-only file system, a process has no temporary directory for the native library of zstd. */
@Tag("integration")
class WithoutTemporaryDirectoryTest {

    @TempDir
    Path directory;

    /** Runs in a process of its own: makes a backup, and fails if that does. */
    public static void main(String[] directories) {
        String state = new WithoutAwsSdkTest.Backup(Path.of(directories[0])).apply(fileUrl(Path.of(directories[1])));
        assertThat(state).isEqualTo("completed");
    }

    @Test
    void aBackupWorksAllTheSame() throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        Path noDirectory = Files.createFile(directory.resolve("file")).resolve("tmp");
        Process node = ChildJvm.of(WithoutTemporaryDirectoryTest.class, directory, backups)
                .options("-Djava.io.tmpdir=" + noDirectory)
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(node.waitFor()).as(output).isZero();
    }
}
