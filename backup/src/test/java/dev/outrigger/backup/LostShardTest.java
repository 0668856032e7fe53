package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestCluster.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Some members of a cluster lose their disks. Unless a test says otherwise, only the leader has each shard.
 *
 * <pre>
 *   lower: shard 0 on n1, 1 on n2        upper: shard 2 on n3
 * </pre>
 */
@Tag("integration")
class LostShardTest {

    private static final String[] ALL = {"n1", "n2", "n3"};
    private static final String NO_NOTICE = "\"replacement\":null";

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void startTheCluster() throws Exception {
        cluster = new TestCluster(
                directory,
                builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(2)));
        cluster.leaders.forEach((shard, leader) -> cluster.replicas.put(shard, Set.of(leader)));
        awaitDecided(ALL);
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void stop(String... members) throws Exception {
        for (String member : members) {
            cluster.node(member).close();
        }
    }

    private void startWithNewDisks(String... members) throws Exception {
        cluster.clock.advance(Duration.ofSeconds(1));
        for (String member : members) {
            TestFiles.remove(directory.resolve(member + "-ops"));
            cluster.node(member).start();
        }
    }

    private void loseTheDisks(String... members) throws Exception {
        stop(members);
        startWithNewDisks(members);
    }

    private void restart(String... members) throws Exception {
        stop(members);
        for (String member : members) {
            cluster.node(member).start();
        }
    }

    private void backUp(String member, String... ids) {
        for (String id : ids) {
            cluster.clock.advance(Duration.ofSeconds(1));
            assertThat(cluster.node(member).post("/backup", backupRequest(id, "\"rule\":\"default\"")))
                    .startsWith("200 ");
        }
    }

    private void restore(String member, String id, String table) {
        TestCluster.Node node = cluster.node(member);
        String request = backupRequest(id, "\"restore_mode\":\"overwrite\",\"table_names\":[\"" + table + "\"]");
        node.await(jobIdOf(node.post("/restore", request)), "completed");
    }

