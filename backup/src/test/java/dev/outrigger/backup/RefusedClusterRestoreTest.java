package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of a cluster that cannot record the job of a restore, for example since its state directory is full. */
class RefusedClusterRestoreTest {

    @TempDir
    Path directory;

    @Test
    void noMemberRunsARestoreWhoseRequestFails() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder)) {
            TestCluster.Node node = cluster.node("n1");
            assertThat(node.post("/backup", backupRequest("b1"))).startsWith("200 ");
            Path records = directory.resolve("n1-ops").resolve("tasks");
            Path elsewhere =
                    Files.move(records, directory.resolve("elsewhere")); // Each write fails, as on a full disk.

            assertThat(node.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")))
                    .startsWith("500 ");
            assertThat(cluster.plans.ofJobs()).isEmpty();
            Files.move(elsewhere, records);
        }
    }

    @Test
    void aRestoreThatSkipsAllTablesIsAcceptedHoweverSlowTheStoreOfPlansIs() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder)) {
            TestCluster.Node node = cluster.node("n1");
            assertThat(node.post("/backup", backupRequest("b1"))).startsWith("200 ");
            CountDownLatch followed =
                    new CountDownLatch(3); // The job reads the plan several times before the second write.
            AtomicInteger writes = new AtomicInteger();
            cluster.plans.setListener(new StepListener() {
                @Override
                public void before(String step) throws IOException {
                    if (step.equals("read plan")
                            && Thread.currentThread().getName().startsWith("outrigger-task")) {
                        followed.countDown();
                    }
                    if (step.equals("write plan") && writes.incrementAndGet() == 2) {
                        await(followed);
                    }
                }
            });
            assertThat(node.post("/restore", backupRequest("b1", "\"restore_mode\":\"skip_if_exists\"")))
                    .startsWith("202 ");
            assertThat(followed.getCount()).isZero();
        }
    }

    private static void await(CountDownLatch latch) throws IOException {
        try {
            latch.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
    }
}
