package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the evidence that {@link EvidenceSampleWriter} has stored. */
final class ReleasedEvidenceTest {

    @TempDir
    private Path directory;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    @ParameterizedTest
    @MethodSource("origins")
    void theEvidenceOfBothProcessesIsShown(String origin) throws Exception {
        EvidenceSampleWriter.SAMPLE.copy(origin, directory);
        FailingProcess next = new FailingProcess(directory);

        assertThat(next.text())
                .startsWith("Evidence 1 of 2: liveness at ")
                .containsSubsequence(
                        "password=opal",
                        "check:engine healthy -> unhealthy",
                        "Evidence 2 of 2: deadlock at ",
                        "Check locks was degraded: two threads",
                        "2 of them in a deadlock\n\n\"flusher\" #",
                        "StuckThreads.cross");
        assertThat(next.forStranger("text/plain"))
                .contains("IllegalStateException")
                .doesNotContain("opal");
    }
}
