package dev.outrigger.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.OtherProcess;
import dev.outrigger.testing.Timeouts;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeystoreFileTest {

    private static final String BUSY = "is locked by another process";

    @TempDir
    Path directory;

    /** On POSIX systems, a refused writer that closes the lock file would release the lock of the whole process. */
    @Test
    void aWriterKeepsOthersOutInItsOwnProcessAndInAnother() throws Exception {
        Path path = directory.resolve("secrets.keystore");
        String[] file = {path.toString()};
        String error = new KeystoreFile(path).withLock(() -> {
            CompletableFuture<Void> second = CompletableFuture.runAsync(() -> Writer.main(file));
            String inAnotherProcess = errorInAnotherProcess(path);
            assertThat(second).failsWithin(Timeouts.WAIT).withThrowableThat().withMessageContaining(BUSY);
            return inAnotherProcess;
        });
        assertThat(error).contains(BUSY);
        assertThat(errorInAnotherProcess(path)).isEmpty();
    }

    private static String errorInAnotherProcess(Path path) {
        try {
            return OtherProcess.errorOf(Writer.class, path);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static final class Writer {

        public static void main(String[] arguments) {
            KeystoreFile file = new KeystoreFile(Path.of(arguments[0]));
            file.withLock(() -> {
                file.replace(new byte[] {1});
                return file;
            });
        }
    }
}
