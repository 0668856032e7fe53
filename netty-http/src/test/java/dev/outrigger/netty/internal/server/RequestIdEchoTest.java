package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code X-Request-Id} header of responses. */
final class RequestIdEchoTest {

    private final TestServer server =
            TestServer.withRoutes(TestServer.PING_ROUTE, Route.get("/read").handledBy(r -> Response.text(200, "pong")));

    @AfterEach
    void close() {
        server.close();
    }

    private String answer(String path, String fields) {
        return server.exchange("GET " + path + " HTTP/1.1\r\nHost: a\r\n" + fields + "Connection: close\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ping", "/read"})
    void theClientsRequestIdIsEchoed(String path) {
        assertThat(answer(path, "x-request-id: a.B:9/+=_-\r\n"))
                .isEqualTo(ExpectedResponses.text(
                        200,
                        "OK",
                        "pong",
                        ExpectedResponses.requestIdHeader("a.B:9/+=_-") + ExpectedResponses.CLOSE_HEADER));
    }

    @Test
    void aReadRequestWithoutAnIdGetsOne() {
        assertThat(answer("/read", ""))
                .isEqualTo(ExpectedResponses.text(
                        200, "OK", "pong", ExpectedResponses.ASSIGNED_ID_HEADER + ExpectedResponses.CLOSE_HEADER));
    }

    @Test
    void aProbeWithoutAnIdGetsNone() {
        assertThat(answer("/ping", "")).isEqualTo(ExpectedResponses.LAST_PONG);
    }

    @Test
    void aMalformedIdIsReplacedAndNotEchoed() {
        assertThat(answer("/read", "X-Request-Id: a b\r\n"))
                .isEqualTo(ExpectedResponses.text(
                        200, "OK", "pong", ExpectedResponses.ASSIGNED_ID_HEADER + ExpectedResponses.CLOSE_HEADER));
        assertThat(answer("/ping", "X-Request-Id: " + "x".repeat(129) + "\r\n")).isEqualTo(ExpectedResponses.LAST_PONG);
    }

    @Test
    void anErrorHasTheSameIdInHeaderAndBody() {
        assertThat(answer("/none", ""))
                .isEqualTo(ExpectedResponses.problem(
                        404,
                        "Not Found",
                        "",
                        ExpectedResponses.CLOSE_HEADER,
                        "No route has this path. Check the path and the port, and that the route is enabled.",
                        "0000000000000000"));
    }
}
