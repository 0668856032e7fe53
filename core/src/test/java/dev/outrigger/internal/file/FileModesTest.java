package dev.outrigger.internal.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileModesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "700, false, false",
        "2700, false, false",
        "755, false, false",
        "750, false, true",
        "2775, true, false",
        "2750, true, true"
    })
    void onlyADirectoryThatIsSetUpForItsGroupShares(String mode, boolean asRoot, boolean asStaging) throws IOException {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt(mode, 8));

        assertThat(!FileModes.inShared(directory).equals(FileModes.PRIVATE)).isEqualTo(asRoot);
        assertThat(!FileModes.inStaged(directory).equals(FileModes.PRIVATE)).isEqualTo(asStaging);
    }

    @Test
    void aFileSystemWithoutModesTakesDirectories() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            Path old = FileModes.inShared(zip.getPath("/")).createDirectory(zip.getPath("/old"));

            assertThat(FileModes.like(old).createReplacement(zip.getPath("/new")))
                    .isTrue();
            assertThat(zip.getPath("/new")).isDirectory();
        }
    }
}
