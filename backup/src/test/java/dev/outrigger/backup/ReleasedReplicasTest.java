package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.ReplicaCluster.NO_NOTICE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster notices and remembers the lost shards in the samples of {@link ReplicaSampleWriter}. Each test has a sample of its own. */
@ParameterizedClass
@MethodSource("origins")
@Tag("integration")
class ReleasedReplicasTest {

    @TempDir
    static Path copies;

    private final Path samples;

    ReleasedReplicasTest(String origin) {
        samples = copies.resolve(origin);
    }

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_7);
    }

    @BeforeParameterizedClassInvocation
    static void copy(String origin) throws Exception {
        ReplicaSampleWriter.SAMPLE.copy(origin, Files.createDirectory(copies.resolve(origin)));
    }

    private ReplicaCluster load(String sample) throws IOException {
        return ReplicaCluster.load(samples.resolve(sample));
    }

    @Test
    void theManifestTellsThatTheReplicasOfAShardAreLost() throws Exception {
        try (ReplicaCluster members = load("intact")) {
            members.loseTheDisks("n2", "n3");
            members.start();

            members.awaitDecided("\"lost_tables\":[\"lower\",\"upper\"]");
        }
    }

    @Test
    void aNewMemberHasLostOnlyTheShardThatNoOlderMemberHasPassedOn() throws Exception {
        try (ReplicaCluster members = load("new-member")) {
            members.loseTheDisks("n3");
            members.start();

            members.awaitDecided("\"lost_tables\":[\"lower\"]");
        }
    }

    @Test
    void aNewMemberGoesOnWaitingForTheLastReplicaOfAShard() throws Exception {
        try (ReplicaCluster members = load("undecided")) {
            ReplicaSampleWriter.shareShard1(members);
            TestCluster.Node waiting = members.node("n2");
            waiting.store.setHook(StoreHooks.failingAlways());
            assertThat(waiting.start().get("/replacement"))
                    .contains(NO_NOTICE, TestCluster.TEST_LOCATION + "\",\"sequence\":1}", "\"has_written\":true");

            waiting.store.setHook(StoreHooks.NONE);
            members.loseTheDisks("n3");
            members.start();

            members.awaitDecided("\"lost_tables\":[\"upper\"]");
        }
    }

    @Test
    void theBackupOfALostShardStaysUntilTheLastTableIsRestored() throws Exception {
        try (ReplicaCluster members = load("lost")) {
            members.start();
            members.awaitDecided("\"lost_tables\":[\"lower\"]");
            members.cluster().clock.advance(AFTER_RESTORE);
            members.backUp("still-empty");
            assertThat(members.kept()).containsExactly("still-empty", "monday");

            members.restore("lower");
            members.awaitDecided(NO_NOTICE);
            members.cluster().clock.advance(AFTER_RESTORE);
            members.backUp("next");

            assertThat(members.kept()).containsExactly("next");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restored", "dismissed"})
    void aLossThatHasEndedRaisesNoNoticeAndKeepsNoBackup(String sample) throws Exception {
        try (ReplicaCluster members = load(sample)) {
            members.start();
            members.cluster().clock.advance(AFTER_RESTORE);
            members.backUp("next");

            members.awaitDecided(NO_NOTICE);
            assertThat(members.kept()).containsExactly("next");
        }
    }

    /** Members react only to a change of the heartbeats, so the test reads the stored number itself. */
    @Test
    void aRestoreWithHeartbeatsIsCompleted() throws Exception {
        try (ReplicaCluster members = load("heartbeats")) {
            assertThat(new RestorePlans(members.cluster().plans).list().plans())
                    .singleElement()
                    .matches(plan -> plan.heartbeats() > 0);
            members.cluster().replicas.clear();
            members.start();

            TestCluster.Node coordinator = members.node("n1");
            coordinator.await(coordinator.jobs("restore").get(0).string("id"), "completed");
            assertThat(members.node("n3").files(TestCluster.LOWER)).containsValue("a at n1");
        }
    }
}
