package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.testing.ReleasedSample;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Writes the samples for {@link ReleasedStuckRestoreTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class StuckRestoreSampleWriter {

    static final ReleasedSample SAMPLE = new ReleasedSample("stuck-restore", root -> {
        write(root.resolve("retired"), StuckRestoreSampleWriter::withdraw);
        write(root.resolve("superseding"), StuckRestoreSampleWriter::supersede);
    });

    @FunctionalInterface
    private interface Steps {

        void run(StuckRestore restore) throws Exception;
    }

    @Test
    void plansOfVersion3() throws Exception {
        SAMPLE.writeNext();
    }

    private static void write(Path directory, Steps steps) throws Exception {
        TestCluster cluster = new TestCluster(directory, builder -> builder);
        try (cluster) {
            steps.run(new StuckRestore(cluster));
        }
        SampleMemory.of(cluster).save(directory);
    }

    private static void withdraw(StuckRestore restore) {
        restore.backUpAndBreak("n1", "n2", "n3");
        restore.cancel(restore.begin());
        await().until(() -> new RestorePlans(restore.cluster().plans)
                .list().plans().stream().anyMatch(RestorePlan::isRetired));
    }

    private static void supersede(StuckRestore restore) throws Exception {
        restore.backUpAndBreak("n3");
        String job = restore.begin();
        restore.cancel(job);
        restore.awaitEnd(job);
        restore.cluster().node("n3").close();
        assertThat(restore.request("n2")).startsWith("202");
    }
}
