package dev.outrigger.backup.internal.format.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pipe without a writer blocks its reader as a mount that hangs does. */
class TimedKeyReaderTest {

    private Path pipe;
    private KeyFile file;

    @BeforeEach
    void makeAPipe(@TempDir Path directory) throws Exception {
        pipe = directory.resolve("pipe");
        file = new KeyFile("key", pipe);
        assertThat(new ProcessBuilder(Programs.path("mkfifo"), pipe.toString())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void aFileThatHangsCostsOneThreadAndIsReadAgainLater() throws Exception {
        TimedKeyReader reader = new TimedKeyReader(file, true, Duration.ofMillis(100));
        for (int i = 0; i < 100; i++) {
            assertThatIOException()
                    .isThrownBy(reader::read)
                    .withMessageContaining(pipe + " (key): there was no answer");
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().equals("outrigger-backup-keys"))
                .hasSize(1);

        Files.writeString(pipe, "old");
        Files.delete(pipe);
        Files.writeString(pipe, "new");
        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(reader.read().bytes()).asString(UTF_8).isEqualTo("new"));
    }

    @Test
    void aPipeIsReadAtTheStartAlsoByAnInterruptedThread() throws Exception {
        FutureTask<Path> writer = new FutureTask<>(() -> Files.writeString(pipe, "key"));
        new Thread(writer).start();

        Thread.currentThread().interrupt();
        byte[] read = TimedKeyReader.readOnce(file).bytes();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(read).asString(UTF_8).isEqualTo("key");
        writer.get();
    }

    @Test
    void aPipeIsNoIdentityFileOfANode() {
        assertThat(ReloadingIdentities.inFile(file).get().fault().orElseThrow())
                .contains(pipe + " (key): it is a pipe");
    }
}
