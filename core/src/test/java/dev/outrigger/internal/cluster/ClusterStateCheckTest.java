package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClusterStateCheckTest {

    private static final Member SELF = Member.of("a:1", 1, MemberStatus.UP);
    private static final Member PEER = Member.of("b:1", 2, MemberStatus.UP);

    private final ManualClock clock = new ManualClock();
    private final ProviderCallTracker callTracker = new ProviderCallTracker(clock, () -> false);
    private final FakeProvider provider = new FakeProvider();
    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder());
    private final ConnectivityChecks connectivity =
            ConnectivityChecks.start(List.of(), PeerCredentials.none(), monitor.healthMonitor);
    private final ClusterStateCheck stateCheck = new ClusterStateCheck(
            provider, callTracker, monitor.healthMonitor.flawWarnings(), Optional::empty, connectivity::updatePeers);

    @Test
    void aMemberThatIsUpIsReady() throws Exception {
        provider.members = List.of(SELF, PEER);
        assertThat(stateCheck.check().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(stateCheck.check().details()).containsEntry("address", "a:1").containsEntry("members", 2L);
        assertThat(stateCheck.latest()).hasValue(provider.state());
    }

    @ParameterizedTest
    @EnumSource(value = MemberStatus.class, mode = EnumSource.Mode.EXCLUDE, names = "UP")
    void aMemberWithAnyOtherStatusIsNotReady(MemberStatus status) throws Exception {
        provider.members = List.of(Member.of("a:1", 1, status));
        assertThat(stateCheck.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(stateCheck.check().message()).hasValue("The cluster reports this member as " + status.label() + ".");
        assertThat(stateCheck.check().action().orElseThrow())
                .contains(status == MemberStatus.UNREACHABLE ? "data ports" : "Wait while");
    }

    @Test
    void aNodeThatIsNotListedIsJoiningAtFirstAndRemovedLater() throws Exception {
        provider.members = List.of(PEER);
        assertThat(stateCheck.check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(stateCheck.check().message()).hasValue("This node has not joined its cluster yet.");
        assertThat(stateCheck.latest().map(ClusterState::selfStatus)).hasValue(MemberStatus.JOINING);
        assertThat(stateCheck.isSelfUp()).isFalse();

        check(SELF, PEER);
        check(PEER);

        assertThat(stateCheck.check().message()).hasValue("The cluster reports this member as removed.");
        assertThat(stateCheck.latest().map(ClusterState::selfStatus)).hasValue(MemberStatus.REMOVED);
    }

    @Test
    void addedRemovedAndChangedMembersAreCounted() throws Exception {
        check(SELF);
        assertThat(stateCheck.changes()).as("the first look").isZero();
        check(SELF, PEER);
        assertThat(stateCheck.changes()).as("one came").isEqualTo(1);
        check(SELF, Member.of("b:1", 2, MemberStatus.UNREACHABLE));
        assertThat(stateCheck.changes()).as("one changed").isEqualTo(2);
        check(SELF, Member.of("b:1", 3, MemberStatus.UP));
        assertThat(stateCheck.changes()).as("one was replaced").isEqualTo(4);
        check(SELF, Member.of("b:1", 3, MemberStatus.UP));
        assertThat(stateCheck.changes()).isEqualTo(4);
    }

    @Test
    void aProviderWithAnOverdueCallHasNoAnswer() throws Exception {
        boolean hasAnswer = callTracker.call(() -> {
            clock.advance(ProviderCallTracker.TIMEOUT);
            return stateCheck.hasAnswer();
        });
        assertThat(hasAnswer).isFalse();
        assertThat(stateCheck.hasAnswer()).as("after the call").isTrue();
    }

    @Test
    void anExceptionOrNullOfTheProviderIsAFailure() throws Exception {
        provider.members = null;
        assertThatThrownBy(stateCheck::check).isInstanceOf(NullPointerException.class);
        assertThat(stateCheck.latest()).isEmpty();
        assertThat(stateCheck.hasAnswer()).isFalse();
        check(SELF);
        assertThat(stateCheck.hasAnswer()).isTrue();
    }

    @Test
    void membersWithAnOpsUrlArePeersUntilTheyAreRemoved() throws Exception {
        check(
                SELF.opsUrl("http://127.0.0.1:1"),
                Member.of("a:1", 0, MemberStatus.DOWN).opsUrl("http://127.0.0.1:1"),
                PEER.opsUrl("http://127.0.0.1:2"),
                Member.of("c:1", 3, MemberStatus.UP),
                Member.of("d:1", 4, MemberStatus.REMOVED).opsUrl("http://127.0.0.1:4"),
                Member.of("e:1", 5, MemberStatus.UNREACHABLE).opsUrl("http://127.0.0.1:5"));
        assertThat(connectivity.reports()).extracting(ConnectivityReport::name).containsExactly("b:1", "e:1");
        assertThat(connectivity.reports())
                .extracting(ConnectivityReport::status)
                .containsOnly(ConnectivityStatus.UNKNOWN);
        check(SELF, PEER.opsUrl("http://127.0.0.1:7"));
        assertThat(connectivity.reports())
                .extracting(client -> client.url().orElseThrow())
                .containsExactly("http://127.0.0.1:7");
        monitor.advanceAndRun(Duration.ofSeconds(1));
        assertThat(connectivity.reports())
                .extracting(
                        ConnectivityReport::status, client -> client.message().orElse(""))
                .containsExactly(
                        tuple(
                                ConnectivityStatus.OFFLINE,
                                "The member does not answer, because the connection is refused. Start the member. If it is already running, check its address and port in /health/cluster."));
        check(SELF);
        assertThat(connectivity.reports()).isEmpty();
    }

    @Test
    void theNumberOfPeersIsLimited() throws Exception {
        Member[] members = new Member[1_000];
        for (int i = 0; i < members.length; i++) {
            members[i] = Member.of("m" + i + ":1", 1, MemberStatus.UP).opsUrl("http://127.0.0.1:1");
        }
        check(members);
        assertThat(connectivity.reports()).hasSize(100);
    }

    private void check(Member... members) throws Exception {
        provider.members = List.of(members);
        stateCheck.check();
    }

    private static final class FakeProvider implements ClusterProvider {

        private List<Member> members = List.of(SELF);

        @Override
        public ClusterState state() {
            return members == null
                    ? null
                    : new ClusterState(SELF.uniqueAddress(), Optional.of(SELF.address()), members);
        }

        @Override
        public void leave() {
            throw new IllegalStateException("not asked for");
        }

        @Override
        public void down(NodeAddress address) {
            throw new IllegalStateException("not asked for");
        }
    }
}
