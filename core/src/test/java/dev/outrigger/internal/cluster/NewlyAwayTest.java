package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members go, and the hosts of the others learn only later what that means for their shards. */
class NewlyAwayTest {

    private static final Member SELF = Member.of("n1", 1, MemberStatus.UP);
    private static final MemberSummary SUMMARY = new MemberSummary(
            OverallStatus.HEALTHY,
            "All is well",
            true,
            Optional.empty(),
            Optional.of(new MemberDetails(
                    true, true, 0, Optional.of(true), List.of(), ShardIdSet.NONE, Optional.empty(), false)));

    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder());
    private MemberStatus n2 = MemberStatus.UP;
    private MemberStatus n3 = MemberStatus.UP;
    private final ClusterHealthCheck check = new ClusterHealthCheck(
            () -> Optional.of(state()),
            () -> Optional.of(SUMMARY),
            ConnectivityChecks.start(List.of(), PeerCredentials.none(), monitor.healthMonitor),
            () -> false,
            monitor.clock);

    private ClusterState state() {
        return new ClusterState(
                SELF.uniqueAddress(), Optional.empty(), List.of(SELF, Member.of("n2", 2, n2), Member.of("n3", 3, n3)));
    }

    private List<String> waitsFor() {
        check.check();
        return check.latest().orElseThrow().ownRow().orElseThrow().membersNotReady();
    }

    @Test
    void aMemberHoldsTheOthersForTwelveSecondsAfterItHasGone() {
        assertThat(waitsFor()).isEmpty();
        n2 = MemberStatus.UNREACHABLE;
        assertThat(waitsFor()).containsExactly("n2");
        monitor.clock.advance(Duration.ofSeconds(11));
        n3 = MemberStatus.UNREACHABLE;
        assertThat(waitsFor()).containsExactly("n2", "n3");
        monitor.clock.advance(Duration.ofSeconds(1));
        assertThat(waitsFor()).containsExactly("n3");
        n3 = MemberStatus.UP;
        assertThat(waitsFor()).isEmpty();
    }
}
