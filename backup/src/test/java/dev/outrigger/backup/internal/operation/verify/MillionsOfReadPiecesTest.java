package dev.outrigger.backup.internal.operation.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.OtherProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with a small heap remembers the pieces of a series of 8 TB. */
@Tag("slow")
@Tag("soak")
class MillionsOfReadPiecesTest {

    @Test
    void twoMillionPiecesAreRememberedExactlyInAHeapOf16MiB(@TempDir Path directory) throws Exception {
        assertThat(OtherProcess.errorInHeap(16, Reader.class, directory)).isEmpty();
    }

    /** The process. */
    static final class Reader {

        private Reader() {}

        public static void main(String[] arguments) {
            VerifiedPiecesTest.assertThatExactlyTheReadOnesAreKnown(Path.of(arguments[0]), 2_000_000);
        }
    }
}
