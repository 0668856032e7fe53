package dev.outrigger.example.hosts;

import dev.outrigger.testing.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The released programs that need a large library still compile. The test of the same name in {@code examples/testing/guards} has the others. */
class ReleasedProgramsTest {

    static Stream<ReleasedProgram> programs() throws IOException {
        return ReleasedProgram.all().stream().filter(ReleasedProgram::needsLargeLibrary);
    }

    @ParameterizedTest
    @MethodSource("programs")
    void aReleasedProgramCompiles(ReleasedProgram program, @TempDir Path classes) throws IOException {
        program.assertCompiles(classes);
    }
}
