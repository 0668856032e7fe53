package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.testing.ReleasedSample;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedJobRecordTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class JobRecordSampleWriter {

    static final ReleasedSample SAMPLE =
            new ReleasedSample("job-records", root -> StateSampleWriter.save(root, JobRecordSampleWriter::failAndWait));

    @Test
    void jobsWithFaultsOfTheStore() throws Exception {
        SAMPLE.writeNext();
    }

    private static void failAndWait(ReplaceableNode host) throws Exception {
        failABackup(host);
        StateSampleWriter.failTheSecondTable(host);
        String waiting = request(host, "tuesday");
        host.eventually(() -> {
            host.node.advance(Duration.ofMinutes(1));
            assertThat(host.node.job(waiting).optionalString("store_fault")).isPresent();
        });
        host.close();
    }

    /** Lets the store refuse the lock file of the backup {@code refused}. */
    static void failABackup(ReplaceableNode host) {
        fail(host, () -> request(host, "refused"));
    }

    /** Starts a job for the backup {@code refused}, and waits until the store has let it fail. */
    static void fail(ReplaceableNode host, Supplier<String> job) {
        host.node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.PUT_IF_ABSENT && name.startsWith("refused")) {
                    throw MemoryStore.refusal("403 AccessDenied");
                }
            }
        });
        host.node.clock.advance(Duration.ofSeconds(1));
        host.node.await(job.get(), "failed");
        host.node.store().setHook(StoreHooks.NONE);
    }

    private static String request(ReplaceableNode host, String id) {
        return TestNode.jobIdOf(host.node.post("/backup?wait=0", TestNode.backupRequest(id)));
    }
}
