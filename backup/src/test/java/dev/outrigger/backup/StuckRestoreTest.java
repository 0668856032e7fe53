package dev.outrigger.backup;

import static dev.outrigger.backup.TestCluster.LOWER;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways out of a cluster's restore whose files the engine does not take. */
class StuckRestoreTest {

    @TempDir
    Path directory;

    private TestCluster cluster;
    private StuckRestore restore;

    @BeforeEach
    void start() throws IOException {
        cluster = new TestCluster(directory, builder -> builder);
        restore = new StuckRestore(cluster);
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    private void assertOldAndReady(String... members) throws IOException {
        for (String name : members) {
            TestCluster.Node node = cluster.node(name);
            await().until(() -> node.isReady() && node.tables.staged().isEmpty());
            assertThat(node.files(LOWER).values()).containsExactly("a at " + name, "b at " + name);
        }
    }

    private RestorePlan plan() throws IOException {
        return new RestorePlans(cluster.plans).list().plans().getFirst();
    }

    private void withdraw() throws IOException {
        restore.backUpAndBreak("n1", "n2", "n3");
        String job = restore.begin();
        restore.cancel(job);
        cluster.node("n1").await(job, "canceled");
        assertOldAndReady("n1", "n2", "n3");
    }

    @Test
    void filesThatOneMemberRefusesReplaceTheTableOnNone() throws IOException {
        restore.backUpAndBreak();
        cluster.node("n3").tables.setValidator(staged -> {
            assertThat(staged.shards().get(1).directory().resolve("b")).hasContent("b at n2");
            throw new IllegalArgumentException("canary");
        });

        JsonObject job = cluster.node("n1").await(jobIdOf(restore.request("n1")), "failed");

        assertThat(job.string("last_error"))
                .contains("n3", "refuses the files of table lower", "IllegalArgumentException")
                .doesNotContain("canary");
        assertOldAndReady("n1", "n2", "n3");
    }

    @Test
    void theJobAndEveryMemberNameWhoIsBehindTheErrorAndTheWayOut() {
        restore.backUpAndBreak("n2", "n3");
        String job = restore.begin();

        List<String> parts = List.of(
                "n2, n3",
                "could not put table lower in place (IllegalStateException)",
                "cancel the restore's job on member n1, and then restore a backup with the restore_mode overwrite");
        restore.advanceUntil(() -> parts.stream()
                .allMatch(
                        cluster.node("n1").job(job).optionalString("last_error").orElse("")::contains));
        for (TestCluster.Node node : cluster.nodes.values()) {
            await().untilAsserted(() ->
                    assertThat(restore.statusOf(node.name)).contains(parts).doesNotContain("canary"));
            assertThat(TestNode.json(node.get("/backups"))
                            .object("partial_restore")
                            .string("message"))
                    .contains(parts);
        }
        assertThat(restore.request("n2")).startsWith("409").contains(parts);
    }

    @Test
    void aCancelEndsARestoreThatNoMemberCanCommit() throws IOException {
        withdraw();

        await().until(() -> restore.statusOf("n2").isEmpty());
        assertThat(cluster.node("n2").post("/backup", backupRequest("b2"))).startsWith("200 ");
        await().untilAsserted(() -> assertThat(TestNode.awaitResponse(cluster.node("n1")
                        .send(Method.DELETE, "/backups/b1?location=" + TestCluster.TEST_LOCATION, "")))
                .startsWith("20"));
    }

    @Test
    void aSilentMemberKeepsACanceledRestoreFromEndingAndDoesNotCommitWhenItReturns() throws Exception {
        restore.backUpAndBreak("n1", "n2", "n3");
        String job = restore.begin();
        cluster.node("n3").close();

        restore.cancel(job);

        JsonObject ended = restore.awaitEnd(job);
        assertThat(ended.string("state")).isEqualTo("failed");
        assertThat(ended.string("last_error")).contains("members may still switch", "n3", "remove it from the cluster");
        assertThat(cluster.node("n1").isReady()).isFalse();
        restore.repairAll();
        cluster.node("n3").start();
        assertOldAndReady("n1", "n2", "n3");
    }

    @Test
    void aRunningCommitKeepsACanceledRestoreFromEndingAndAllFollowIfItSucceeds() throws Exception {
        restore.backUpAndBreak("n1", "n2");
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger commits = new AtomicInteger();
        cluster.node("n3").tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    commits.incrementAndGet();
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        String job = jobIdOf(restore.request("n1"));
        await().until(() -> commits.get() == 1);

        restore.cancel(job);

        await().until(() -> plan().table(LOWER).orElseThrow().members().values().stream()
                        .filter(member -> member.gaveUp())
                        .count()
                == 2);
        assertThat(restore.awaitEnd(job).string("state")).isEqualTo("failed");
        assertThat(cluster.node("n1").isReady()).isFalse();
        restore.repairAll();
        release.countDown();
        restore.advanceUntil(() -> cluster.plans.ofJobs().isEmpty());
        restore.assertRestored();
    }

    @Test
    void aRestoreSupersedesACanceledOneThatOnlySomeMembersHave() throws IOException {
        restore.backUpAndBreak("n3");
        String job = restore.begin();

        restore.cancel(job);

        JsonObject result = restore.awaitEnd(job).object("result");
        assertThat(result.string("status")).isEqualTo("partial");
        assertThat(result.objects("tables").getFirst().string("error"))
                .contains("n3", "IllegalStateException", "overwrite");
        assertThat(cluster.node("n3").isReady()).isFalse();
        // It takes the files of the next restore, but still not those of the first.
        cluster.node("n3").tables.setValidator(staged -> restore.repairAll());
        restore.restoreAgain();
    }

    @Test
    void aPlanThatAnEarlierReleaseHasLeftStuckIsCanceled() throws IOException {
        restore.backUpAndBreak("n3");
        String job = restore.begin();
        restore.cancel(job);
        restore.awaitEnd(job);
        PlanStore.StoredPlan stored = cluster.plans.read(plan().restore()).orElseThrow();
        String canceled = new String(stored.content(), UTF_8);
        assertThat(canceled).contains(",\"phase\":\"canceled\"");

        byte[] earlier = canceled.replace(",\"phase\":\"canceled\"", "").getBytes(UTF_8);
        assertThat(cluster.plans.write(stored.restore(), stored.version(), earlier))
                .isPresent();

        await().until(() -> plan().isCanceled());
    }

    @Test
    void aPlanStoreThatThrowsUncheckedExceptionsOnlyDelaysTheJob() throws IOException {
        restore.backUpAndBreak("n3");
        String job = restore.begin();
        cluster.plans.setListener(new StepListener() {
            @Override
            public void before(String step) {
                throw new IllegalStateException("canary");
            }
        });

        restore.advanceUntil(() -> cluster.node("n1")
                .job(job)
                .optionalString("last_error")
                .orElse("")
                .contains("(PlanStore) does not answer"));

        cluster.plans.setListener(StepListener.NONE);
        restore.repairAll();
        assertThat(restore.awaitEnd(job).string("state")).isEqualTo("completed");
    }

    @Test
    void aMemberThatSwitchesAfterAllHaveGivenUpIsUnreadyUntilTheNextRestore() throws Exception {
        withdraw();
        await().until(() -> plan().isRetired());
        Path table = directory.resolve("n3/tables/lower");
        cluster.node("n3").close();
        TestFiles.write(table.resolve(plan().restore().value()).resolve("shards/0/a"), "late");
        TestFiles.replace(table.resolve("current"), plan().restore().value());

        cluster.node("n3").start();

        await().untilAsserted(
                        () -> assertThat(restore.statusOf("n1")).contains("was replaced on n3 after", "overwrite"));
        assertThat(cluster.node("n3").isReady()).isFalse();
        assertThat(cluster.node("n1").isReady()).isTrue();
        String backup = jobIdOf(cluster.node("n1").post("/backup?wait=0", backupRequest("mixed")));
        await().untilAsserted(() -> assertThat(cluster.node("n1")
                        .job(backup)
                        .optionalString("last_error")
                        .orElse(""))
                .contains("not finished on n3", "overwrite"));
        restore.cancel(backup);
        cluster.node("n1").await(backup, "canceled");
        restore.repairAll();
        restore.restoreAgain();
    }

    @Test
    void replacedFilesThatCannotBeRemovedHoldUpNoBackupAndNoRestore() {
        restore.backUpAndBreak();
        cluster.node("n3").tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("drop") || step.equals("abort")) {
                    throw new IOException("canary");
                }
            }
        });

        cluster.node("n1").await(jobIdOf(restore.request("n1")), "completed");

        await().untilAsserted(() -> assertThat(cluster.node("n3")
                        .sidecar
                        .checks
                        .get("backup-upkeep")
                        .check()
                        .message()
                        .orElse(""))
                .contains("Cannot remove the files that restore"));
        assertThat(cluster.node("n1").post("/backup", backupRequest("b2"))).startsWith("200 ");
        cluster.node("n2").await(jobIdOf(restore.request("n2")), "completed");
    }
}
