package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.ReleasedProgram;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The programs in the manual of each release since 0.8.0 still compile. The test of the same name in {@code examples/hosts/engines} has those
 * that need a large library.
 */
@Tag("documents")
final class ReleasedProgramsTest {

    static Stream<ReleasedProgram> programs() throws IOException {
        return ReleasedProgram.all().stream().filter(program -> !program.needsLargeLibrary());
    }

    @ParameterizedTest
    @MethodSource("programs")
    void aReleasedProgramCompiles(ReleasedProgram program, @TempDir Path classes) throws IOException {
        program.assertCompiles(classes);
    }

    @Test
    void aProgramThatCallsAMissingMethodIsNamed(@TempDir Path classes) throws IOException {
        ReleasedProgram readme = programs()
                .filter(program -> program.name().equals("16cb1b78/programs/README"))
                .findFirst()
                .orElseThrow();
        ReleasedProgram broken = new ReleasedProgram(
                readme.name(), List.of(readme.sources().get(0).replace(".start()", ".launch()")));

        assertThatThrownBy(() -> broken.assertCompiles(classes)).hasMessageContainingAll(readme.name(), "launch");
    }

    /** An extract is copied with the whole file of its example, which has its imports. */
    @Test
    void theNextReleaseGetsTodaysPrograms() throws IOException {
        Path next = Releases.nextSample(ReleasedProgram.DIRECTORY);
        for (String page : DocumentSnippetsTest.pages()) {
            Path directory = next.resolve(page.replaceAll("^docs/|\\.\\w+$", ""));
            for (String code : DocumentSnippetsTest.program(page)) {
                write(directory, code);
            }
            for (String block : PageExample.blocks(page)) {
                if (!PageExample.isSourceFile(block)) {
                    write(
                            directory.resolve("extracts"),
                            DocumentSnippetsTest.exampleWith(block).orElseThrow());
                }
            }
        }

        assertThat(next.resolve("README/MinimalNode.java")).isNotEmptyFile();
        assertThat(next.resolve("guides/directories/extracts/Recipes.java")).isNotEmptyFile();
    }

    private static void write(Path directory, String code) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve(PageExample.fileName(code)), code);
    }
}
