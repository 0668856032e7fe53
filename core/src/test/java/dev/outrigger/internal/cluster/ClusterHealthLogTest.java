package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.testing.LogCapture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("newest") // With slf4j 1.7, the pairs take the place of these messages.
class ClusterHealthLogTest {

    @RegisterExtension
    private final LogCapture events = LogCapture.of("outrigger.health", Level.INFO);

    private Optional<ClusterHealth> health = Optional.empty();
    private final ClusterHealthLog log = new ClusterHealthLog("node-1", () -> health, () -> 0);

    /** Runs the check once with these members away. */
    private void checkWithout(String... away) {
        List<MemberHealth> problems = Stream.of(away)
                .map(member -> new MemberHealth(
                        member,
                        MemberStatus.UNREACHABLE,
                        true,
                        OverallStatus.UNKNOWN,
                        "unreachable",
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        health = Optional.of(
                new ClusterHealth(3, "n1", problems, ShardIdSet.NONE, ShardIdSet.NONE, Map.of(), List.of()));
        log.check();
    }

    @Test
    void aProblemThatLastsIsLoggedOnce() {
        log.check();
        checkWithout();
        checkWithout();
        checkWithout("n2");
        checkWithout("n3");
        assertThat(events.lines()).isEmpty();
        checkWithout("n3");
        checkWithout("n3");
        checkWithout();
        checkWithout("n3");
        checkWithout();
        checkWithout();
        assertThat(events.messages())
                .containsExactly(
                        "WARN node-1: in the cluster: n3 is unreachable. GET /?verbose says what to do.",
                        "INFO node-1: the other members are healthy");
    }
}
