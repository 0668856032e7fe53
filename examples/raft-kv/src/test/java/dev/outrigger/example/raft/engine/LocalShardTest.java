package dev.outrigger.example.raft.engine;

import static dev.outrigger.example.raft.engine.TestCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.example.raft.backup.ClusterRestoreTarget;
import dev.outrigger.example.raft.store.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkpoints of a shard, and the replacement of its data by a restore. Most tests use the same cluster, each with a restore of its own. */
@Tag("slow")
class LocalShardTest {

    private static final GroupName SHARD = GroupName.ofShard(0);
    private static final byte[] OLD = bytes("{b}old");
    private static final byte[] NEW = bytes("{b}new");

    private static final AtomicInteger RESTORES = new AtomicInteger();

    private static TestCluster cluster;

    private final RestoreId restore = new RestoreId("r-" + RESTORES.incrementAndGet());

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path shared) {
        cluster = TestCluster.ofThree(shared, builder -> builder.callTimeout(Duration.ofSeconds(20)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aCheckpointOnAnyNodeHasEveryWriteThatWasAcknowledged() throws IOException {
        for (int i = 0; i < 20; i++) {
            byte[] key = bytes("{b}" + i);
            cluster.nodes().get(i % 3).keys().set(key, bytes("v" + i), SetCondition.ALWAYS);
            RaftEngine other = cluster.nodes().get((i + 1) % 3);
            Path place = directory.resolve("checkpoint-" + i);

            ShardCheckpoint made = other.shard(0).checkpoint(place);

            assertThat(made.index()).isGreaterThan(0);
            assertThat(made.directory()).isEqualTo(place);
            assertThat(Checkpoints.get(place, key)).hasValue(bytes("v" + i));
        }
    }

    @Test
    void whatIsStagedEverywhereReplacesTheShardBetweenTwoWrites() throws IOException {
        ClusterKeys keys = cluster.node("n1").keys();
        keys.set(OLD, bytes("1"), SetCondition.ALWAYS);
        stage(cluster.nodes());

        cluster.followerOf(SHARD).shard(0).install(restore, LogPosition.NONE);
        keys.set(bytes("{b}after"), bytes("2"), SetCondition.ALWAYS);
        cluster.leaderOf(SHARD).shard(0).install(restore, LogPosition.NONE);

        assertThat(keys.get(OLD)).isEmpty();
        assertThat(keys.get(NEW)).hasValue(bytes("restored"));
        assertThat(keys.get(bytes("{b}after"))).hasValue(bytes("2"));
        await().untilAsserted(() -> assertThat(cluster.nodes())
                .allSatisfy(engine ->
                        assertThat(engine.shard(0).installedRestores()).first().isEqualTo(restore)));
        assertThat(cluster.nodes())
                .allSatisfy(engine ->
                        assertThat(engine.shard(1).installedRestores()).isEmpty());
    }

    @Test
    void aMemberWhoseCommitHasFailedCannotGiveUpAndFinishesWithoutTheLeader() throws Exception {
        stage(cluster.nodes());
        TableName table = new TableName("lower");
        RaftEngine follower = cluster.followerOf(SHARD);
        ClusterRestoreTarget target = new ClusterRestoreTarget(follower, directory);
        ShardDescription shard =
                new ShardDescription(0, Optional.empty(), LogPosition.NONE.index(), LogPosition.NONE.term());
        StagedTable staged = new StagedTable(
                restore,
                table,
                true,
                TableDescription.NONE,
                List.of(new StagedShard(shard, follower.shard(0).staging(restore))));
        assertThat(target.isInPlace(restore, table)).isFalse();

        Thread.currentThread().interrupt(); // Ends the wait for the leader, which has given up.
        assertThatThrownBy(() -> target.commit(staged)).isInstanceOfAny(InterruptedException.class, IOException.class);
        Thread.interrupted();

        assertThatThrownBy(() -> target.isInPlace(restore, table)).hasMessageContaining("is being replaced");
        target.commit(staged);
        assertThat(target.isInPlace(restore, table)).isTrue();
        target.drop(restore, table);
        assertThat(directory.resolve("commits")).isEmptyDirectory();
    }

    @Test
    void aShardThatWasReplacedStaysSoOverRestartsAndItsStagingGoesWithTheNextSnapshot() throws IOException {
        try (TestCluster own = TestCluster.ofThree(directory, builder -> builder.snapshotThreshold(50))) {
            own.node("n1").keys().set(OLD, bytes("1"), SetCondition.ALWAYS);
            stage(own.nodes());
            own.node("n1").shard(0).install(restore, LogPosition.NONE);
            own.stop("n1", "n2", "n3");
            own.startAll("n1", "n2", "n3");
            own.awaitLeaders();
            ClusterKeys keys = own.node("n2").keys();
            assertThat(keys.get(OLD)).isEmpty();
            assertThat(keys.get(NEW)).hasValue(bytes("restored"));

            List<byte[]> more =
                    IntStream.range(0, 120).mapToObj(i -> bytes("{b}" + i)).toList();
            TestCluster.setAll(keys, more, key -> bytes("v"));

            await().untilAsserted(() -> assertThat(List.of("n1", "n2", "n3"))
                    .allSatisfy(id -> assertThat(staging(own, id)).doesNotExist()));
            assertThat(keys.get(NEW)).hasValue(bytes("restored"));
            assertThat(keys.countKeys(0)).isEqualTo(121);
        }
    }

    @Test
    void aFollowerOnWhichNothingIsStagedIsHealedByTheLeader() throws IOException {
        cluster.node("n1").keys().set(OLD, bytes("1"), SetCondition.ALWAYS);
        RaftEngine bare = cluster.followerOf(SHARD);
        stage(cluster.nodes().stream().filter(engine -> engine != bare).toList());

        cluster.leaderOf(SHARD).shard(0).install(restore, LogPosition.NONE);
        cluster.node("n1").keys().set(bytes("{b}after"), bytes("2"), SetCondition.ALWAYS);

        awaitHealed(bare);
    }

    @Test
    void aReplicaOnWhichNotAllIsStagedYetIsHealedAsIfThereWereNothing() throws IOException {
        cluster.node("n1").keys().set(OLD, bytes("1"), SetCondition.ALWAYS);
        RaftEngine begun = cluster.followerOf(SHARD);
        stage(cluster.nodes().stream().filter(engine -> engine != begun).toList());
        Files.createDirectory(begun.shard(0).staging(restore));

        cluster.leaderOf(SHARD).shard(0).install(restore, LogPosition.NONE);
        cluster.node("n1").keys().set(bytes("{b}after"), bytes("2"), SetCondition.ALWAYS);

        awaitHealed(begun);
    }

    @Test
    void aLeaderOnWhichNothingIsStagedHandsOverAndIsHealed() throws IOException {
        cluster.node("n1").keys().set(OLD, bytes("1"), SetCondition.ALWAYS);
        RaftEngine bare = cluster.leaderOf(SHARD);
        stage(cluster.nodes().stream().filter(engine -> engine != bare).toList());

        bare.shard(0).install(restore, LogPosition.NONE);
        cluster.node("n1").keys().set(bytes("{b}after"), bytes("2"), SetCondition.ALWAYS);

        awaitHealed(bare);
        assertThat(TestCluster.view(bare, SHARD).role()).isEqualTo(DivisionRole.FOLLOWER);
    }

    @Test
    void whereNothingIsStagedAnywhereTheShardWaitsUntilItIs() throws Exception {
        Thread installer = new Thread(() -> cluster.node("n1").shard(0).install(restore, LogPosition.NONE));
        installer.start();
        await().untilAsserted(() -> assertThat(cluster.nodes())
                .allSatisfy(engine ->
                        assertThat(TestCluster.view(engine, SHARD).state()).isEqualTo(DivisionState.REPAIRING)));
        assertThat(TestCluster.view(cluster.node("n2"), GroupName.ofShard(1)).state())
                .isEqualTo(DivisionState.SERVING);

        stage(cluster.nodes());

        await().untilAsserted(() -> assertThat(cluster.nodes())
                .allSatisfy(engine ->
                        assertThat(engine.shard(0).installedRestores()).first().isEqualTo(restore)));
        installer.join();
        assertThat(cluster.node("n3").keys().get(NEW)).hasValue(bytes("restored"));
    }

    @Test
    void aReplicaThatWaitsToBeHealedDoesNotKeepItsEngineFromClosing() throws Exception {
        TestCluster own = TestCluster.ofThree(directory, builder -> builder.callTimeout(Duration.ofSeconds(2)));
        Thread installer = new Thread(() -> {
            try {
                own.node("n1").shard(0).install(restore, LogPosition.NONE);
            } catch (RuntimeException e) {
                assertThat(e).hasMessageContaining("shard-0");
            }
        });
        installer.start();
        await().until(() -> TestCluster.view(own.node("n2"), SHARD).state() == DivisionState.REPAIRING);
        installer.join();

        own.close();

        assertThat(own.node("n2").divisions()).extracting(DivisionView::state).containsOnly(DivisionState.CLOSED);
    }

    private void stage(List<RaftEngine> engines) throws IOException {
        for (RaftEngine engine : engines) {
            Path place = engine.shard(0).staging(restore);
            Path beside = place.resolveSibling("made-" + engine.membership().self());
            Checkpoints.make(beside, NEW, bytes("restored"));
            Files.move(beside, place);
        }
    }

    private Path staging(TestCluster own, String id) {
        return own.directoryOf(id).resolve("shards/0/staging").resolve(restore.value());
    }

    private void awaitHealed(RaftEngine bare) throws IOException {
        await().untilAsserted(() -> {
            assertThat(bare.shard(0).installedRestores()).first().isEqualTo(restore);
            assertThat(TestCluster.view(bare, SHARD).state()).isEqualTo(DivisionState.SERVING);
        });
        Path copy = directory.resolve("copy");
        bare.shard(0).checkpoint(copy);
        assertThat(Checkpoints.get(copy, OLD)).isEmpty();
        assertThat(Checkpoints.get(copy, NEW)).hasValue(bytes("restored"));
        assertThat(Checkpoints.get(copy, bytes("{b}after"))).hasValue(bytes("2"));
        assertThat(cluster.node("n1").keys().get(NEW)).hasValue(bytes("restored"));
    }
}
