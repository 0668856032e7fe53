package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host without free memory for some minutes. Each piece of data then fails with an {@link OutOfMemoryError}. */
class BackupWithoutMemoryTest {

    private static final TableName USERS = new TableName("users");

    @TempDir
    Path directory;

    private final AtomicBoolean full = new AtomicBoolean();

    private Duration delay() {
        if (full.get()) {
            throw new OutOfMemoryError("on purpose");
        }
        return Duration.ZERO;
    }

    @Test
    void backupAndRestoreContinueWhenThereIsMemory() throws Exception {
        try (TestNode node = new TestNode(directory, builder -> builder.throttle(bytes -> delay())).start()) {
            List<String> closed = new CopyOnWriteArrayList<>();
            node.tables.setListener(new StepListener() {
                @Override
                public void after(String step) {
                    if (full.get() && step.equals("close snapshot")) {
                        closed.add(step);
                    }
                }
            });
            assertContinues(node, "/backup?wait=0", backupRequest("b1"));
            assertThat(closed).isNotEmpty(); // The lists of files in a snapshot need memory, too.

            node.tables.remove(USERS);
            assertContinues(node, "/restore", backupRequest("b1", "\"table_names\":[\"users\"]"));
            assertThat(node.tables.contents(USERS)).isPresent();
        }
    }

    /** Only a shard without memory waited. Anything else counted as an attempt, and after five minutes there was none left. */
    @Test
    void aJobWithoutMemoryForItsTablesIsTriedAgainUntilThereIsSome() throws Exception {
        try (TestNode node = new TestNode(directory).start()) {
            node.tables.setListener(new StepListener() {
                @Override
                public void before(String step) {
                    if (step.equals("snapshot") || step.equals("commit")) {
                        delay();
                    }
                }
            });
            assertWaits(node, "/backup?wait=0", backupRequest("b1"));

            node.tables.remove(USERS);
            assertWaits(node, "/restore", backupRequest("b1", "\"table_names\":[\"users\"]"));
            assertThat(node.tables.contents(USERS)).isPresent();
        }
    }

    private void assertWaits(TestNode node, String path, String request) {
        full.set(true);
        String job = jobIdOf(node.post(path, request));
        for (int waits = 1; waits <= 6; waits++) {
            int expected = waits;
            Awaitility.await().until(() -> node.job(job).longValue("waits") == expected);
            full.set(waits < 6);
            node.advance(Duration.ofMinutes(5));
        }
        node.await(job, "completed");
    }

    private void assertContinues(TestNode node, String path, String request) {
        full.set(true);
        String job = jobIdOf(node.post(path, request));
        Awaitility.await()
                .until(() -> node.job(job).optionalString("last_error").isPresent());
        assertThat(node.job(job).string("state")).isEqualTo("pending");
        assertThat(node.job(job).string("last_error"))
                .isEqualTo(
                        "This node has no memory or no thread left for the data of backups. Give the process more memory (-Xmx), or raise its limit of threads.");

        full.set(false);
        node.advance(Duration.ofMinutes(5));
        node.await(job, "completed");
    }
}
