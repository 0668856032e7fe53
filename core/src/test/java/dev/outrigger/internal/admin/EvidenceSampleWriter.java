package dev.outrigger.internal.admin;

import dev.outrigger.testing.ReleasedSample;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedEvidenceTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class EvidenceSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("evidence", EvidenceSampleWriter::write);

    @Test
    void theEvidenceOfTwoProcesses() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path directory) {
        try (StuckThreads threads = new StuckThreads()) {
            threads.deadlock("flusher", "writer");
            new FailingProcess(directory).findDeadlock();
        }
        new FailingProcess(directory).failWithException("password=opal");
    }
}
