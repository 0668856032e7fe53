package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedRestoreStateTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class RestoreStateSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("restore-state", RestoreStateSampleWriter::write);

    @Test
    void whatANodeKnowsDuringAndAfterARestore() throws Exception {
        SAMPLE.writeNext();
        // The result of a restore names the tables that it has set aside, and no sample may depend on where it was
        // written.
        Path root = Releases.next(SAMPLE.name());
        try (Stream<Path> files = Files.walk(root)) {
            for (Path record :
                    files.filter(file -> file.getParent().endsWith("ops/tasks")).toList()) {
                Files.writeString(record, Files.readString(record).replace(root.toString(), "/srv"));
            }
        }
    }

    private static void write(Path root) throws Exception {
        StateSampleWriter.save(root.resolve("skipping"), RestoreStateSampleWriter::skipping);
        StateSampleWriter.save(root.resolve("missing"), RestoreStateSampleWriter::missing);
        StateSampleWriter.save(root.resolve("behind"), RestoreStateSampleWriter::behind);
        StateSampleWriter.save(root.resolve("adopted"), RestoreStateSampleWriter::adopted);
    }

    private static void skipping(ReplaceableNode host) throws Exception {
        TestFiles.remove(host.data.resolve("users"));
        restoreUntilUsers(host, "\"restore_mode\":\"skip_if_exists\",\"table_names\":[\"users\"]");
        host.close();
    }

    private static void missing(ReplaceableNode host) throws Exception {
        TestFiles.remove(host.data.resolve("orders"));
        TestFiles.remove(host.data.resolve("users"));
        restoreUntilUsers(host, "\"restore_mode\":\"fail_if_exists\"");
        assertThat(host.data.resolve("orders/rows")).exists();
        host.close();
    }

    /** The backup cannot begin after the restore either, since its own location is down. That location stays empty. */
    private static void behind(ReplaceableNode host) throws Exception {
        String restore = restoreUntilUsers(host, "\"restore_mode\":\"overwrite\"");
        String answer = host.node.post("/backup?wait=0", TwoLocations.body("tuesday", TwoLocations.UP, ""));
        assertThat(answer).startsWith("202 ");
        awaitPause(host, jobIdOf(answer));
        host.node.store(TwoLocations.UP).setHook(StoreHooks.failingAlways());
        host.node.store().setHook(StoreHooks.NONE);
        host.node.advance(Duration.ofMinutes(1));
        host.node.await(restore, "completed");
        host.close();
    }

    private static String restoreUntilUsers(ReplaceableNode host, String options) {
        failTheDownloadOfUsers(host);
        String job = jobIdOf(host.node.post("/restore", backupRequest("monday", options)));
        awaitPause(host, job);
        return job;
    }

    static void failTheDownloadOfUsers(ReplaceableNode host) {
        host.node.store().setHook(StoreHooks.failing(Operation.READ, "users-monday.tar.zst"));
    }

    private static void awaitPause(ReplaceableNode host, String job) {
        Operator.soon().until(() -> host.node.job(job).longValue("waits") > 0);
    }

    private static void adopted(ReplaceableNode host) throws Exception {
        host.policy = BackupPolicy.at(TEST_LOCATION).keepLast(9);
        host.restart();
        host.backUp("tuesday");
        host.loseTheDisk();
        keepLessThanTheOriginal(host);
        host.start();
        host.restore("tuesday", "");
        assertThat(host.kept()).containsExactly("tuesday", "monday");
        host.close();
    }

    static void keepLessThanTheOriginal(ReplaceableNode host) {
        host.policy = BackupPolicy.at(TEST_LOCATION).keepLast(9);
        host.settings = builder -> builder.settings(ConfiguredNode.settings("keep-last=1"));
    }
}
