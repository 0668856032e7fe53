package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.internal.health.StartGrace;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Other members that start or recover cause no warning. */
@Tag("newest") // With slf4j 1.7, the pairs take the place of these messages.
class StartingMembersTest {

    private static final int LIMIT = (int) StartGrace.LIMIT.toSeconds();
    private static final MemberSummary WELL = summary(OverallStatus.HEALTHY, "All is well", false);
    private static final MemberSummary JOINING = summary(OverallStatus.DEGRADED, "The check cluster-up fails", false);

    @RegisterExtension
    private final LogCapture events = LogCapture.of("outrigger.health", Level.INFO);

    private final ManualClock clock = new ManualClock();
    private Optional<ClusterHealth> health = Optional.empty();
    private ShardIdSet missing = ShardIdSet.NONE;
    private final ClusterHealthLog log = new ClusterHealthLog("n1", () -> health, clock);

    private static MemberSummary summary(OverallStatus status, String message, boolean faultExpected) {
        MemberDetails details = new MemberDetails(
                true, true, 0, Optional.empty(), List.of(), ShardIdSet.NONE, Optional.empty(), faultExpected);
        return new MemberSummary(status, message, true, Optional.empty(), Optional.of(details));
    }

    private static Consumer<ClusterAssessment> answering(String address, MemberStatus status, MemberSummary summary) {
        return cluster -> cluster.addAnswer(address, status, summary);
    }

    private static Consumer<ClusterAssessment> silent(String address, MemberStatus status) {
        PeerHealth peer = new PeerHealth(false, Optional.empty(), Optional.of(PeerFault.TIMEOUT));
        return cluster -> cluster.addPeer(address, status, Optional.of(peer));
    }

    private void run(int seconds, Consumer<ClusterAssessment> peers) {
        ClusterAssessment cluster = new ClusterAssessment();
        cluster.addAnswer("n1", MemberStatus.UP, WELL);
        peers.accept(cluster);
        health = Optional.of(cluster.result("n1", missing, Set.of()));
        for (int i = 0; i < seconds; i++) {
            log.check();
            clock.advance(Duration.ofSeconds(1));
        }
    }

    private List<String> warnings() {
        return events.messages().stream()
                .filter(line -> line.startsWith("WARN"))
                .toList();
    }

    @Test
    void aMemberThatJoinsLaterCausesNoWarning() {
        run(2 * LIMIT, cluster -> {});

        run(20, silent("n2", MemberStatus.JOINING));
        run(20, answering("n2", MemberStatus.JOINING, JOINING));
        run(5, answering("n2", MemberStatus.UP, JOINING));
        run(LIMIT, answering("n2", MemberStatus.UP, WELL));

        assertThat(events.messages())
                .containsExactly(
                        "INFO n1: other members may still be starting", "INFO n1: the other members are healthy");
    }

    @Test
    void aMemberThatNeverAnswersAndItsShardsAreWarnedAboutAfterTheLimit() {
        missing = ShardIdSet.below(2);
        run(LIMIT, silent("n2", MemberStatus.UNREACHABLE));
        assertThat(warnings()).isEmpty();

        run(LIMIT, silent("n2", MemberStatus.UNREACHABLE));

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("n2 does not answer", "2 shards are available on no");
    }

    @Test
    void aMemberThatDiesIsWarnedAboutAtOnceAndItsRestartIsNot() {
        run(2, answering("n2", MemberStatus.UP, WELL));

        run(2, silent("n2", MemberStatus.UP));
        assertThat(warnings()).hasSize(1);

        run(20, answering("n2", MemberStatus.JOINING, JOINING));
        assertThat(warnings()).hasSize(1);
    }

    @Test
    void aMemberThatDiesDuringItsStartIsWarnedAboutAtOnce() {
        run(2, answering("n2", MemberStatus.JOINING, JOINING));

        run(2, silent("n2", MemberStatus.JOINING));

        assertThat(warnings()).hasSize(1);
    }

    @Test
    void aRejectedTokenIsWarnedAboutAtOnce() {
        PeerHealth peer = new PeerHealth(true, Optional.empty(), Optional.of(PeerFault.ofStatus(401)));

        run(2, cluster -> cluster.addPeer("n2", MemberStatus.UP, Optional.of(peer)));

        assertThat(warnings()).singleElement().asString().contains("(401)");
    }

    @Test
    void aStartingMemberHidesNoOtherOne() {
        run(2, answering("n2", MemberStatus.UP, WELL));

        run(2, silent("n2", MemberStatus.UP).andThen(silent("n3", MemberStatus.JOINING)));

        assertThat(warnings()).singleElement().asString().contains("n2").doesNotContain("n3");
    }

    @Test
    void aRecoveryElsewhereIsLoggedOnlyWhenItHasStalled() {
        run(2, answering("n2", MemberStatus.UP, WELL));

        MemberSummary recovering = summary(OverallStatus.DEGRADED, "recovering", true);
        run(
                2 * LIMIT,
                answering(
                        "n2",
                        MemberStatus.UP,
                        MemberSummary.ofJson(recovering.toJson()).orElseThrow()));
        assertThat(events.messages()).isEmpty();

        MemberSummary stalled = summary(OverallStatus.DEGRADED, "stalled", false);
        run(2, answering("n2", MemberStatus.UP, stalled));
        assertThat(warnings()).singleElement().asString().contains("n2: stalled");
    }
}
