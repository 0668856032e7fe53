package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The part of the status page that is in the jar of backups. */
class StatusPageFilesTest {

    private static final Path DIRECTORY = Path.of("src/main/resources/META-INF/outrigger/page");

    @Test
    void allFilesAreListedAndLoadNothingFromElsewhere() throws IOException {
        List<String> listed = Files.readAllLines(DIRECTORY.resolve("files.txt"));
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> !name.equals("files.txt")))
                    .containsExactlyInAnyOrderElementsOf(listed);
        }
        for (String name : listed) {
            assertThat(Path.of("../core/src/main/resources/dev/outrigger/internal/admin/page", name))
                    .doesNotExist();
            assertThat(Files.readString(DIRECTORY.resolve(name)))
                    .as(name)
                    .doesNotContain("innerHTML", "insertAdjacentHTML", "outerHTML", "style=", "<style", "eval(")
                    .doesNotContainPattern("https?://");
        }
    }
}
