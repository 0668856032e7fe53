package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterAssessmentTest {

    private final ClusterAssessment assessment = new ClusterAssessment();

    private static MemberSummary summary(OverallStatus health, boolean checksPass, String open, String impaired) {
        return summary(health, checksPass, open, impaired, "");
    }

    private static MemberSummary summary(
            OverallStatus health, boolean checksPass, String open, String impaired, String unavailable) {
        return new MemberSummary(
                health,
                "is " + health.label(),
                checksPass,
                Optional.of(new ShardSummary(
                        6,
                        ShardIdSet.parse(open),
                        ShardIdSet.parse(impaired),
                        ShardIdSet.parse(unavailable),
                        new TreeMap<>())),
                Optional.empty());
    }

    private static Optional<PeerHealth> peer(boolean answers, MemberSummary last) {
        return Optional.of(new PeerHealth(answers, Optional.of(last), Optional.empty()));
    }

    private static Optional<PeerHealth> refusing(String reason) {
        return Optional.of(new PeerHealth(true, Optional.empty(), Optional.of(new PeerFault(reason, "Wait."))));
    }

    private ClusterHealth result() {
        return result(Set.of());
    }

    private ClusterHealth result(Set<String> newlyAway) {
        return assessment.result("n1", assessment.missing(Optional.of(6), false).orElse(ShardIdSet.NONE), newlyAway);
    }

    @Test
    void aNodeThatExpectsOthersMissesTheirShardsAlthoughTheHostHasDroppedThem() {
        ClusterAssessment alone = new ClusterAssessment();
        ShardSummary shards =
                new ShardSummary(6, ShardIdSet.parse("0-2"), ShardIdSet.NONE, ShardIdSet.NONE, new TreeMap<>());
        alone.addAnswer(
                "n1",
                MemberStatus.UP,
                new MemberSummary(OverallStatus.HEALTHY, "", true, Optional.of(shards), Optional.empty()));

        assertThat(alone.missing(Optional.of(6), true).orElseThrow()).hasToString("3-5");
        assertThat(alone.missing(Optional.of(6), false)).isEmpty();
    }

    @Test
    void membersThatOnlyMissTheReplicasOfAnotherOneAreWell() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.DEGRADED, true, "0-3", "0-1"));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, summary(OverallStatus.DEGRADED, true, "2-5", "4-5")));
        assessment.addPeer(
                "n3", MemberStatus.UNREACHABLE, peer(false, summary(OverallStatus.HEALTHY, true, "0-1,4-5", "")));
        ClusterHealth health = result();
        assertThat(health.problems()).extracting(MemberHealth::address).containsExactly("n3");
        assertThat(health.includesSelf()).isFalse();
        assertThat(health.health()).isEqualTo(OverallStatus.DEGRADED);
        assertThat(health.message()).isEqualTo("n3 does not answer; 4 shards have lost a replica");
    }

    @Test
    void aFailedCheckIsAProblemOfItsMember() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.DEGRADED, true, "0-5", "0"));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, summary(OverallStatus.DEGRADED, false, "0", "0")));
        assessment.addPeer("n3", MemberStatus.DOWN, peer(true, summary(OverallStatus.HEALTHY, true, "0", "")));
        assertThat(result().message()).isEqualTo("n3 is down; 1 shard has lost a replica; n2: is degraded");
    }

    @Test
    void aMemberThatWasDeclaredDeadIsNotExpectedToAnswer() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-5", ""));
        assessment.addPeer("n2", MemberStatus.DOWN, peer(false, summary(OverallStatus.HEALTHY, true, "0", "")));
        assertThat(result().message()).startsWith("n2 is down; ");
    }

    @Test
    void shardsOfAMemberThatIsAwayAndNowhereElseAreMissing() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-3", ""));
        assessment.addPeer(
                "n2", MemberStatus.UNREACHABLE, peer(false, summary(OverallStatus.HEALTHY, true, "3-5", "")));
        ClusterHealth health = result();
        assertThat(health.health()).isEqualTo(OverallStatus.ERROR);
        assertThat(health.message())
                .isEqualTo("n2 does not answer; 2 shards are available on no member that answers;"
                        + " 1 shard has lost a replica");
    }

    @Test
    void shardsThatNoMemberServesAreMissingAlsoIfTheyAreOpen() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.ERROR, true, "0-5", "0-5", "0-5"));
        assessment.addPeer(
                "n2", MemberStatus.UNREACHABLE, peer(true, summary(OverallStatus.ERROR, true, "0-5", "0-5", "0-5")));
        assertThat(result().missing()).hasToString("0-5");
        assertThat(result().message()).isEqualTo("n2 is unreachable; 6 shards are available on no member that answers");
    }

    @Test
    void membersThatAreAwayAreSortedByAddressWhateverTheySay() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-5", ""));
        assessment.addPeer("n2", MemberStatus.UNREACHABLE, peer(true, summary(OverallStatus.HEALTHY, true, "", "")));
        assessment.addPeer("n3", MemberStatus.UNREACHABLE, peer(true, summary(OverallStatus.ERROR, true, "", "")));
        assertThat(result().message()).isEqualTo("n2 is unreachable; n3 is unreachable");
    }

    @Test
    void shardsOfAMemberThatServesOthersAreNotMissing() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.ERROR, true, "0-5", "0-5", "0-5"));
        assessment.addPeer("n2", MemberStatus.UNREACHABLE, peer(true, summary(OverallStatus.HEALTHY, true, "0-5", "")));
        assertThat(result().message()).isEqualTo("n2 is unreachable");
    }

    @Test
    void whoDoesNotTellItsShardsMayHaveTheMissingOnes() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-3", ""));
        assessment.addPeer("n2", MemberStatus.UP, refusing("answers 404"));
        ClusterHealth health = result();
        assertThat(health.missing().isEmpty()).isTrue();
        assertThat(health.health()).isEqualTo(OverallStatus.UNKNOWN);
        assertThat(health.message()).isEqualTo("n2: answers 404");
    }

    @Test
    void aMemberWithoutAnAddressIsWellIfTheHostSaysSo() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-3", ""));
        assessment.addPeer("n2", MemberStatus.UP, Optional.empty());
        assertThat(result())
                .isEqualTo(new ClusterHealth(
                        2, "n1", List.of(), ShardIdSet.NONE, ShardIdSet.NONE, Map.of(), result().rows()));
        assessment.addPeer("n3", MemberStatus.UNREACHABLE, Optional.empty());
        assertThat(result().message()).isEqualTo("n3 is unreachable");
    }

    @Test
    void idsThatAreNoNumbersBelowTheTotalSayNothingAboutMissingShards() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0,17", ""));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, summary(OverallStatus.HEALTHY, true, "0", "")));
        assertThat(result().missing().isEmpty()).isTrue();
    }

    @Test
    void theOnlyMemberNeedNotUseAllIds() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0,4", ""));
        assertThat(result().health()).isEqualTo(OverallStatus.HEALTHY);
    }

    @Test
    void theFirstFiveOfManyMembersAreDescribed() {
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-5", ""));
        for (int i = 10; i < 110; i++) {
            assessment.addPeer("m" + i, MemberStatus.UNREACHABLE, Optional.empty());
        }
        assertThat(result().message())
                .startsWith("m10 is unreachable; m100 is unreachable; ")
                .endsWith("; and 95 more members have a problem");
    }

    private static MemberSummary restartSafe(boolean ready) {
        return restartSafe(ready, ready);
    }

    private static MemberSummary restartSafe(boolean ready, boolean takesTraffic) {
        return new MemberSummary(
                OverallStatus.HEALTHY,
                "All is well",
                true,
                Optional.empty(),
                Optional.of(new MemberDetails(
                        ready,
                        takesTraffic,
                        2,
                        Optional.of(true),
                        List.of(),
                        ShardIdSet.NONE,
                        Optional.empty(),
                        false)));
    }

    private static MemberSummary withNamedShards(int impaired, int unavailable) {
        MemberDetails details = new MemberDetails(
                true,
                true,
                1,
                Optional.of(true),
                List.of(),
                ShardIdSet.NONE,
                Optional.of(new MemberDetails.NamedCounts(4, impaired, unavailable)),
                false);
        return new MemberSummary(
                OverallStatus.DEGRADED, "Not all shards are healthy", true, Optional.empty(), Optional.of(details));
    }

    @Test
    void namedShardsThatStillServeAreNoProblemOfTheirMemberWhileAnotherIsAway() {
        assessment.addAnswer("n1", MemberStatus.UP, withNamedShards(4, 0));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, withNamedShards(4, 1)));
        assessment.addPeer("n3", MemberStatus.UNREACHABLE, Optional.empty());

        assertThat(result().problems()).extracting(MemberHealth::address).containsExactly("n3", "n2");
    }

    @Test
    void degradedNamedShardsAreAProblemIfNobodyIsAway() {
        assessment.addAnswer("n1", MemberStatus.UP, withNamedShards(1, 0));

        assertThat(result().problems()).extracting(MemberHealth::address).containsExactly("n1");
    }

    @Test
    void besideNamedShardsAnAbsentMemberBlocksRestartsUntilItIsDeclaredDead() {
        MemberDetails counts = new MemberDetails(
                true,
                true,
                1,
                Optional.of(true),
                List.of(),
                ShardIdSet.NONE,
                Optional.of(new MemberDetails.NamedCounts(1, 0, 0)),
                false);
        MemberSummary named = new MemberSummary(OverallStatus.HEALTHY, "", true, Optional.empty(), Optional.of(counts));
        assessment.addAnswer("n1", MemberStatus.UP, named);
        assessment.addPeer("n2", MemberStatus.UP, peer(false, named));
        assessment.addPeer("n3", MemberStatus.UNREACHABLE, peer(true, named));
        assessment.addPeer("n4", MemberStatus.DOWN, peer(false, named));
        assessment.addPeer("n5", MemberStatus.JOINING, peer(true, named));
        assertThat(result().hasReadyPeer()).hasValue(false);

        assessment.addPeer("n6", MemberStatus.UP, peer(true, restartSafe(true)));

        assertThat(result().hasReadyPeer()).hasValue(true);
        assertThat(result().ownRow().orElseThrow().membersNotReady()).containsExactly("n2", "n3");
        assertThat(result().rowOf("n6").orElseThrow().isRestartSafe()).hasValue(false);
    }

    @Test
    void whileOneMemberTakesNoTrafficOnlyThatOneCanGoDown() {
        assessment.addAnswer("n1", MemberStatus.UP, restartSafe(true));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, restartSafe(false)));
        assessment.addPeer("n3", MemberStatus.UP, peer(true, restartSafe(true)));
        assertThat(result().rows())
                .extracting(row -> row.isRestartSafe().orElseThrow())
                .containsExactly(false, true, false);
        assertThat(result().rows())
                .extracting(MemberRow::membersNotReady)
                .containsExactly(List.of("n2"), List.of(), List.of("n2"));
    }

    @Test
    void aMemberThatTakesTrafficWithoutBeingReadyWaitsOnlyForThoseThatTakeNone() {
        assessment.addAnswer("n1", MemberStatus.UP, restartSafe(false, true));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, restartSafe(false, true)));
        assertThat(result().rows()).extracting(MemberRow::membersNotReady).containsExactly(List.of(), List.of());
        assessment.addPeer("n3", MemberStatus.UP, peer(true, restartSafe(false, false)));
        assessment.addPeer("n4", MemberStatus.UP, peer(true, restartSafe(true, true)));
        assertThat(result().rows())
                .extracting(MemberRow::membersNotReady)
                .containsExactly(List.of("n3"), List.of("n3"), List.of(), List.of("n1", "n2", "n3"));
    }

    @Test
    void theOnlyReadyMemberWaitsForTheOthersAlsoWhileItsQuickProbeFails() {
        assessment.addAnswer("n1", MemberStatus.UP, restartSafe(true, false));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, restartSafe(false, true)));
        assertThat(result().rows()).extracting(MemberRow::membersNotReady).containsExactly(List.of("n2"), List.of());
    }

    @Test
    void aMemberThatSaysNothingOrWasDeclaredDownHoldsNoOther() {
        assessment.addAnswer("n1", MemberStatus.UP, restartSafe(true));
        assessment.addPeer("n2", MemberStatus.UP, refusing("not asked yet"));
        assessment.addPeer("n3", MemberStatus.DOWN, peer(true, restartSafe(false)));
        assertThat(result().ownRow().orElseThrow().isRestartSafe()).hasValue(true);
    }

    @Test
    void withoutShardsAMemberThatIsAwayHoldsTheOthersUntilItIsDeclaredDown() {
        MemberSummary ready = new MemberSummary(
                OverallStatus.HEALTHY,
                "All is well",
                true,
                Optional.of(new ShardSummary(0, ShardIdSet.NONE, ShardIdSet.NONE, ShardIdSet.NONE, new TreeMap<>())),
                Optional.of(new MemberDetails(
                        true, true, 0, Optional.of(true), List.of(), ShardIdSet.NONE, Optional.empty(), false)));
        assessment.addAnswer("n1", MemberStatus.UP, ready);
        assessment.addPeer("n2", MemberStatus.UP, peer(false, ready));
        assessment.addPeer("n3", MemberStatus.UNREACHABLE, Optional.empty());
        assessment.addPeer("n4", MemberStatus.DOWN, peer(false, ready));
        assertThat(result().ownRow().orElseThrow().membersNotReady()).containsExactly("n2", "n3");
        assessment.addAnswer("n5", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-5", "")); // These decide.
        assertThat(result().ownRow().orElseThrow().membersNotReady()).isEmpty();
    }

    @Test
    void whatThisNodeSaysNowReplacesWhatItSaidBefore() {
        MemberSummary well = summary(OverallStatus.HEALTHY, true, "0-5", "");
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.DEGRADED, false, "0-5", ""));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, well));
        ClusterHealth now = result().withOwn(well);
        assertThat(now.health()).isEqualTo(OverallStatus.HEALTHY);
        assertThat(now.ownRow().orElseThrow().summary()).hasValue(well);
        assertThat(now.withOwn(summary(OverallStatus.UNHEALTHY, false, "0-5", ""))
                        .includesSelf())
                .isTrue();
    }

    @Test
    void aNodeThatNowMissesReplicasIsWellIfAnotherMemberIsAway() {
        MemberSummary impaired = summary(OverallStatus.DEGRADED, true, "0-5", "0-1");
        assessment.addAnswer("n1", MemberStatus.UP, summary(OverallStatus.HEALTHY, true, "0-5", ""));
        assertThat(result().withOwn(impaired).includesSelf()).isTrue();
        assessment.addPeer("n2", MemberStatus.UNREACHABLE, Optional.empty());
        assertThat(result().withOwn(impaired).includesSelf()).isFalse();
    }

    @Test
    void whenAMemberHasJustGoneNoOtherCanGoDown() {
        assessment.addAnswer("n1", MemberStatus.UP, restartSafe(true));
        assessment.addPeer("n2", MemberStatus.UP, peer(true, restartSafe(false)));
        assessment.addPeer("n3", MemberStatus.UNREACHABLE, Optional.empty());
        assertThat(assessment.away()).containsExactly("n3");
        assertThat(result(Set.of("n3")).rows())
                .extracting(MemberRow::membersNotReady)
                .startsWith(List.of("n2", "n3"), List.of("n3"));
    }
}
