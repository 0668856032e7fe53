package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.testing.ReleasedSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedToolRestoreTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class ToolSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("tool-restore", ToolSampleWriter::write);

    @Test
    void restoresThatWereKilled() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path root) throws Exception {
        TestBackups backups = new TestBackups(root.resolve("bucket"));
        backups.location = "s3://backups";
        backups.writer = "node-2";
        backups.backup("single", table(backups, "single", "data"));
        backups.writer = "node-1";
        backups.backup("monday", table(backups, "monday", "orders"), table(backups, "monday", "users"));
        for (String table : List.of("moving/orders", "moving/users", "one-table/data")) {
            Files.writeString(Files.createDirectories(root.resolve(table)).resolve("rows"), "old");
        }

        kill(root, "note that users is verified", "--writer node-1 --if-empty --to staging");
        kill(root, "move shard-0 to users", "--writer node-1 --replace --to moving");
        kill(root, "move shard-0 to data", "single --replace --one-table --to one-table/data");
        backups.backup("tuesday", table(backups, "tuesday", "orders"), table(backups, "tuesday", "users"));
    }

    private static ManifestTable table(TestBackups backups, String id, String name) throws Exception {
        return backups.table(id, name, List.of(List.of(TestBackups.file("rows", id))));
    }

    /** Ends the tool before a step. Like a kill, an error lets it clean up nothing. */
    private static void kill(Path root, String step, String options) throws IOException {
        AtomicBoolean isKilled = new AtomicBoolean();
        Run run = restore(root, options, next -> {
            if (isKilled.get() || next.equals(step)) {
                isKilled.set(true);
                throw new InternalError("killed before: " + next);
            }
        });
        assertThat(isKilled).as(run.err()).isTrue();
    }

    /** Restores from a bucket, since the record names the location, and a directory would have another path in each copy. */
    static Run restore(Path root, String options, Consumer<String> steps) throws IOException {
        System.setProperty("aws.accessKeyId", "operator");
        System.setProperty("aws.secretAccessKey", "not-a-secret");
        try (FakeBucket bucket = new FakeBucket(root.resolve("bucket"))) {
            String line = "restore s3://backups " + options + " --json --s3-region eu-west-3 --s3-endpoint "
                    + bucket.endpoint();
            return Run.withSteps(root, steps, line.split(" "));
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }
}
