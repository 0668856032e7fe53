package dev.outrigger.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.health.ReportFlaw;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How named shards are counted as missing, if the host states how many the cluster should have. */
class StatedShardTotalTest {

    private static final Member SELF = Member.of("n1", 1, MemberStatus.UP);
    private static final NamedShard A = NamedShard.of("a");
    private static final NamedShard B = NamedShard.of("b");
    private static final NamedShard C = NamedShard.of("c");

    private Callable<Integer> total = () -> 3;
    private List<NamedShard> shards = List.of(A, B, C);
    private final ManualMonitor monitor =
            new ManualMonitor(HealthMonitor.builder().shards(ShardProvider.named(() -> total.call(), () -> shards)));
    private final LocalShardObserver local = LocalShardObserver.of(monitor.healthMonitor);
    private final ClusterHealthCheck check = new ClusterHealthCheck(
            () -> Optional.of(new ClusterState(SELF.uniqueAddress(), Optional.empty(), List.of(SELF))),
            () -> Optional.of(own()),
            ConnectivityChecks.start(List.of(), PeerCredentials.none(), monitor.healthMonitor),
            () -> true,
            monitor.clock);

    private MemberSummary own() {
        return summary(Optional.empty(), local.named(monitor.report()));
    }

    private static MemberSummary summary(Optional<ShardSummary> numbered, Optional<MemberDetails.NamedCounts> named) {
        MemberDetails details =
                new MemberDetails(true, true, 0, Optional.empty(), List.of(), ShardIdSet.NONE, named, false);
        return new MemberSummary(OverallStatus.HEALTHY, "", true, numbered, Optional.of(details));
    }

    private Optional<Integer> missingAfter(int seconds, NamedShard... present) {
        shards = List.of(present);
        for (int i = 0; i < seconds; i++) {
            monitor.advanceAndRun(Duration.ofSeconds(1));
            check.check();
        }
        return check.missingCount();
    }

    private static NamedShard[] many(int count, String prefix) {
        return IntStream.range(0, count)
                .mapToObj(i -> NamedShard.of(prefix + i))
                .toArray(NamedShard[]::new);
    }

    @Test
    void aShardThatIsUnlistedOrUnavailableIsMissingUntilItRecovers() {
        assertThat(missingAfter(3, A, B, C)).contains(0);
        assertThat(missingAfter(3, A, B.status(ShardStatus.UNAVAILABLE))).isEmpty();
        assertThat(missingAfter(3, A, B.status(ShardStatus.UNAVAILABLE))).contains(2);
        assertThat(check.latest().orElseThrow().health()).isEqualTo(OverallStatus.ERROR);

        assertThat(missingAfter(1, A, B.recovering(0, 9))).contains(1);
        assertThat(missingAfter(1, A, B.status(ShardStatus.DEGRADED), C)).contains(0);
    }

    @Test
    void shardsThatMoveOneAfterTheOtherAreNotMissing() {
        missingAfter(3, A, B, C);
        for (int round = 0; round < 3; round++) {
            assertThat(missingAfter(2, A, B)).isEmpty();
            assertThat(missingAfter(2, A, C)).isEmpty();
            assertThat(missingAfter(2, B, C)).isEmpty();
        }
    }

    @Test
    void aNodeWithoutShardsCountsAllAsMissingAndStaysReady() {
        assertThat(missingAfter(8)).contains(3);
        assertThat(monitor.report().isReady() && monitor.report().takesTraffic())
                .isTrue();
        assertThat(monitor.report().shards().counts().orElseThrow().total()).isZero();
    }

    @Test
    void namesThatDifferOnlyBeyondWhatIsShownAreTwoShards() {
        assertThat(missingAfter(3, many(3, "x".repeat(300)))).contains(0);
    }

