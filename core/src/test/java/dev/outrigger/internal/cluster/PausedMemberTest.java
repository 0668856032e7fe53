package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualMonitor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The process of a member, or its machine, stands still for an hour. */
class PausedMemberTest {

    private static final MemberSummary HEALTHY =
            new MemberSummary(OverallStatus.HEALTHY, "All is well", true, Optional.empty(), Optional.empty());

    private final ManualMonitor monitor = new ManualMonitor(HealthMonitor.builder());
    private final ConnectivityChecks connectivity =
            ConnectivityChecks.start(List.of(), PeerCredentials.none(), monitor.healthMonitor);
    private HttpServer peer;
    private ClusterHealthCheck check;

    @BeforeEach
    void askThePeer() throws IOException {
        peer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        peer.createContext(MemberSummary.PATH, exchange -> {
            byte[] summary = HEALTHY.toJson();
            exchange.sendResponseHeaders(200, summary.length);
            exchange.getResponseBody().write(summary);
            exchange.close();
        });
        peer.start();
        Member self = Member.of("n1", 1, MemberStatus.UP);
        Member other = Member.of("n2", 2, MemberStatus.UP)
                .opsUrl("http://127.0.0.1:" + peer.getAddress().getPort());
        ClusterState state = new ClusterState(self.uniqueAddress(), Optional.empty(), List.of(self, other));
        connectivity.updatePeers(state);
        check = new ClusterHealthCheck(
                () -> Optional.of(state), () -> Optional.of(HEALTHY), connectivity, () -> false, monitor.clock);
        monitor.runDueChecks();
        assertThat(message()).isEmpty();
    }

    @AfterEach
    void stopThePeer() {
        peer.stop(0);
    }

    private String message() {
        check.check();
        return check.latest().orElseThrow().message();
    }

    private void pause() {
        monitor.clock.advance(Duration.ofHours(1));
        monitor.advance(Duration.ofMillis(1));
    }

    @Test
    void whatItKnewOfTheOthersBeforeIsNotCurrent() {
        pause();
        assertThat(message()).isEqualTo("n2: its last answer is out of date");
        assertThat(check.latest().orElseThrow().health()).isEqualTo(OverallStatus.UNKNOWN);

        monitor.advanceAndRun(ConnectivityProbe.INTERVAL);
        assertThat(message()).isEmpty();
    }

    @Test
    void itSeesAtOnceWhoHasStoppedMeanwhile() {
        peer.stop(0);
        pause();
        monitor.advanceAndRun(ConnectivityProbe.INTERVAL);
        assertThat(message()).isEqualTo("n2 does not answer");
    }
}
