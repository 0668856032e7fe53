package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.testing.LogCapture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A host that shuts down its event loops before it closes the sidecar. */
final class EndedEventLoopTest {

    @SuppressWarnings("deprecation") // for Netty 4.1 too
    private final EventLoopGroup hosts = new NioEventLoopGroup(1);

    private OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .eventLoops(hosts);
    }

    private void shutDown() {
        hosts.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void aSidecarRefusesToStartOnIt() {
        shutDown();
        assertThatThrownBy(() -> builder().start())
                .isInstanceOf(SidecarStartException.class)
                .hasMessage("The host's NioEventLoopGroup is shut down. Give the sidecar event loops that run"
                        + " until it is closed.");
    }

    @Test
    void aRunningSidecarWarnsOnceAndCloses() {
        try (LogCapture log = LogCapture.of("outrigger", Level.WARN);
                LogCapture netty = LogCapture.of("io.netty", Level.WARN);
                OpsSidecar sidecar = builder().start()) {
            String address = sidecar.address().toString();
            shutDown();
            await().until(() -> !log.lines().isEmpty());
            sidecar.drain();
            sidecar.close();
            sidecar.drain();
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .startsWith("WARN The sidecar no longer answers at " + address + ", since the host has shut down");
            assertThat(netty.lines()).isEmpty();
        }
    }
}
