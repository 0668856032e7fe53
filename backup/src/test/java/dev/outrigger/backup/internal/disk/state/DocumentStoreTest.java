package dev.outrigger.backup.internal.disk.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentStoreTest {

    private static final DocumentStore.Format<String> FORMAT = new DocumentStore.Format<>(
            "store", ".txt", text -> 1, text -> text.getBytes(UTF_8), (id, content) -> new String(content, UTF_8));

    /** After a power cut, the directory of tasks was empty again. The node took its state directory for new, and forgot a restore by the tool. */
    @Test
    @NeedsUnix("forcing a directory")
    void theLockFileIsForcedToTheDiskWhenTheStoreOpens(@TempDir Path directory) throws IOException {
        // Creating the directory would force it too, but before it has the lock file.
        Path tasks = Files.createDirectory(directory.resolve("tasks"));
        Path events = directory.resolve("events.jfr");

        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            DocumentStore.open(tasks, FORMAT).close();
            recording.stop();
            recording.dump(events);
        }

        assertThat(tasks.resolve(".lock")).exists();
        assertThat(RecordingFile.readAllEvents(events))
                .extracting(event -> event.getString("path"))
                .contains(tasks.toString());
    }
}
