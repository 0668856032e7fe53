package dev.outrigger.internal.cluster;

import static dev.outrigger.shard.ReplicaLocation.LOCAL;
import static dev.outrigger.shard.ReplicaLocation.REMOTE;
import static dev.outrigger.shard.ReplicaRole.NON_VOTER;
import static dev.outrigger.shard.ReplicaRole.VOTER;
import static dev.outrigger.shard.ReplicaState.BEHIND;
import static dev.outrigger.shard.ReplicaState.IN_SYNC;
import static dev.outrigger.shard.ReplicaState.OFFLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.FlawWarnings;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestartSafetyTest {

    private final FakeReplicaProvider replicas = new FakeReplicaProvider();

    @Test
    void aNodeWithoutShardsMayStop() throws Exception {
        assertThat(verdict())
                .isEqualTo(new RestartSafety(
                        List.of(), List.of(), List.of(), List.of(), List.of(), 0, Map.of(), 100, false, false));
        assertThat(verdict().isSafe()).isTrue();
        assertThat(verdict().reasonsNotToLeave(false)).isEmpty();
    }

    @Test
    void oneOfThreeVotersMayStopWhileTheOthersRun() throws Exception {
        replicas.shard(7).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC);
        assertThat(verdict().isSafe()).isTrue();
    }

    @Test
    void aSecondVoterMayNotStop() throws Exception {
        replicas.shard(7).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, OFFLINE);
        assertThat(verdict().quorumLoss()).containsExactly(7);
        assertThat(verdict().offline()).isEmpty();
        assertThat(verdict().isSafe()).isFalse();
        assertThat(verdict().reasonsNotToLeave(true)).isNotEmpty();
    }

    @Test
    void aVoterThatIsBehindStillVotes() throws Exception {
        replicas.shard(7).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, BEHIND);
        assertThat(verdict().isSafe()).isTrue();
    }

    @Test
    void theMajorityCountsAllVotersNotOnlyRunningOnes() throws Exception {
        replicas.shard(4).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC, OFFLINE);
        replicas.shard(5).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC, IN_SYNC, OFFLINE);
        replicas.shard(6).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC, OFFLINE, OFFLINE);
        assertThat(verdict().quorumLoss()).containsExactly(4, 6);
    }

    @Test
    void oneOfTwoVotersMayNeverStop() throws Exception {
        replicas.shard(0).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC);
        assertThat(verdict().quorumLoss()).containsExactly(0);
    }

    @Test
    void learnersAreNotPartOfTheQuorum() throws Exception {
        replicas.shard(1)
                .with(LOCAL, VOTER, IN_SYNC)
                .with(REMOTE, VOTER, IN_SYNC, OFFLINE)
                .with(REMOTE, NON_VOTER, IN_SYNC);
        replicas.shard(2).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, OFFLINE, OFFLINE);
        assertThat(verdict().quorumLoss()).containsExactly(1);
        assertThat(verdict().offline()).isEmpty();
    }

    @Test
    void aQuorumWithoutThisNodeIsNotLost() throws Exception {
        replicas.shard(1).with(LOCAL, VOTER, OFFLINE).with(REMOTE, VOTER, IN_SYNC, OFFLINE);
        replicas.shard(2).with(REMOTE, VOTER, IN_SYNC, OFFLINE, OFFLINE);
        assertThat(verdict().isSafe()).isTrue();
    }

    @Test
    void withoutAnInSyncReplicaElsewhereTheShardGoesOffline() throws Exception {
        replicas.shard(1).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, OFFLINE, OFFLINE);
        replicas.shard(2).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, BEHIND);
        replicas.shard(3).with(LOCAL, NON_VOTER, BEHIND).with(REMOTE, NON_VOTER, OFFLINE);
        replicas.shard(4).with(LOCAL, NON_VOTER, OFFLINE).with(REMOTE, NON_VOTER, OFFLINE);
        replicas.shard(5).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, OFFLINE, IN_SYNC);
        assertThat(verdict().offline()).containsExactly(1, 2, 3);
        assertThat(verdict().quorumLoss()).isEmpty();
        assertThat(verdict().reasonsNotToLeave(true)).isNotEmpty();
    }

    @Test
    void aShardMayHaveSeveralRisks() throws Exception {
        replicas.shard(9, 2).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, OFFLINE, OFFLINE);
        assertThat(verdict())
                .isEqualTo(new RestartSafety(
                        List.of(9), List.of(9), List.of(9), List.of(), List.of(), 0, Map.of(), 100, true, false));
    }

    @Test
    void belowMinInSyncWritesAreAtRisk() throws Exception {
        replicas.shard(1, 2).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, IN_SYNC, BEHIND);
        replicas.shard(2, 2).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, IN_SYNC, IN_SYNC);
        replicas.shard(3, 0).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, IN_SYNC, OFFLINE);
        assertThat(verdict().belowMinInSync()).containsExactly(1);
        assertThat(verdict().isSafe()).isFalse();
        assertThat(verdict().reasonsNotToLeave(true)).isNotEmpty();
    }

    @Test
    void aReplicaThatIsNotInSyncDoesNotAffectMinInSync() throws Exception {
        replicas.shard(1, 2).with(LOCAL, NON_VOTER, BEHIND).with(REMOTE, NON_VOTER, IN_SYNC, OFFLINE);
        assertThat(verdict().isSafe()).isTrue();
    }

    @Test
    void aSingleReplicaPreventsARestartAndALeaveThatDoesNotHandItOver() throws Exception {
        replicas.shard(1, 1).with(LOCAL, VOTER, IN_SYNC);
        replicas.shard(2).with(LOCAL, NON_VOTER, BEHIND);
        replicas.shard(3).with(LOCAL, NON_VOTER, OFFLINE);
        replicas.shard(4).with(REMOTE, NON_VOTER, IN_SYNC);
        assertThat(verdict().singleReplica()).containsExactly(1, 2);
        assertThat(verdict().quorumLoss()).isEmpty();
        assertThat(verdict().offline()).isEmpty();
        assertThat(verdict().belowMinInSync()).isEmpty();
        assertThat(verdict().isSafe()).isFalse();
        assertThat(verdict().reasonsNotToLeave(true)).isEmpty();
        assertThat(verdict().reasonsNotToLeave(false)).containsExactly(BuiltInProblem.SINGLE_REPLICA);
        assertThat(verdict().onlyCopies()).isEqualTo(3);
    }

    @Test
    void aStoppedReplicaMayRestartButNotLeaveUnlessAnotherIsInSync() throws Exception {
        replicas.shard(1).with(LOCAL, NON_VOTER, OFFLINE).with(REMOTE, NON_VOTER, IN_SYNC);
        assertThat(verdict().reasonsNotToLeave(false)).isEmpty();
        replicas.shard(2).with(LOCAL, NON_VOTER, OFFLINE).with(REMOTE, NON_VOTER, BEHIND);
        assertThat(verdict().isSafe()).isTrue();
        assertThat(verdict().reasonsNotToLeave(false)).containsExactly(BuiltInProblem.SINGLE_REPLICA);
    }

    @Test
    void theOnlyMemberHasNoRisks() throws Exception {
        replicas.shard(1, 2).with(LOCAL, VOTER, IN_SYNC);
        replicas.shard(2).with(LOCAL, NON_VOTER, BEHIND);
        assertThat(verdict().forOnlyMember())
                .isEqualTo(new RestartSafety(
                        List.of(), List.of(), List.of(), List.of(), List.of(), 2, Map.of(), 50, false, false));
        assertThat(verdict().forOnlyMember().isSafe()).isTrue();
    }

    @Test
    void aMemberThatIsNotReadyPreventsARestartAndALeave() throws Exception {
        replicas.shard(1).with(LOCAL, VOTER, IN_SYNC);
        RestartVerdict verdict = new RestartVerdict(verdict(), List.of("n2"), Optional.empty());
        assertThat(verdict.reasons()).containsExactly(BuiltInProblem.SINGLE_REPLICA, BuiltInProblem.MEMBERS_NOT_READY);
        assertThat(verdict.reasonsNotToLeave(true)).containsExactly(BuiltInProblem.MEMBERS_NOT_READY);
        assertThat(new RestartVerdict(verdict().forOnlyMember(), List.of("n2"), Optional.empty()).isSafe())
                .isFalse();
        assertThat(new RestartVerdict(verdict().forOnlyMember(), List.of(), Optional.empty()).isSafe())
                .isTrue();
    }

    @Test
    void recoveredPercentIsTheShareOfLocalReplicasInSync() throws Exception {
        for (int id = 0; id < 2000; id++) {
            replicas.shard(id).with(LOCAL, VOTER, id == 13 ? BEHIND : IN_SYNC).with(REMOTE, VOTER, OFFLINE);
        }
        assertThat(verdict().recoveredPercent())
                .as("1999 of 2000, rounded down")
                .isEqualTo(99.9);
    }

    @Test
    void aNodeThatWasNeverReadyIsNotRecoveredWithTheReplicasThatItReportsSoFar() throws Exception {
        replicas.shard(0).with(LOCAL, VOTER, IN_SYNC);
        FlawWarnings warnings = new ManualMonitor(HealthMonitor.builder()).healthMonitor.flawWarnings();
        assertThat(RestartSafety.reader(replicas, () -> false, warnings).call().recoveredPercent())
                .isEqualTo(99.9);
        assertThat(RestartSafety.reader(replicas, () -> true, warnings).call().recoveredPercent())
                .isEqualTo(100);
    }

    @Test
    void recoveredPercentIsZeroBeforeTheFirstReplicaIsInSync() throws Exception {
        replicas.shard(0).with(LOCAL, VOTER, OFFLINE).with(REMOTE, VOTER, IN_SYNC, IN_SYNC);
        assertThat(verdict().recoveredPercent()).isZero();
        assertThat(verdict().isSafe()).isTrue();
    }

    @Test
    void byDefaultEachOpenShardHasOneReplica() throws Exception {
        ShardProvider plain = ShardProvider.of(
                16,
                () -> List.of(
                        ShardState.unreplicated(3, ShardStatus.DEGRADED),
                        ShardState.unreplicated(5, ShardStatus.UNAVAILABLE)));
        assertThat(RestartSafety.of(plain))
                .isEqualTo(new RestartSafety(
                        List.of(), List.of(), List.of(), List.of(3), List.of(), 2, Map.of(), 50, false, false));
    }

    @Test
    void shardsAtRiskHaveTheirNames() throws Exception {
        ShardProvider partitions = ShardProvider.of(
                3,
                () -> List.of(
                        ShardState.unreplicated(0, ShardStatus.HEALTHY).withName("orders-0"),
                        ShardState.unreplicated(1, ShardStatus.HEALTHY),
                        ShardState.unreplicated(2, ShardStatus.UNAVAILABLE).withName("orders-2")));
        assertThat(RestartSafety.of(partitions).singleReplica()).containsExactly(0, 1);
        assertThat(RestartSafety.of(partitions).names()).containsExactly(Map.entry(0, "orders-0"));
    }

    @Test
    void aRiskHasTheIdsOfAllItsShardsAndTheNamesOfTheFirstThousand() throws Exception {
        List<NamedShard> shards = IntStream.range(10_000, 13_000)
                .mapToObj(number -> NamedShard.of("s" + number))
                .collect(Collectors.toList());
        shards.add(NamedShard.of("t").movable());

        RestartSafety safety = RestartSafety.of(ShardProvider.named(() -> shards));

        assertThat(safety.singleReplica()).hasSize(3_000).isSorted();
        assertThat(safety.noReadyMember()).containsExactly(3_000);
        assertThat(safety.names()).hasSize(1_001).containsEntry(999, "s10999").containsEntry(3_000, "t");
    }

    @Test
    void aNodeWithARemoteReplicaIsNeverTheOnlyMember() throws Exception {
        replicas.shard(1).with(LOCAL, NON_VOTER, IN_SYNC).with(REMOTE, NON_VOTER, OFFLINE);
        assertThat(verdict().forOnlyMember().offline()).containsExactly(1);
    }

    @Test
    void theRisksOfEachEntryCountWhateverItsId() throws Exception {
        for (int id : List.of(4, 2, -1)) {
            replicas.shard(id).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC);
        }
        assertThat(verdict().isSafe()).isTrue();
        for (int id : List.of(4, 2, 4, -1)) {
            replicas.shard(id).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, OFFLINE);
        }
        assertThat(verdict().quorumLoss()).containsExactly(-1, 2, 4);
    }

    @Test
    void aShardWhoseReplicasAreSplitOverTwoEntriesIsNeverSafe() throws Exception {
        replicas.shard(0).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC);
        replicas.shard(1).with(LOCAL, VOTER, IN_SYNC).with(REMOTE, VOTER, IN_SYNC, IN_SYNC);
        replicas.shard(0).with(REMOTE, VOTER, OFFLINE, OFFLINE);

        assertThat(verdict().isSafe()).isFalse();
        assertThat(verdict().reasonsNotToLeave(true)).isNotEmpty();
    }

    @Test
    @SuppressWarnings("NullAway")
    void aReportThatHasLostReplicasIsNeverSafe() throws Exception {
        assertIncomplete(visitor -> visitor.shard(0, 0));
        assertIncomplete(visitor -> visitor.replica(LOCAL, VOTER, IN_SYNC));
        assertIncomplete(visitor -> {
            visitor.shard(0, -1);
            visitor.replica(LOCAL, VOTER, OFFLINE);
        });
        assertIncomplete(visitor -> {
            visitor.shard(0, 0);
            visitor.replica(LOCAL, NON_VOTER, IN_SYNC);
            visitor.replica(REMOTE, NON_VOTER, IN_SYNC);
            visitor.replica(REMOTE, NON_VOTER, null);
        });
        assertIncomplete(visitor -> {
            visitor.shard(0, 0);
            visitor.replica(null, VOTER, IN_SYNC);
        });
    }

    @Test
    void thePercentageIsValidated() {
        assertThatThrownBy(() -> new RestartSafety(
                        List.of(), List.of(), List.of(), List.of(), List.of(), 0, Map.of(), Double.NaN, false, false))
                .hasMessage("recoveredPercent: NaN (expected: 0 to 100)");
    }

    private RestartSafety verdict() throws Exception {
        return RestartSafety.of(replicas);
    }

    private interface Visit {
        void to(ReplicaVisitor visitor);
    }

    private static void assertIncomplete(Visit visit) throws Exception {
        ShardProvider provider = new FakeReplicaProvider() {
            @Override
            public void visitReplicas(ReplicaVisitor visitor) {
                visit.to(visitor);
            }
        };
        RestartSafety safety = RestartSafety.of(provider).forOnlyMember();
        assertThat(safety.reasons()).containsExactly(BuiltInProblem.REPLICAS_UNKNOWN);
        assertThat(safety.isSafe()).isFalse();
        assertThat(safety.reasonsNotToLeave(true)).isNotEmpty();
        assertThat(safety.recoveredPercent()).isLessThan(100);
    }
}
