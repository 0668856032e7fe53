package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.Releases;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Writes the samples for {@link ReleasedClusterTest} with today's code. Each method brings a cluster into the state in
 * which it is stopped. Runs only if it is named, as {@code add-release.sh} does.
 */
final class ClusterSampleWriter {

    private static final String OF_RULE = "\"rule\":\"default\"";

    private Path directory;
    private TestCluster cluster;

    private void start(String sample) throws IOException {
        directory = Releases.next("cluster").resolve(sample);
        TestFiles.remove(directory);
        // A member can be stopped at its piece list only if that is a file.
        cluster = new TestCluster(
                directory, builder -> ClusterSample.settings(builder).withoutEmbedding());
    }

    @AfterEach
    void stopAndSave() throws Exception {
        cluster.close();
        SampleMemory.of(cluster).save(directory);
    }

    @Test
    void aScheduledBackupThatOneMemberHasMissedAndAFailedBackup() throws Exception {
        start("schedule");
        cluster.node("n3").close();
        cluster.leaders.put(2, "n2");
        ClusterSample.advance(cluster, ClusterSample.INTERVAL);
        await().until(() -> hasJob("n1", "backup", "completed") || hasJob("n2", "backup", "completed"));

        cluster.clock.advance(Duration.ofSeconds(1));
        cluster.node("n1").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.PUT_IF_ABSENT && name.contains("refused")) {
                    throw MemoryStore.refusal("403 AccessDenied");
                }
            }
        });
        cluster.node("n1").post("/backup", backupRequest("refused"));
        await().until(() -> hasPlanWith("403 AccessDenied"));
    }

    @Test
    void aBackupWhoseLastMemberStillWrites() throws Exception {
        start("backup");
        assertThat(cluster.node("n1").post("/backup", backupRequest("monday", OF_RULE)))
                .startsWith("200 ");
        CountDownLatch writes = new CountDownLatch(1);
        cluster.node("n3").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation != Operation.READ && PlainNames.of(name).equals("shard-2-upper-tuesday.pieces")) {
                    writes.countDown();
                    StoreHooks.awaitLatch(new CountDownLatch(1)); // until the node stops
                }
            }
        });
        cluster.node("n1").post("/backup?wait=0", backupRequest("tuesday", OF_RULE));
        await().until(() -> writes.getCount() == 0);
    }

    @Test
    void aRestoreThatWaitsForAStoppedMember() throws Exception {
        start("restore");
        backUp();
        cluster.node("n3").close();
        restoreUntilItWaits();
        assertThat(hasPlanWith("\"obstacles\":[{")).isFalse();
    }

    @Test
    void aRestoreThatWaitsForTheStoreOfAMember() throws Exception {
        start("obstacle");
        backUp();
        cluster.node("n3").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                throw new StoreException(StoreException.Kind.WAIT, "no answer within 60 s");
            }
        });
        restoreUntilItWaits();
        assertThat(hasPlanWith("\"obstacles\":[{")).isTrue();
    }

    private void backUp() {
        assertThat(cluster.node("n1").post("/backup", backupRequest("monday"))).startsWith("200 ");
    }

    private void restoreUntilItWaits() {
        TestCluster.Node coordinator = cluster.node("n1");
        String id = jobIdOf(coordinator.post("/restore", backupRequest("monday", "\"restore_mode\":\"overwrite\"")));
        await().until(() -> {
            cluster.clock.advance(Duration.ofMillis(500));
            JsonObject job = coordinator.job(id);
            return job.string("state").equals("pending") && job.longValue("waits") > 0;
        });
    }

    private boolean hasJob(String node, String type, String state) {
        return cluster.node(node).jobs(type).stream()
                .anyMatch(job -> job.string("state").equals(state));
    }

    private boolean hasPlanWith(String text) throws IOException {
        return cluster.plans.list().stream().anyMatch(plan -> new String(plan.content(), UTF_8).contains(text));
    }
}
