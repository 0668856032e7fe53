package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpiredFilesTest {

    @TempDir
    Path directory;

    @Test
    void filesThatCannotBeRemovedNowAreRemovedByTheNextAttempt() throws Exception {
        BackupPolicy policy = BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(1);
        try (TestNode node = new TestNode(directory, builder -> builder.policy(policy)).start()) {
            backUp(node, "b1");
            awaitEndOfJobs(node);
            node.store().setHook(StoreHooks.failing(Operation.DELETE, "-b1.tar.zst"));
            backUp(node, "b2");
            Awaitility.await()
                    .until(() -> node.jobs("gc").stream()
                            .anyMatch(job -> job.optionalString("last_error").isPresent()));
            assertThat(hasArchives(node, "b1")).isTrue();

            node.store().setHook(StoreHooks.NONE);
            node.advance(Duration.ofMinutes(10));
            awaitEndOfJobs(node);
            assertThat(hasArchives(node, "b1")).isFalse();
            assertThat(hasArchives(node, "b2")).isTrue();
        }
    }

    private static void backUp(TestNode node, String id) {
        String request = TestNode.backupRequest(id, "\"rule\":\"default\"");
        assertThat(TestNode.awaitResponse(node.send(Method.POST, "/backup", request)))
                .startsWith("200 ");
    }

    private static void awaitEndOfJobs(TestNode node) {
        Awaitility.await()
                .until(() -> node.jobs("gc").stream()
                        .allMatch(job -> job.optionalString("finished_at").isPresent()));
    }

    private static boolean hasArchives(TestNode node, String id) throws IOException {
        return node.store().newClient().list("shard-", "", 1_000).stream()
                .anyMatch(file -> file.name().value().endsWith("-" + id + ".tar.zst"));
    }
}
