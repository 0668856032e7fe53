package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a cluster, each member tests the restore of the shards that it leads. */
@Tag("integration")
class ClusterTestRestoreTest {

    private static final String LOCATION = "{\"location\":\"" + TestCluster.TEST_LOCATION + "\"}";

    @TempDir
    Path directory;

    private TestCluster cluster;
    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Throttle slow = Throttle.NONE;

    @BeforeEach
    void backUp() throws Exception {
        Throttle throttle = Throttle.unless(busy::get).and(bytes -> slow.delay(bytes));
        cluster = new TestCluster(directory, builder -> builder.throttle(throttle));
        cluster.nodes.values().forEach(node -> node.tables.allowTestRestores());
        assertThat(cluster.node("n1").post("/backup", backupRequest("b1"))).startsWith("200 ");
    }

    @AfterEach
    void close() throws Exception {
        release.countDown();
        cluster.close();
    }

    private String prove() {
        return jobIdOf(cluster.node("n1").post("/backups/b1/prove", LOCATION));
    }

    private void assertThatNothingIsLeft() throws IOException {
        for (TestCluster.Node node : cluster.nodes.values()) {
            assertThat(node.tables.leftovers()).as(node.name).isEmpty();
            assertThat(node.files(TestCluster.UPPER)).isEqualTo(Map.of("shards/2/c", "c at " + node.name));
        }
    }

    @Test
    void eachMemberProvesTheShardsThatItLeads() throws Exception {
        JsonObject result = cluster.node("n1").await(prove(), "completed").object("result");
        assertThat(result.string("proven_by")).isEqualTo("restore");
        assertThat(result.longValue("compared_shards")).isEqualTo(3);
        for (TestCluster.Node node : cluster.nodes.values()) {
            assertThat(node.jobs("prove-shards")).as(node.name).hasSize(1);
            assertThat(node.isReady()).isTrue();
        }
        assertThatPartsAreBelowTheirJobs();
        assertThatNothingIsLeft();
        assertThat(cluster.node("n3").get("/backups?location=" + TestCluster.TEST_LOCATION))
                .contains("\"proven_by\":\"restore\"");
    }

    /** Otherwise a test restore at a low rate would look as if it hung. */
    @Test
    void theProgressMovesBeforeAMemberHasEnded() {
        Set<Thread> begun = ConcurrentHashMap.newKeySet();
        slow = Throttle.unless(() -> !begun.add(Thread.currentThread()));

        String job = prove();

        Awaitility.await()
                .until(() -> cluster.node("n1").job(job).object("progress").longValue("done_bytes") > 0);
        assertThat(cluster.node("n1").job(job).object("progress").longValue("done_shards"))
                .isZero();
    }

    private void assertThatPartsAreBelowTheirJobs() {
        List<JsonObject> main = jobs("n1", "main");
        assertThat(main).extracting(job -> job.string("type")).containsExactly("prove", "backup");
        for (JsonObject job : main) {
            assertThat(job.string("backup_id")).isEqualTo("b1");
            assertThat(job.objects("parts").stream().map(part -> part.string("id")))
                    .isNotEmpty()
                    .containsExactlyElementsOf(jobs("n1", "part").stream()
                            .filter(part -> part.string("parent_id").equals(job.string("id")))
                            .map(part -> part.string("id"))
                            .toList());
        }
        assertThat(jobs("n2", "main")).isEmpty();
        assertThat(jobs("n2", "background"))
                .extracting(job -> job.string("type"))
                .contains("prove-shards", "backup-shards");
    }

    private List<JsonObject> jobs(String member, String role) {
        String answer = cluster.node(member).get("/jobs?role=" + role);
        return JsonReader.object(answer.substring("200 ".length()).getBytes(StandardCharsets.UTF_8))
                .objects("jobs");
    }

    @Test
    void theNewLeaderProvesTheShardsOfADeadMember() throws Exception {
        cluster.node("n3").reachable = false;
        String job = prove();
        Awaitility.await()
                .until(() -> cluster.node("n1").job(job).string("state").equals("running"));
        cluster.leaders.put(2, "n2");
        Awaitility.await().until(() -> {
            cluster.clock.advance(Duration.ofSeconds(3));
            return cluster.node("n1").job(job).string("state").equals("completed");
        });
        assertThatNothingIsLeft();
    }

    @Test
    void theEndOfARestoreDoesNotRemoveWhatATestRestoreHasStaged() throws Exception {
        cluster.node("n3").store.setHook(StoreHooks.blockingReads("shard-2", release));
        String job = prove();
        Awaitility.await().until(() -> !cluster.node("n3").tables.staged().isEmpty());
        String restore = jobIdOf(cluster.node("n2")
                .post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\",\"table_names\":[\"lower\"]")));
        cluster.node("n2").await(restore, "completed");
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
        release.countDown();
        assertThat(cluster.node("n1").await(job, "completed").object("result").string("proven_by"))
                .isEqualTo("restore");
        assertThatNothingIsLeft();
    }

    @Test
    void aRestoreStopsTheTestRestoreOfAllMembersUntilItHasEnded() throws Exception {
        busy.set(true);
        String job = prove();
        Awaitility.await().until(() -> !cluster.node("n3").tables.staged().isEmpty());
        String restore =
                jobIdOf(cluster.node("n2").post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        assertThat(cluster.node("n1").await(job, "pending").string("last_error"))
                .isEqualTo("A restore has priority. This job begins again by itself after it.");
        busy.set(false);
        cluster.node("n2").await(restore, "completed");
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
        cluster.clock.advance(Duration.ofMinutes(1));
        cluster.node("n1").post("/gc?dry_run=true", LOCATION); // wakes the queue
        assertThat(cluster.node("n1").await(job, "completed").object("result").string("proven_by"))
                .isEqualTo("restore");
        for (TestCluster.Node node : cluster.nodes.values()) {
            assertThat(node.tables.leftovers()).as(node.name).isEmpty();
        }
    }

    @Test
    void damageOnOneMemberIsAFailureOfTheWholeTestRestore() throws Exception {
        cluster.node("n3").tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("rehearse")) {
                    throw new IOException("canary");
                }
            }
        });
        assertThat(cluster.node("n1").await(prove(), "failed").string("last_error"))
                .isEqualTo(
                        "Member n3 could not do its part. Table upper has failed the test restore. It could not be written or opened beside the live tables. "
                                + TableException.SEE_LOG);
        cluster.node("n3").tables.setListener(StepListener.NONE);
        assertThatNothingIsLeft();
    }
}
