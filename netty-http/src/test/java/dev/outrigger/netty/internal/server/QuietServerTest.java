package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A server needs fast ticks only while a connection is in use, or near a time limit. */
final class QuietServerTest {

    @Test
    void anIdleConnectionNeedsFastTicksOnlyBeforeItsLimit() {
        try (TestServer server = TestServer.withRoutes(TestServer.PING_ROUTE);
                RawClient client = server.connect()) {
            client.send(TestServer.PING).readUntil("pong");

            server.advance(Duration.ofSeconds(117));
            assertThat(server.needsFastTicks()).isFalse();
            server.advance(Duration.ofSeconds(1));
            assertThat(server.needsFastTicks()).isTrue();
        }
    }

    @Test
    void aSilentConnectionNeedsFastTicksBeforeItsLimit() {
        try (TestServer server = TestServer.withRoutes(TestServer.PING_ROUTE);
                RawClient client = server.connect()) {
            server.advance(Duration.ofSeconds(3));

            assertThat(server.needsFastTicks()).isTrue();
            assertThat(client.send(TestServer.LAST_PING).readToEnd()).endsWith("pong");
        }
    }

    @Test
    void anIncompleteRequestNeedsFastTicks() {
        try (TestServer server = TestServer.withRoutes(TestServer.PING_ROUTE);
                RawClient client = server.connect()) {
            client.send("GET /pi");
            server.awaitTick();

            assertThat(server.needsFastTicks()).isTrue();
        }
    }

    @Test
    void aRequestBetweenTwoTicksHasTheCurrentDate() {
        try (TestServer server = TestServer.withRoutes(TestServer.PING_ROUTE);
                RawClient client = server.connect()) {
            client.send(TestServer.PING).readUntil("pong");

            server.advanceBothClocksWithoutTick(Duration.ofSeconds(1));

            assertThat(client.send(TestServer.LAST_PING).readToEnd()).contains("2026 03:00:01 GMT");
        }
    }
}
