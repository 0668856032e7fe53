package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A whole sidecar starts before its engine. */
final class QuietStartTest {

    @RegisterExtension
    private final LogCapture health = LogCapture.of("outrigger.health", Level.WARN);

    @RegisterExtension
    private final LogCapture cluster = LogCapture.of("outrigger.cluster", Level.WARN);

    private volatile boolean engineStarted;

    private <T> T fromEngine(T value) {
        if (!engineStarted) {
            throw new IllegalStateException("The engine has not started.");
        }
        return value;
    }

    @Test
    void providersThatThrowUntilTheEngineHasStartedCauseNoWarningEvenIfClientsAsk() {
        try (OpsSidecar sidecar = OpsSidecar.builder("n1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .cluster(() -> fromEngine(ClusterState.standalone(Member.of("n1", 1, MemberStatus.UP))))
                .shards(ShardProvider.named(() -> fromEngine(List.of(NamedShard.of("orders")))))
                .start()) {
            await().until(() -> SidecarClient.get(sidecar, "/ready").body().contains("The engine has not started."));
            assertThat(SidecarClient.get(sidecar, "/cluster/members").statusCode())
                    .isEqualTo(503);
            assertThat(SidecarClient.get(sidecar, "/cluster/restart-safety").statusCode())
                    .isEqualTo(503);

            engineStarted = true;

            await().until(() ->
                    SidecarClient.get(sidecar, "/cluster/restart-safety").statusCode() == 200 && sidecar.isReady());
        }
        assertThat(health.messages()).isEmpty();
        assertThat(cluster.messages()).isEmpty();
    }
}
