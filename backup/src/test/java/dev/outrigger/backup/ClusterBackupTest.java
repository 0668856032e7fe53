package dev.outrigger.backup;

import static dev.outrigger.backup.TestCluster.LOWER;
import static dev.outrigger.backup.TestCluster.UPPER;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three complete nodes that back up and restore together, used through their routes. */
@Tag("integration")
class ClusterBackupTest {

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void open() throws Exception {
        cluster = new TestCluster(directory, builder -> builder);
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private TestCluster.Node node(String name) {
        return cluster.node(name);
    }

    private void awaitEverywhere(String content) {
        Awaitility.await().untilAsserted(() -> {
            for (TestCluster.Node node : cluster.nodes.values()) {
                assertThat(node.files(UPPER)).as(node.name).isEqualTo(Map.of("shards/2/c", content));
            }
        });
    }

    @Test
    void aBackupThroughAnyNodeIsWrittenByTheLeadersOfTheShards() throws Exception {
        String response = node("n2").post("/backup", backupRequest("b1"));
        assertThat(response).startsWith("200 {\"backup_id\":\"b1\",");
        assertThat(json(response).string("status")).isEqualTo("completed");
        assertThat(cluster.stored("b1").manifest().orElseThrow().tables().stream()
                        .flatMap(table -> table.shards().stream()))
                .extracting(ManifestShard::node)
                .containsExactly("n1", "n2", "n3");
        assertThat(cluster.stored("b1").manifest().orElseThrow().tables().stream()
                        .flatMap(table -> table.shards().stream()))
                .extracting(ManifestShard::describe)
                .containsExactly("0 (part-0)", "1 (part-1)", "2 (part-2)");
        assertThat(cluster.stored("b1").contents())
                .isEqualTo(Map.of(LOWER, Map.of("0/a", "a at n1", "1/b", "b at n2"), UPPER, Map.of("2/c", "c at n3")));
        assertThat(cluster.stored("b1").manifest().orElseThrow().tables())
                .extracting(ManifestTable::snapshotAt)
                .containsOnly(Optional.of(cluster.clock.instant()));
        assertThat(cluster.stored("b1").isLocked()).isFalse();
        JsonObject job = node("n3").jobs("backup-shards").get(0);
        assertThat(job.string("state")).isEqualTo("completed");
        assertThat(job.object("result").objects("shards").get(0).string("node")).isEqualTo("n3");
    }

    @Test
    void aRestoreReachesAllNodes() throws Exception {
        node("n1").post("/backup", backupRequest("b1"));
        String response = node("n2").post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\""));
        assertThat(response).startsWith("202 ");
        JsonObject job = node("n2").await(jobIdOf(response), "completed");
        assertThat(job.object("result").string("status")).isEqualTo("completed");
        assertThat(job.object("progress").longValue("total_shards")).isEqualTo(9);
        for (TestCluster.Node node : cluster.nodes.values()) {
            assertThat(node.files(LOWER))
                    .as(node.name)
                    .isEqualTo(Map.of("shards/0/a", "a at n1", "shards/1/b", "b at n2"));
            assertThat(node.files(UPPER)).as(node.name).isEqualTo(Map.of("shards/2/c", "c at n3"));
            assertThat(node.tables.leftovers()).as(node.name).isEmpty();
        }
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
        Awaitility.await().until(() -> node("n3").isReady());
    }

    @Test
    void aMemberContinuesItsWorkWhenTheClockIsSet() throws Exception {
        node("n3").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == Operation.CREATE) {
                    cluster.clock.jump(Duration.ofDays(1));
                }
            }
        });
        assertThat(node("n1").post("/backup", backupRequest("b1"))).startsWith("200 ");
        assertThat(node("n3").jobs("backup-shards")).hasSize(1);
    }

    @Test
    void aRestoreThatFailedForAMomentIsNotDelayedByAClockThatIsSetBack() throws Exception {
        node("n1").post("/backup", backupRequest("b1"));
        CountDownLatch failed = new CountDownLatch(1);
        node("n3").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                failed.countDown();
                throw new StoreException(StoreException.Kind.WAIT, new Diagnosis("no answer", ""), "canary", null);
            }
        });
        String job = jobIdOf(node("n1").post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        failed.await();
        node("n3").store.setHook(StoreHooks.NONE);
        Awaitility.await().until(() -> {
            cluster.clock.jump(Duration.ofDays(-1));
            cluster.clock.advance(Duration.ofSeconds(2));
            return node("n1").job(job).string("state").equals("completed");
        });
    }

    @Test
    void aCoordinatorThatWasDownReadsTheOutcomeLater() throws Exception {
        node("n1").post("/backup", backupRequest("b1"));
        node("n3").close();
        String job = jobIdOf(node("n1").post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        Awaitility.await().until(() -> node("n1").job(job).object("progress").longValue("done_shards") == 6);
        node("n1").close();
        node("n3").start();
        Awaitility.await().until(() -> node("n3").files(UPPER).equals(Map.of("shards/2/c", "c at n3")));
        assertThat(cluster.plans.ofJobs()).hasSize(1);
        node("n1").start();
        assertThat(node("n1").await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
        awaitEverywhere("c at n3");
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
    }

    @Test
    void aCanceledRestoreChangesNoNode() throws Exception {
        node("n1").post("/backup", backupRequest("b1"));
        node("n3").close();
        String job = jobIdOf(node("n1").post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
        node("n1").await(job, "running");
        assertThat(node("n1").post("/jobs/" + job + "/cancel", "")).startsWith("200 ");
        node("n1").await(job, "canceled");
        Awaitility.await().until(() -> cluster.plans.ofJobs().isEmpty());
        for (TestCluster.Node node : cluster.nodes.values()) {
            assertThat(node.files(UPPER)).isEqualTo(Map.of("shards/2/c", "c at " + node.name));
        }
        node("n3").start();
        Awaitility.await().until(() -> node("n2").tables.leftovers().isEmpty());
    }

    @Test
    void aCanceledBackupIsCanceledOnTheMembersAndLeavesNothing() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        node("n2").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.CREATE) {
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        String job = jobIdOf(node("n1").post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await().until(() -> !node("n2").jobs("backup-shards").isEmpty());
        assertThat(node("n1").post("/jobs/" + job + "/cancel", "")).startsWith("200 ");
        node("n1").await(job, "canceled");
        release.countDown();
        node("n2").await(node("n2").jobs("backup-shards").get(0).string("id"), "canceled");
        assertThat(cluster.stored("b1").namesWithoutTombstone()).isEmpty();
        assertThat(cluster.stored("b1").unfinished()).isZero();
    }

    @Test
    void theProgressHasTheSizeOfWhatAllMembersWrite() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        node("n2").store.setHook(StoreHooks.blocking(Operation.COMMIT, "shard", release));
        String job = jobIdOf(node("n1").post("/backup?wait=0", backupRequest("b1", "\"table_names\":[\"lower\"]")));
        Awaitility.await()
                .until(() -> node("n1")
                        .job(job)
                        .object("progress")
                        .optionalLong("total_bytes")
                        .isPresent());
        JsonObject running = node("n1").job(job).object("progress");
        assertThat(running.longValue("total_shards")).isEqualTo(2);
        release.countDown();
        JsonObject ended = node("n1").await(job, "completed").object("progress");
        assertThat(ended.longValue("done_bytes")).isEqualTo(ended.longValue("total_bytes"));
    }

    @Test
    void aMemberDoesNotWriteAFinishedShardAgainIfTheCoordinatorWasRestarted() throws Exception {
        for (int shard = 0; shard < 2; shard++) {
            cluster.leaders.put(shard, "n1");
            DescriptionFiles.write(
                    directory.resolve("n1/tables/lower/by-hand"), new ShardDescription(shard, Optional.empty(), 5, 1));
        }
        CountDownLatch release = new CountDownLatch(1);
        List<String> created = new CopyOnWriteArrayList<>();
        List<String> committed = new CopyOnWriteArrayList<>();
        node("n1").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.CREATE) {
                    created.add(name.substring(0, 13));
                    if (name.startsWith("shard-1")) {
                        StoreHooks.awaitLatch(release);
                    }
                }
            }

            @Override
            public void after(Operation operation, String name) {
                if (operation == Operation.COMMIT) {
                    committed.add(name);
                }
            }
        });
        String job = jobIdOf(node("n3").post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await().until(() -> !committed.isEmpty());
        node("n3").close();
        node("n3").start();
        Awaitility.await().until(() -> node("n1").jobs("backup-shards").size() == 2);
        release.countDown();
        assertThat(node("n3").await(job, "completed").object("result").string("status"))
                .isEqualTo("completed");
        assertThat(created).containsExactlyInAnyOrder("shard-0-lower", "shard-1-lower", "shard-1-lower");
        assertThat(cluster.stored("b1").contents().get(LOWER)).containsValues("a at n1", "b at n1");
    }

    @Test
    void theNewLeaderReplacesADeadMember() throws Exception {
        node("n3").reachable = false;
        String job = jobIdOf(node("n1").post("/backup?wait=0", backupRequest("b1")));
        Awaitility.await()
                .until(() -> node("n1")
                        .job(job)
                        .object("progress")
                        .optionalString("phase")
                        .equals(Optional.of("table upper: no answer from member n3")));
        cluster.leaders.put(2, "n1");
        Awaitility.await().until(() -> {
            cluster.clock.jump(Duration.ofDays(-1));
            cluster.clock.advance(Duration.ofSeconds(3));
            return node("n1").job(job).string("state").equals("completed");
        });
        assertThat(cluster.stored("b1").contents().get(UPPER)).isEqualTo(Map.of("2/c", "c at n1"));
    }

    @Test
    void aMemberRejectsUnknownBackupsAndLocationsOutsideItsRoots() {
        String forged = "{\"order_id\":\"o\",\"backup_id\":\"b1\",\"location\":\"%s\",\"token\":\"t\",\"run\":\"r\","
                + "\"created_at\":\"2026-11-01T02:03:04Z\",\"table\":\"lower\",\"shards\":[0]}";
        assertThat(node("n1").postAsMember("/backup/shards", forged.formatted(TestCluster.TEST_LOCATION)))
                .startsWith("409 ");
        assertThat(node("n1").postAsMember("/backup/shards", forged.formatted("s3://elsewhere/x")))
                .startsWith("403 ");
        assertThat(node("n1").postAsMember("/backup/shards", forged.formatted("nowhere")))
                .startsWith("400 ");
        assertThat(node("n1").postAsMember("/backup/shards", "{}")).startsWith("400 ");
        assertThat(node("n1").jobs("backup-shards")).isEmpty();
    }

    @Test
    void aMemberStopsItsWorkForADeadCoordinator() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        node("n2").store.setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.CREATE) {
                    StoreHooks.awaitLatch(release);
                }
            }
        });
        node("n1").post("/backup?wait=0", backupRequest("b1"));
        Awaitility.await().until(() -> !node("n2").jobs("backup-shards").isEmpty());
        String job = node("n2").jobs("backup-shards").get(0).string("id");
        node("n2").reachable = false; // so it gets no message from any member
        cluster.clock.jump(Duration.ofDays(-1));
        cluster.clock.advance(Duration.ofSeconds(31));
        release.countDown();
        assertThat(node("n2").await(job, "failed").string("last_error"))
                .startsWith("This member has stopped its work, since it no longer heard from the coordinator.");
    }

    @Test
    void aSingleNodeHasNoRouteForShards() throws Exception {
        TestNode alone = new TestNode(directory.resolve("alone")).start();
        try {
            assertThat(alone.sidecar.paths()).noneMatch(path -> path.endsWith("/backup/shards"));
            assertThat(node("n1").sidecar.paths()).anyMatch(path -> path.endsWith("/backup/shards"));
        } finally {
            alone.close();
        }
    }
}
