package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One member gets the request for a restore while another one coordinates a backup that has one of the two shards of a table. */
@Tag("integration")
class ClusterRestoreDuringBackupTest {

    @TempDir
    Path directory;

    private final HeldSnapshot secondShard = new HeldSnapshot(1);
    private UnaryOperator<BackupsBuilder> settings = builder -> builder;
    private TestCluster cluster;
    private TestCluster.Node n1;
    private TestCluster.Node n3;

    @BeforeEach
    void backUpAndWrite() throws IOException {
        cluster = new TestCluster(directory, builder -> settings.apply(builder));
        n1 = cluster.node("n1");
        n3 = cluster.node("n3");
        assertThat(n1.post("/backup", backupRequest("yesterday"))).startsWith("200 ");
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.tables.put("lower", Map.of("0/a", "a today", "1/b", "b today"));
        }
        cluster.node("n2").tables.setListener(secondShard);
    }

    @AfterEach
    void close() throws Exception {
        secondShard.release();
        cluster.close();
    }

    private String backUp() {
        String job = jobIdOf(n1.post("/backup?wait=0", backupRequest("safety")));
        secondShard.awaitReached();
        return job;
    }

    private String restore() {
        return n3.post("/restore", backupRequest("yesterday", "\"restore_mode\":\"overwrite\""));
    }

    private String restoreBehind(String backup) {
        String response = restore();
        assertThat(response).startsWith("202 ").contains(backup + " on member n1");
        String job = jobIdOf(response);
        await().until(() -> n3.job(job).optionalString("last_error").orElse("").contains(backup));
        return job;
    }

    private Collection<String> storedRows(String id) throws Exception {
        return cluster.stored(id).contents().get(TestCluster.LOWER).values();
    }

    private long claimVersion(String job) throws IOException {
        return cluster.plans
                .read(new RestoreId("clock-backup-" + job))
                .orElseThrow()
                .version();
    }

    private void passTimeUntil(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(25)).until(() -> {
            cluster.clock.advance(Duration.ofSeconds(1));
            return condition.call();
        });
    }

    @Test
    void allMembersWaitBeyondTheMemberTimeoutAndALaterBackupWaitsForThem() throws Exception {
        String backup = backUp();
        String restore = restoreBehind(backup);
        String later = jobIdOf(n3.post("/backup?wait=0", backupRequest("later")));
        long version = claimVersion(backup);
        passTimeUntil(() -> claimVersion(backup) > version + 6);
        assertThat(n3.files(TestCluster.LOWER)).containsValue("a today");
        assertThat(n3.job(later).string("last_error")).contains(restore);

        secondShard.release();

        n3.await(restore, "completed");
        n3.await(later, "completed");
        assertThat(storedRows("safety")).contains("a today", "b today");
        assertThat(storedRows("later")).contains("a at n1", "b at n2");
        await().until(() -> cluster.plans.ofJobs().isEmpty());
    }

    @Test
    void aTableWhoseBackupFailsIsLeftAloneUntilTheRequestIsRepeated() throws Exception {
        String backup = backUp();
        String restore = restoreBehind(backup);

        cluster.leaders.remove(1);
        secondShard.fail();
        passTimeUntil(() -> n1.job(backup).string("state").equals("completed"));

        JsonObject result = n3.await(restore, "completed").object("result");
        assertThat(result.string("status")).isEqualTo("partial");
        assertThat(result.objects("tables").get(0).string("error")).contains("was not restored, since", backup);
        assertThat(n3.files(TestCluster.LOWER)).containsValue("a today");
        n3.await(jobIdOf(restore()), "completed");
        assertThat(n3.files(TestCluster.LOWER)).containsValue("a at n1");
    }

    @Test
    void aMemberThatCannotTellTheOthersOfABackupRefusesIt() {
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                throw new IOException("no majority");
            }
        });

        assertThat(n1.post("/backup?wait=0", backupRequest("safety")))
                .startsWith("503 ")
                .contains("PlanStore");
        assertThat(n1.jobs("backup")).hasSize(1);
    }

    @Test
    void aBackupWhoseClaimCannotBeWrittenIsRefusedAndCanBeRequestedAgain() throws Exception {
        secondShard.release();
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("write plan")) {
                    throw new IOException("no majority");
                }
            }
        });

        assertThat(n1.post("/backup?wait=0", backupRequest("safety")))
                .startsWith("503 ")
                .contains("PlanStore");
        n1.await(n1.jobs("backup").get(0).string("id"), "canceled");

        cluster.plans.setListener(StepListener.NONE);
        assertThat(n1.post("/backup", backupRequest("safety"))).startsWith("200 ");
    }

    @Test
    void aWaitingBackupNamesTheMemberThatHasNotSwitched() {
        cluster.node("n2").tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    throw new IOException("not yet");
                }
            }
        });
        restore();
        await().until(() -> n3.files(TestCluster.LOWER).containsValue("a at n1"));

        String backup = jobIdOf(n1.post("/backup?wait=0", backupRequest("later")));

        assertThat(await().until(() -> n1.job(backup), job -> job.longValue("waits") > 0)
                        .string("last_error"))
                .contains("not finished on", "n2", "start it or remove it", "cancel the restore's job on member n3");
    }

    @Test
    void cancelingTheBackupReleasesTheRestore() throws Exception {
        String backup = backUp();
        String restore = restoreBehind(backup);

        n1.post("/jobs/" + backup + "/cancel", "{}");

        assertThat(n3.await(restore, "completed").object("result").string("status"))
                .isEqualTo("completed");
    }

    @Test
    void aSilentCoordinatorReleasesTheRestoreAndCannotFinishItsBackup() throws Exception {
        String backup = backUp();
        n1.close();
        secondShard.release();
        cluster.members.remove("n1");
        Instant start = cluster.clock.instant();
        String restore = restoreBehind(backup);

        passTimeUntil(() -> n3.job(restore).string("state").equals("completed"));

        assertThat(cluster.clock.instant())
                .isAfter(start.plus(PeerAccess.of(PeerCredentials.none()).memberTimeout()));
        cluster.members.add("n1");
        assertThat(n1.start().await(backup, "failed").string("last_error")).contains("discarded");
    }

    @Test
    void aScheduledBackupPassesARestoreWhoseDownloadsHang() throws Exception {
        secondShard.release();
        settings = builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).backupEvery(Duration.ofHours(1), Duration.ZERO));
        n1.close();
        n1.start();
        String restore;
        try (Hang hang = Hang.at(MemoryStore.Operation.READ, "shard-")) {
            cluster.nodes.values().forEach(node -> node.store.setHook(hang));
            restore = jobIdOf(restore());
            passTimeUntil(() -> n3.job(restore).longValue("waits") > 0);

            cluster.clock.advance(Duration.ofHours(1));
            n1.post("/gc?dry_run=true", "{\"location\":\"" + TEST_LOCATION + "\"}"); // Wakes the queue.

            await().until(() -> n1.jobs("backup").size() == 2);
            n1.await(n1.jobs("backup").get(0).string("id"), "completed");
        }
        n3.await(restore, "completed");
    }

    @Test
    void aScheduledBackupBeginsAgainAndReusesNoShard() throws Exception {
        settings = builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).backupEvery(Duration.ofHours(1), Duration.ZERO));
        n1.close();
        n1.start();
        cluster.clock.advance(Duration.ofHours(1));
        n1.post("/gc?dry_run=true", "{\"location\":\"" + TEST_LOCATION + "\"}"); // Wakes the queue.
        secondShard.awaitReached();
        String overtaken = n1.jobs("backup").get(0).string("id");

        n3.await(jobIdOf(restore()), "completed");
        secondShard.release();

        n1.await(overtaken, "failed");
        JsonObject successor = n1.await(n1.jobs("backup").get(0).string("id"), "completed");
        assertThat(storedRows(successor.object("result").string("backup_id"))).contains("a at n1", "b at n2");
    }
}
