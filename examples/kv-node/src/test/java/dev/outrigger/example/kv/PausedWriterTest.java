package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is paused while it writes a backup, as a frozen virtual machine is, and continues when another process has taken over its volume. */
@Tag("slow")
final class PausedWriterTest {

    private static final String REPOSITORY = "dev.outrigger.backup.internal.repository.";
    private static final String ID = "paused";
    private static final String BACKUP = "{\"backup_id\":\"%s\",\"location\":\"%s\"}";

    @TempDir
    private Path directory;

    /** Each of the two tables has eight shards. */
    @ParameterizedTest(name = "at call {2} of {0}.{1}")
    @CsvSource({"BackupRepository, createArchive, 12", "BackupCommit, commit, 1"})
    void aWriterThatContinuesTooLateTakesNoFileFromTheBackup(String type, String method, int calls) throws Exception {
        DirectoryLocation location = new DirectoryLocation(Files.createDirectory(directory.resolve("location")));
        Path volume = Files.createDirectory(directory.resolve("first"));
        List<String> options = location.nodeOptions();
        try (NodeProcess first =
                NodeProcess.launch(volume, List.of(Debugger.OPTION), options).awaitReadiness()) {
            NodeContent.begin(first, new Generation(0, false));
            first.post("/api/v1/backup", BACKUP.formatted("loads-the-classes", location.url()));
            NodeJobs.awaitAll(first);
            Debugger debugger = Debugger.attach(first);
            debugger.stopAllAt(
                    REPOSITORY + type,
                    method,
                    calls,
                    () -> first.postLater("/api/v1/backup?wait=0", BACKUP.formatted(ID, location.url())));
            first.pause(); // the threads of RocksDB too
            assertThat(exists(location, "lower-" + ID + "-metadata.json")).isTrue();
            assertThat(exists(location, ID + "-cluster-metadata.json")).isFalse();

            Path copy = Files.createDirectory(directory.resolve("second"));
            TestFiles.copy(volume.resolve("data"), copy.resolve("data"));
            try (NodeProcess second = NodeProcess.start(copy, options.toArray(String[]::new))) {
                NodeJobs.awaitAll(second);
                assertThat(location.listed())
                        .extracting(BackupLocation.Listed::id)
                        .contains(ID);

                first.resume();
                debugger.close();
                NodeJobs.awaitAll(first);

                assertThat(location.leftoversOfJobs()).isEmpty();
                assertUndamaged(first, location, ID);
            }
        }
    }

    private static boolean exists(DirectoryLocation location, String file) {
        return Files.exists(location.directory().resolve(file));
    }

    private static void assertUndamaged(NodeProcess node, DirectoryLocation location, String id) {
        String job = NodeJobs.json(
                        node.post("/api/v1/backups/" + id + "/verify", "{\"location\":\"" + location.url() + "\"}"))
                .string("job_id");
        assertThat(NodeJobs.awaitEnd(node, job).state()).isEqualTo("completed");
        assertThat(NodeJobs.json(node.get("/api/v1/backups/" + id + "?location=" + location.url()))
                        .object("verification")
                        .string("status"))
                .isEqualTo("fine");
    }
}