    /** Returns the backups that the rule of a member leaves, the newest first. */
    private List<String> keptBy(String member) {
        TestCluster.Node node = cluster.node(member);
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        Awaitility.await()
                .until(() -> cluster.nodes.values().stream()
                        .filter(each -> each.reachable)
                        .flatMap(each -> each.jobs("gc").stream())
                        .allMatch(job -> job.optionalString("finished_at").isPresent()));
        return json(node.get("/backups?location=" + TEST_LOCATION)).objects("backups").stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    /** Does what the health monitor and time do, until the route of the notice gives a good answer on each member. */
    private void awaitAnswers(Consumer<String> assertion, String... members) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> {
                    cluster.clock.advance(Duration.ofSeconds(2));
                    for (String member : members) {
                        cluster.node(member).sidecar.checks.get("backup-state").check();
                    }
                    for (String member : members) {
                        assertion.accept(cluster.node(member).get("/replacement"));
                    }
                });
    }

    private void awaitAnswer(String part, String... members) {
        awaitAnswers(answer -> assertThat(answer).contains(part), members);
    }

    /** Waits until some members know whether their shards have survived. */
    private void awaitDecided(String... members) {
        awaitAnswers(answer -> assertThat(answer).doesNotContain("new_member"), members);
    }

    private void assertNothingIsLost() throws Exception {
        awaitDecided(ALL);
        backUp("n1", "next-1", "next-2");
        assertThat(keptBy("n1")).containsExactly("next-2", "next-1");
        assertThat(manifest("next-2")).contains("\"doubt\":\"none\"");
        assertThat(cluster.nodes.values())
                .allMatch(node -> node.get("/replacement").contains(NO_NOTICE));
        assertThat(records("hold")).isEmpty();
    }

    private String manifest(String id) throws IOException {
        ObjectName name = new BackupNames(new BackupId(id)).manifest();
        return new String(cluster.sharedStore.read(name, 100_000).orElseThrow(), UTF_8);
    }

    /** Returns the numbers of the holds or interim records: {@code 1}, or {@code 1~2} after a restore. */
    private List<String> records(String kind) throws IOException {
        String prefix = "cluster~" + kind + "~";
        return cluster.sharedStore.list(prefix, "", 10).stream()
                .map(found -> found.name().value().replace(prefix, "").replaceAll("\\b0+|\\.json", ""))
                .toList();
    }

    @Test
    void theBackupsOfALostShardStayUntilItsTableIsRestored() throws Exception {
        backUp("n1", "sunday", "monday");
        loseTheDisks("n2");
        backUp("n1", "empty-1", "empty-2", "empty-3"); // Before any search has run.

        assertThat(keptBy("n3")).containsExactly("empty-3", "empty-2", "monday", "sunday");
        awaitAnswer("from backup monday (", ALL);
        for (TestCluster.Node node : cluster.nodes.values()) {
            JsonObject notice = json(node.get("/replacement")).object("replacement");
            assertThat(notice.optionalStrings("lost_tables")).contains(List.of("lower"));
            assertThat(notice.string("message"))
                    .startsWith(
                            "The cluster may have lost shards of table lower: all members that held them have started")
                    .contains("If data is missing, restore only this table from backup monday (made ")
                    .contains("Its other shards go back to that backup too, and lose all later writes.");
            assertThat(node.sidecar.checks.get("backup-replacement").check().status())
                    .isEqualTo(HealthStatus.UNHEALTHY);
            assertThat(node.sidecar.gates).allMatch(ReadinessGate::isOpen);
        }

        restore("n3", "monday", "lower");
        awaitAnswer(NO_NOTICE, ALL);

        assertThat(keptBy("n1")).contains("monday");

        cluster.clock.advance(AFTER_RESTORE);
        backUp("n2", "real-1", "real-2");
        assertThat(keptBy("n2")).containsExactly("real-2", "real-1");
        assertThat(records("hold")).isEmpty();
        assertThat(records("interim")).isEmpty();
    }

    @Test
    void theBackupDuringWhichTheLossIsFoundMayBeEmpty() throws Exception {
        backUp("n1", "real");
        loseTheDisks("n3");
        backUp("n1", "empty");

        assertThat(manifest("empty")).contains("\"doubt\":\"new_data\"", "\"last_before_notice\":1");
    }

    @Test
    void onlyARestoreOfEachLostTableFromBeforeTheLossEndsTheNotice() throws Exception {
        backUp("n1", "real");
        loseTheDisks("n2", "n3");
        awaitAnswer("\"lost_tables\":[\"lower\",\"upper\"]", ALL);
        backUp("n1", "empty");
        cluster.sharedStore.putIfAbsent(new ObjectName("cluster~hold~000000000001"), new byte[0]); // As 0.7.0 does.

        restore("n1", "empty", "lower");
        restore("n1", "real", "upper");
        awaitAnswer("\"lost_tables\":[\"lower\"]", ALL);
        assertThat(records("hold")).containsExactly("1");

        restore("n2", "real", "lower");
        awaitAnswer(NO_NOTICE, ALL);
        assertThat(records("hold")).containsExactly("1~2");
    }

    @Test
    void aBackupAfterTheLossOfOneTableIsRealForAnother() throws Exception {
        backUp("n1", "january");
        loseTheDisks("n3");
        backUp("n1", "february", "march");
        loseTheDisks("n2");
        awaitAnswer("\"lost_tables\":[\"lower\",\"upper\"]", ALL);
        awaitAnswer("march (may be empty", ALL);

        restore("n1", "january", "upper");
        awaitAnswer("restore only this table from backup march (made ", ALL);

        restore("n1", "march", "lower");
        awaitAnswer(NO_NOTICE, ALL);
    }

    @Test
    void theNoticeOutlastsRestartsAndTheLossOfThePlanStore() throws Exception {
        backUp("n1", "real");
        loseTheDisks("n3");
        restart("n3"); // Before it has looked at its shards.
        awaitAnswer("from backup real (", ALL);

        stop(ALL);
        cluster.plans.remove(new RestoreId("clock-lineage"));
        for (String member : ALL) {
            cluster.node(member).start();
            assertThat(cluster.node(member).get("/replacement")).contains("\"lost_tables\":[\"upper\"]");
        }
        backUp("n2", "empty-1", "empty-2");
        assertThat(keptBy("n2")).contains("real");

        stop("n1");
        restore("n3", "real", "upper");
        cluster.node("n1").start();
        awaitAnswer(NO_NOTICE, ALL);
    }

    @Test
    void aShardThatIsLostAgainAfterItsRestoreRaisesTheNoticeAgain() throws Exception {
        backUp("n1", "real");
        loseTheDisks("n3");
        awaitAnswer("from backup real (", "n3");
        restore("n1", "real", "upper");
        awaitAnswer(NO_NOTICE, ALL);

        loseTheDisks("n3");
        backUp("n2", "empty-1", "empty-2");

        awaitAnswer("from backup real (", ALL);
        assertThat(keptBy("n1")).contains("real");
        assertThat(manifest("empty-1")).contains("\"last_before_notice\":1");
    }

    @Test
    void aMemberThatHasNotSeenTheNoticeDismissesItForAll() throws Exception {
        backUp("n1", "real");
        loseTheDisks("n3");
        awaitAnswer("from backup real (", "n3");

        assertThat(TestNode.responseText(cluster.node("n1").send(Method.DELETE, "/replacement", "")))
                .startsWith("204");

        awaitAnswer(NO_NOTICE, ALL);
        assertNothingIsLost();
    }

    @Test
    void aShardWithASurvivingReplicaIsNotLost() throws Exception {
        cluster.replicas.put(2, Set.of("n1", "n3"));
        backUp("n1", "real");
        loseTheDisks("n3");

        assertNothingIsLost();
    }

    @Test
    void theReplicasOfAShardCanGetNewDisksOneAfterTheOther() throws Exception {
        cluster.replicas.putAll(Map.of(1, Set.of("n2", "n3"), 2, Set.of("n2", "n3")));
        backUp("n1", "real");
        loseTheDisks("n2");
        awaitDecided("n2");
        loseTheDisks("n3");

        assertNothingIsLost();
    }

    @Test
    void theReplicasOfAShardCanGetNewDisksOneAfterTheOtherWhileTheStoreIsDown() throws Exception {
        cluster.replicas.putAll(Map.of(1, Set.of("n2", "n3"), 2, Set.of("n2", "n3")));
        backUp("n1", "real");
        stop("n2");
        cluster.node("n2").store.setHook(StoreHooks.failingAlways());
        startWithNewDisks("n2");
        awaitAnswer("\"older_members\":[\"n1\",\"n3\"]", "n2");
        loseTheDisks("n3");
        awaitDecided("n3");
        cluster.node("n2").store.setHook(StoreHooks.NONE);
        restart("n2");

        assertNothingIsLost();
    }

    @Test
    void aShardIsLostWhenItsLastReplicaReturnsWithANewDisk() throws Exception {
        cluster.replicas.putAll(Map.of(1, Set.of("n1", "n2"), 2, Set.of("n2", "n3")));
        backUp("n1", "real");
        stop("n2", "n3");
        startWithNewDisks("n2");
        awaitAnswer("{\"location\":\"" + TEST_LOCATION + "\",\"sequence\":1}", "n2");
        restart("n2");
        assertThat(cluster.node("n2").get("/replacement")).contains(NO_NOTICE);

        startWithNewDisks("n3");

        awaitAnswer("\"lost_tables\":[\"upper\"]", ALL);
        awaitDecided(ALL);
        backUp("n1", "empty");
        assertThat(manifest("empty")).contains("\"last_before_notice\":1");
    }

    @Test
    void aShardThatANewMemberLeadsIsLostIfNoOlderReplicaAnswers() throws Exception {
        cluster.replicas.putAll(Map.of(1, Set.of("n1"), 2, Set.of("n2", "n3")));
        cluster.leaders.put(1, "n1");
        backUp("n1", "real");
        stop("n2");
        loseTheDisks("n3");

        backUp("n1", "empty-1", "empty-2");

        assertThat(keptBy("n1")).contains("real");
        awaitAnswer("\"lost_tables\":[\"upper\"]", "n1", "n3");
        cluster.node("n2").start();
    }

    @Test
    void aNewMemberWritesNoShardWhileItsReplicasAreUnknown() throws Exception {
        backUp("n1", "real");
        cluster.replicas.put(2, Set.of());
        loseTheDisks("n3");
        TestCluster.Node n1 = cluster.node("n1");

        Response response = n1.send(Method.POST, "/backup", backupRequest("next"));

        awaitAnswers(any -> assertThat(TestNode.responseText(response)).isNotEqualTo("not yet"), "n1");
        assertThat(TestNode.responseText(response)).contains("its host cannot tell the replicas of table upper");
        assertThat(n1.get("/replacement")).contains(NO_NOTICE);
    }

    @Test
    void aShardThatHasMovedToAMemberWithANewDiskIsNotLost() throws Exception {
        cluster.replicas.put(2, Set.of("n2"));
        cluster.leaders.put(2, "n2");
        backUp("n1", "real");
        loseTheDisks("n3");
        cluster.replicas.put(2, Set.of("n3"));
        cluster.leaders.put(2, "n3");

        assertNothingIsLost();
    }

    @Test
    void aShardThatHasLeftAMemberBeforeItsDiskWasLostIsNotLostWhenItReturns() throws Exception {
        backUp("n1", "real");
        cluster.replicas.put(2, Set.of("n2"));
        loseTheDisks("n3");
        awaitDecided("n3");
        cluster.replicas.put(2, Set.of("n3"));
        restart("n3");

        assertNothingIsLost();
    }

    @Test
    void restartsLoseNoShard() throws Exception {
        backUp("n1", "real");
        restart(ALL);

        assertNothingIsLost();
    }

    @Test
    void theRestoreOfALostClusterLeavesNoNoticeAboutShards() throws Exception {
        backUp("n1", "real");
        loseTheDisks(ALL);
        awaitAnswer("If cluster has lost its tables, restore its backup real (", ALL);
        TestCluster.Node n2 = cluster.node("n2");
        n2.await(jobIdOf(n2.post("/restore", backupRequest("real", "\"restore_mode\":\"overwrite\""))), "completed");

        awaitDecided(ALL);
        awaitAnswer(NO_NOTICE, ALL);
    }

    @Test
    void aClusterThatSeemedNewNamesTheLostShardsWhenAnOlderMemberReturns() throws Exception {
        backUp("n1", "real");
        stop("n1");
        loseTheDisks("n2", "n3");
        awaitAnswer("If cluster has lost its tables, restore its backup real (", "n2", "n3");

        cluster.node("n1").start();

        awaitAnswer("restore only these tables from backup real (", ALL);
    }

    /** All shards have moved, so no loss of shards is noticed. */
    @Test
    void aClusterThatWasBackedUpWhileItSeemedNewKeepsItsRealBackupAfterAnOlderMemberReturns() throws Exception {
        backUp("n1", "real");
        stop("n1");
        cluster.leaders.putAll(Map.of(0, "n2", 1, "n3", 2, "n2"));
        cluster.leaders.forEach((shard, leader) -> cluster.replicas.put(shard, Set.of(leader)));
        loseTheDisks("n2", "n3");
        backUp("n2", "empty");

        cluster.node("n1").start();
        awaitAnswer(NO_NOTICE, ALL);
        backUp("n1", "next-1", "next-2");

        assertThat(keptBy("n1")).containsExactly("next-2", "next-1", "real");

        assertThat(TestNode.responseText(cluster.node("n1").send(Method.DELETE, "/replacement", "")))
                .startsWith("204");
        assertThat(keptBy("n1")).containsExactly("next-2", "next-1");
    }

    /** The root of this cluster shows the same files as its location, and n2 and n3 first look there after the backup. */
    @Test
    void aMemberDoesNotTakeItsOwnBackupInAMirrorForOneFromBeforeItsStart() throws Exception {
        loseTheDisks(ALL);
        backUp("n1", "first");

        assertNothingIsLost();
    }

    @Test
    void aNewMemberWritesNoShardWhileItCannotReadThePlanStore() throws Exception {
        backUp("n1", "real");
        AtomicBoolean isBehind = new AtomicBoolean(true);
        PlanStore plans = intercept(PlanStore.class, cluster.plans, method -> {
            if (isBehind.get()) {
                throw new IOException("not caught up");
            }
            return null;
        });
        replaceN3(plans, cluster.node("n3"));

        assertThat(cluster.node("n1").post("/backup", backupRequest("without-upper")))
                .contains("cannot reach the plan store or the other members");

        isBehind.set(false);
        awaitAnswer("restore only this table from backup real (", ALL);
    }

    @Test
    void aHostThatKnowsNoShardsYetHidesNoLoss() throws Exception {
        backUp("n1", "real");
        AtomicBoolean isLoading = new AtomicBoolean(true);
        ShardPlacement placement = intercept(
                ShardPlacement.class,
                cluster.node("n3"),
                method -> isLoading.get() && method.equals("shards") ? Set.of() : null);
        replaceN3(cluster.plans, placement);
        awaitAnswer("\"older_members\":[\"n1\",\"n2\"]", "n3");
        awaitAnswer("\"location\":\"" + TEST_LOCATION + "\",\"sequence\":1", "n3");
        keptBy("n3");

        isLoading.set(false);
        backUp("n1", "empty-1", "empty-2");

        assertThat(keptBy("n1")).contains("real");
        awaitAnswer("restore only this table from backup real (", ALL);
    }

    @Test
    void aPlanStoreThatHangsDoesNotHoldUpTheListOfBackups() throws Exception {
        whileThePlanStoreOfN2Hangs(
                n2 -> assertThat(n2.get("/backups?location=" + TEST_LOCATION)).startsWith("200 "));
    }

    @Test
    @Tag("slow")
    void aDismissalIsRefusedWhileThePlanStoreHangs() throws Exception {
        whileThePlanStoreOfN2Hangs(n2 -> assertThat(TestNode.responseText(n2.send(Method.DELETE, "/replacement", "")))
                .startsWith("503")
                .contains("not dismissed", "plan store"));
    }

    private void whileThePlanStoreOfN2Hangs(Consumer<TestCluster.Node> check) throws Exception {
        cluster.leaders.put(1, "n1");
        stop("n2");
        AtomicReference<CountDownLatch> answers = new AtomicReference<>(new CountDownLatch(0));
        PlanStore plans = intercept(PlanStore.class, cluster.plans, method -> {
            answers.get().await();
            return null;
        });
        start("n2", plans, cluster.node("n2"));
        answers.set(new CountDownLatch(1));
        try {
            backUp("n1", "real");
            check.accept(cluster.node("n2"));
        } finally {
            answers.get().countDown();
        }
    }

    private void replaceN3(PlanStore plans, ShardPlacement placement) throws Exception {
        stop("n3");
        TestFiles.remove(directory.resolve("n3-ops"));
        cluster.clock.advance(Duration.ofSeconds(1));
        start("n3", plans, placement);
    }

    private void start(String member, PlanStore plans, ShardPlacement placement) throws IOException {
        cluster.node(member)
                .start(builder -> builder.plans(plans)
                        .writer("cluster")
                        .cluster(placement, PeerAccess.of(PeerCredentials.none())));
    }

    private interface Interceptor {

        /** Returns null to let the call pass. */
        Object answer(String method) throws Exception;
    }

    private static <T> T intercept(Class<T> type, T target, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            Object answer = interceptor.answer(method.getName());
            return answer != null ? answer : method.invoke(target, args);
        }));
    }

    /** The sample of the optional field in a manifest. */
    @Test
    void aManifestIdentifiesTheReplicasOfEachShard() throws Exception {
        cluster.replicas.put(2, Set.of("n3", "n1"));
        backUp("n1", "real");

        assertThat(manifest("real")).contains("\"node\":\"n3\",\"replicas\":\"cefee9dc\"");
    }
}
