package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ReleasedSample;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Writes the sample for {@link ReleasedJobRecordTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class JobRecordSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample(
            "job-records", root -> StateSampleWriter.save(root, JobRecordSampleWriter::failAndWait));

    @Test
    void jobsWithFaultsOfTheStore() throws Exception {
        SAMPLE.writeNext();
    }

    private static void failAndWait(ReplaceableNode host) throws Exception {
        host.node.store().setHook(StoreHooks.refusing("403 AccessDenied"));
        host.node.await(request(host, "refused"), "failed");

        host.node.store().setHook(StoreHooks.failingAlways());
        String waiting = request(host, "tuesday");
        host.eventually(() -> {
            host.node.advance(Duration.ofMinutes(1));
            assertThat(host.node.job(waiting).optionalString("store_fault")).isPresent();
        });
        host.close();
    }

    private static String request(ReplaceableNode host, String id) {
        return TestNode.jobIdOf(host.node.post("/backup?wait=0", TestNode.backupRequest(id)));
    }
}