    @Test
    void theLastTotalStandsInForOneThatIsAbsurdOrThrows() {
        List<Callable<Integer>> unusable = List.of(() -> -1, () -> null, () -> Integer.MAX_VALUE, () -> {
            throw new IllegalStateException("not connected");
        });
        for (Callable<Integer> bad : unusable) {
            total = () -> 3;
            missingAfter(3, A, B, C);
            assertThat(monitor.report().warnings()).isEmpty();

            total = bad;
            assertThat(missingAfter(6, A)).contains(2);
            assertThat(monitor.report().warnings()).containsExactly(ReportFlaw.STATED_TOTAL_UNKNOWN.warning());
            assertThat(monitor.report().isReady()).isTrue();
        }
    }

    @Test
    void aTotalThatIsTooLowHidesNoLossBehindAZero() {
        total = () -> 1;
        assertThat(missingAfter(6, A, B)).isEmpty();
        assertThat(monitor.report().warnings()).containsExactly(ReportFlaw.STATED_TOTAL_TOO_LOW.warning());
    }

    @Test
    void statesThatAreTooOldAreNotCounted() {
        missingAfter(3, A, B, C);
        monitor.advance(Duration.ofSeconds(20));
        check.check();

        assertThat(check.missingCount()).isEmpty();
    }

    @Test
    void aSummaryHoldsTheNamesUpToTheLimit() {
        total = () -> StatedShardTotal.MAX;
        missingAfter(1, many(ShardNameSet.MAX_PER_MEMBER, "orders-"));
        assertThat(local.named(monitor.report()).orElseThrow().present().map(ShardNameSet::count))
                .contains(ShardNameSet.MAX_PER_MEMBER);
        assertThat(MemberSummary.ofJson(own().toJson())).contains(own());

        assertThat(missingAfter(2, many(ShardNameSet.MAX_PER_MEMBER + 1, "orders-")))
                .isEmpty();
        assertThat(own().toJson()).hasSizeLessThan(1_000);
        assertThat(monitor.report().warnings()).containsExactly(ReportFlaw.TOO_MANY_NAMES.warning());
    }

    @Test
    void theHashOfANameIsTheSameInEachVersion() {
        missingAfter(1, A);
        String json = new String(own().toJson(), UTF_8);

        assertThat(json).contains("\"name_hashes\":\"r2PcTIYB7Iw=\""); // FNV-1a of "a" is af63dc4c8601ec8c.
        assertThat(MemberSummary.ofJson(json.replace("r2PcTIYB7Iw=", "r2Pc").getBytes(UTF_8)))
                .isEmpty();
    }

    @Test
    void onlyMembersThatAnswerCountAndAllOfThemMustTellTheirNames() {
        missingAfter(1, B, C);
        MemberSummary other = own();
        missingAfter(1, A, B);
        ShardSummary noShards = new ShardSummary(0, ShardIdSet.NONE, ShardIdSet.NONE, ShardIdSet.NONE, new TreeMap<>());
        MemberSummary withoutTotal = summary(Optional.empty(), Optional.of(new MemberDetails.NamedCounts(1, 0, 0)));

        assertThat(presentWith(peer(true, other))).contains(3);
        assertThat(presentWith(peer(false, other))).contains(2);
        assertThat(presentWith(peer(true, summary(Optional.of(noShards), Optional.empty()))))
                .contains(2);
        assertThat(presentWith(peer(true, withoutTotal))).isEmpty();
        assertThat(presentWith(Optional.empty())).isEmpty();
    }

    private static Optional<PeerHealth> peer(boolean answers, MemberSummary last) {
        return Optional.of(new PeerHealth(answers, Optional.of(last), Optional.empty()));
    }

    private Optional<Integer> presentWith(Optional<PeerHealth> peer) {
        ClusterAssessment assessment = new ClusterAssessment();
        assessment.addAnswer("n1", MemberStatus.UP, own());
        assessment.addPeer("n2", MemberStatus.UP, peer);
        return assessment.presentNames(false).map(ShardNameSet::count);
    }
}
