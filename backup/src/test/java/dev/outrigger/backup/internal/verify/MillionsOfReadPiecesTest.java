package dev.outrigger.backup.internal.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with a small heap remembers the pieces of a series of 8 TB. */
@Tag("slow")
class MillionsOfReadPiecesTest {

    @Test
    void twoMillionPiecesAreRememberedExactlyInAHeapOf16MiB(@TempDir Path directory) throws Exception {
        Process reader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx16m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Reader.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();

        String output = new String(reader.getInputStream().readAllBytes(), UTF_8);

        assertThat(reader.waitFor()).as(output).isZero();
    }

    /** The process. */
    static final class Reader {

        private Reader() {}

        public static void main(String[] arguments) {
            ReadPiecesTest.assertThatExactlyTheReadOnesAreKnown(Path.of(arguments[0]), 2_000_000);
        }
    }
}
