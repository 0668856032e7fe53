package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log of the host waits for ever, for example since nobody reads the standard output of its container. */
class BlockedLogTest {

    @Test
    void whatTheEventLoopLogsDelaysNoProbe() {
        CountDownLatch read = new CountDownLatch(1);
        Route broken = Route.get("/broken").access(Access.PROBE).lane(Lane.LOOP).handledBy(request -> {
            throw new IllegalStateException("on purpose");
        });
        try (LogCapture log = LogCapture.of("outrigger.http", Level.INFO);
                OpsSidecar sidecar = builder()
                        .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                        .route(broken)
                        .start()) {
            log.beforeAppend(() -> awaitUninterruptibly(read));
            assertThat(SidecarClient.statusCode(sidecar, "/broken")).isEqualTo(500);
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
            assertThat(log.lines()).isEmpty();
            read.countDown();
            await().untilAsserted(() -> assertThat(log.lines()).hasSize(1));
        } finally {
            read.countDown();
        }
    }

    @Test
    void errorsOfHandlersAndMetricsStopNoRoute() {
        CountDownLatch read = new CountDownLatch(1);
        Route broken = Route.get("/broken").handledBy(request -> {
            throw new IllegalStateException("on purpose");
        });
        MetricsSource failing = MetricsSource.named("failing", () -> {
            throw new IllegalStateException("on purpose");
        });
        try (LogCapture log = LogCapture.of("outrigger", Level.INFO);
                OpsSidecar sidecar = builder().route(broken).metrics(failing).start()) {
            log.beforeAppend(() -> awaitUninterruptibly(read));
            for (int i = 0; i < 5; i++) { // There are two threads for each kind of route.
                assertThat(SidecarClient.statusCode(sidecar, "/broken")).isEqualTo(500);
                assertThat(SidecarClient.statusCode(sidecar, "/metrics")).isEqualTo(200);
            }
            read.countDown();
        } finally {
            read.countDown();
        }
    }

    /** The process once could not end, since its shutdown hook waited for the event loop. */
    @Test
    @Tag("slow")
    void aHandlerThatLogsOnTheEventLoopDoesNotKeepTheSidecarFromClosing() throws InterruptedException {
        CountDownLatch logging = new CountDownLatch(1);
        CountDownLatch read = new CountDownLatch(1);
        Route stuck = Route.get("/stuck").lane(Lane.LOOP).handledBy(request -> {
            logging.countDown();
            awaitUninterruptibly(read);
            return Response.empty(204);
        });
        OpsSidecar sidecar = builder().route(stuck).start();
        try (LogCapture log = LogCapture.of("outrigger", Level.INFO)) {
            log.beforeAppend(() -> awaitUninterruptibly(read));
            CompletableFuture.runAsync(() -> SidecarClient.get(sidecar, "/stuck"));
            assertThat(logging.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(CompletableFuture.runAsync(sidecar::close)).succeedsWithin(Duration.ofSeconds(40));
            read.countDown();
        } finally {
            read.countDown();
        }
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
