package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AuditLogTest {

    private final LogCapture log = LogCapture.of("outrigger.audit", Level.INFO);
    private final LogCapture access = LogCapture.of("outrigger.access", Level.OFF);
    private final AtomicInteger written = new AtomicInteger();
    private final AtomicInteger disconnected = new AtomicInteger();
    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private final CountDownLatch held = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);
    private final TestServer server = TestServer.withAuthenticator(
            BearerAuth.of("reader", "read-me", Permission.READ).and("writer", "write-me", Permission.WRITE),
            Route.get("/none").handledBy(r -> Response.text(200, "")),
            Route.writing(Method.PUT, "/ops/{key}").handledBy(r -> write()),
            Route.writing(Method.PUT, "/loop/{key}").lane(Lane.LOOP).handledBy(r -> write()),
            Route.writing(Method.PUT, "/fails/{key}").handledBy(r -> {
                throw new IllegalStateException("secret");
            }),
            Route.writing(Method.PUT, "/conflict/{key}").handledBy(r -> {
                throw Problem.of(409, "Not now").asException();
            }),
            Route.writing(Method.PUT, "/later/{key}")
                    .handledBy(r -> Response.async(later, disconnected::incrementAndGet)),
            Route.writing(Method.PUT, "/stream/{key}")
                    .handledBy(r -> Response.stream(200, Response.TEXT, RecordingBodyStream.of("piece"))));

    @AfterEach
    void close() {
        release.countDown();
        server.close();
        log.close();
        access.close();
    }

    private Response write() {
        written.incrementAndGet();
        return Response.empty(204);
    }

    private static String put(String path, String fields) {
        return "PUT " + path + " HTTP/1.1\r\nHost: a\r\nX-Request-Id: r-1\r\nContent-Length: 5\r\n" + fields
                + "\r\nvalue";
    }

    private static String authorised(String path) {
        return put(path, "Connection: close\r\nAuthorization: Bearer write-me\r\n");
    }

    private static String line(String phase, String principal, String route, String rest) {
        String who = principal.isEmpty() ? "127.0.0.1" : principal.replace(" principal=", "");
        String status = rest.replaceFirst(".* status=(\\d+) .*", ": $1");
        return "INFO " + phase + " PUT " + route + "/k by " + who + (status.startsWith(":") ? status : "") + " phase="
                + phase + " time=2026-11-21T03:00:00.000Z request_id=r-1 client=127.0.0.1" + principal
                + " method=PUT route=" + route + "/{key} path=" + route + "/k" + rest;
    }

    private void logged(String... lines) {
        await().untilAsserted(() -> assertThat(log.lines()).containsExactly(lines));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ops", "/loop"})
    void aWriteIsLoggedBeforeAndAfter(String path) {
        assertThat(server.exchange(authorised(path + "/k?value=hunter2"))).startsWith("HTTP/1.1 204 ");
        logged(
                line("before", " principal=writer", path, ""),
                line("after", " principal=writer", path, " status=204 outcome=ok"));
    }

    @Test
    void anAsyncResponseIsLoggedWhenItIsComplete() {
        try (RawClient client = server.connect()) {
            client.send(authorised("/later/k"));
            logged(line("before", " principal=writer", "/later", ""));
            later.complete(Response.empty(204));
            assertThat(client.readToEnd()).startsWith("HTTP/1.1 204 ");
        }
        logged(
                line("before", " principal=writer", "/later", ""),
                line("after", " principal=writer", "/later", " status=204 outcome=ok"));
    }

    @Test
    void aStreamIsLoggedWhenItStarts() {
        assertThat(server.exchange(authorised("/stream/k"))).endsWith("\r\n5\r\npiece\r\n0\r\n\r\n");
        logged(
                line("before", " principal=writer", "/stream", ""),
                line("after", " principal=writer", "/stream", " status=200 outcome=ok"));
    }

    @Test
    void aFailedWriteIsLoggedWithItsStatus() {
        assertThat(server.exchange(authorised("/fails/k"))).startsWith("HTTP/1.1 500 ");
        assertThat(server.exchange(authorised("/conflict/k"))).startsWith("HTTP/1.1 409 ");
        logged(
                line("before", " principal=writer", "/fails", ""),
                line("after", " principal=writer", "/fails", " status=500 outcome=server_error"),
                line("before", " principal=writer", "/conflict", ""),
                line("after", " principal=writer", "/conflict", " status=409 outcome=client_error"));
    }

    @Test
    void aRejectedWriteIsLogged() {
        assertThat(server.exchange(put("/ops/k", ""))).startsWith("HTTP/1.1 401 ");
        assertThat(server.exchange(put("/ops/k", "Authorization: Bearer read-me\r\n")))
                .startsWith("HTTP/1.1 403 ");
        assertThat(written).hasValue(0);
        logged(
                line("refused", "", "/ops", " status=401 outcome=client_error"),
                line("refused", "", "/ops", " status=403 outcome=client_error"));
    }

    @Test
    void requestsToOtherRoutesAreNotLogged() {
        assertThat(server.exchange(authorised("/none"))).startsWith("HTTP/1.1 405 ");
        assertThat(server.exchange(authorised("/nowhere"))).startsWith("HTTP/1.1 404 ");
        assertThat(server.exchange(authorised("/ops/k"))).startsWith("HTTP/1.1 204 ");
        await().untilAsserted(() -> assertThat(log.lines()).hasSize(2));
    }

    @Test
    void aWriteIsLoggedEvenIfTheClientDisconnects() {
        try (RawClient client = server.connect()) {
            client.send(authorised("/later/k"));
            logged(line("before", " principal=writer", "/later", ""));
            server.awaitTick();
            client.reset();
        }
        logged(
                line("before", " principal=writer", "/later", ""),
                line("after", " principal=writer", "/later", " outcome=client_left"));
        await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
        later.completeExceptionally(new IllegalStateException("nobody waits"));
        server.awaitTick();
        assertThat(log.lines()).hasSize(2);
    }

    @Test
    void aFullLogBlocksWritesButNotProbes() {
        log.beforeAppend(this::hold);
        server.fillLog();
        await().until(() -> held.getCount() == 0);
        try (RawClient client = server.connect()) {
            client.send(authorised("/ops/k"));
            server.awaitTick();
            assertThat(server.exchange("GET /nowhere HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 404 ");
            assertThat(written).hasValue(0);
            release.countDown();
            assertThat(client.readToEnd()).startsWith("HTTP/1.1 204 ");
        }
        assertThat(written).hasValue(1);
    }

    @Test
    @NeedsUnix("connections that are reset")
    void aWriteDoesNotStartAfterTheClientHasDisconnected() {
        log.beforeAppend(this::hold);
        server.fillLog();
        await().until(() -> held.getCount() == 0);
        try (RawClient client = server.connect()) {
            client.send(authorised("/ops/k"));
            server.awaitTick();
            client.reset();
            server.awaitTick();
        }
        release.countDown();
        await().untilAsserted(() -> assertThat(log.lines())
                .endsWith(
                        line("before", " principal=writer", "/ops", ""),
                        line("after", " principal=writer", "/ops", " outcome=client_left")));
        assertThat(written).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"256, 64, write-me", "256, 64, wrong", "8, 2, write-me"})
    @NeedsUnix("connections that are reset")
    void onlySomeWritesWaitForAFullLogAlsoIfTheirClientsLeave(int maxConnections, int waiting, String token) {
        try (TestServer limited = TestServer.withMaxConnections(
                maxConnections,
                BearerAuth.of("writer", "write-me", Permission.WRITE),
                Route.writing(Method.PUT, "/ops/{key}").handledBy(r -> write()))) {
            String request = put("/ops/k", "Connection: close\r\nAuthorization: Bearer " + token + "\r\n");
            log.beforeAppend(this::hold);
            limited.fillLog();
            await().until(() -> held.getCount() == 0);
            List<RawClient> clients =
                    Stream.generate(limited::connect).limit(waiting).toList();
            clients.forEach(client -> client.send(request));
            limited.awaitTick();
            clients.forEach(RawClient::reset);
            limited.awaitTick();
            try {
                assertThat(limited.exchange(request))
                        .startsWith("HTTP/1.1 503 ")
                        .contains("Retry-After: 1", "The log of the node is blocked or slow", "Nothing was changed");
            } finally {
                release.countDown();
            }
            await().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.matches("INFO (before|refused) PUT /ops/k .*"))
                    .hasSize(waiting));
            assertThat(written).hasValue(0);
            assertThat(limited.exchange(authorised("/ops/k"))).startsWith("HTTP/1.1 204 ");
        }
    }

    private void hold() {
        held.countDown();
        try {
            release.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
