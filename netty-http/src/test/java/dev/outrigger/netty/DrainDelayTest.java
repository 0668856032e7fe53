package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** When a sidecar waits for load balancers, and when it does not. */
final class DrainDelayTest {

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ofMillis(20));
    }

    @Test
    void aNodeThatWasNeverReadyDoesNotWait() {
        OpsSidecar sidecar =
                builder().gate(ReadinessGate.closed("recovery", "reading")).start();
        assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);

        assertThat(waits(sidecar::close)).isFalse();
    }

    @Test
    void aNodeThatWasReadyOnceWaits() {
        ReadinessGate gate = ReadinessGate.closed("recovery", "reading");
        OpsSidecar sidecar = builder().gate(gate).start();
        gate.open();
        gate.close("restoring");

        assertThat(waits(sidecar::close)).isTrue();
    }

    @Test
    void aNodeThatOnlyPassedTheQuickProbeWaits() {
        OpsSidecar sidecar = startWithFailingCheck(CheckOptions.readiness().scope(CheckScope.EXTERNAL));
        await().until(() -> SidecarClient.statusCode(sidecar, "/health/quick") == 200);
        assertThat(sidecar.isReady()).isFalse();

        assertThat(waits(sidecar::close)).isTrue();
    }

    @Test
    void aNodeThatWasOnlyReadyWithoutSomeChecksWaits() {
        OpsSidecar sidecar = startWithFailingCheck(CheckOptions.readiness());
        assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(503);
        assertThat(SidecarClient.statusCode(sidecar, "/ready?exclude=cache")).isEqualTo(200);

        assertThat(waits(sidecar::close)).isTrue();
    }

    @Test
    void aNodeThatHasWaitedStillAnswersAndDoesNotWaitAgain() {
        OpsSidecar sidecar = builder().start();

        assertThat(waits(sidecar::drainAndWait)).isTrue();
        assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
        assertThat(waits(sidecar::close)).isFalse();
    }

    @Test
    void aHookThatHangsFailsLivenessAfterThirtyMinutes() throws InterruptedException {
        AtomicLong skipped = new AtomicLong();
        Semaphore engineStopped = new Semaphore(0);
        OpsSidecar sidecar = builder()
                .clocks(() -> System.nanoTime() + skipped.get(), InstantSource.system())
                .whenDrained(engineStopped::acquire)
                .start();
        Thread closer = new Thread(sidecar::close);
        closer.start();
        try {
            await().until(engineStopped::hasQueuedThreads);
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);

            skipped.set(Duration.ofMinutes(30).toNanos());

            await().until(() -> SidecarClient.statusCode(sidecar, "/livez") == 503);
            assertThat(sidecar.notReadyReasons()).contains("check:outrigger-shutdown");
        } finally {
            engineStopped.release();
            closer.join();
        }
    }

    @Test
    void anInterruptedWaitLeavesTheDelayToTheClose() {
        OpsSidecar sidecar = builder().drainDelay(Duration.ofHours(1)).start();
        Thread.currentThread().interrupt();
        sidecar.drainAndWait();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(waits(() -> sidecar.close(Duration.ofMillis(20)))).isTrue();
    }

    @Test
    void aCloseEndsTheWaitOfAnotherThread() {
        OpsSidecar sidecar = builder().drainDelay(Duration.ofHours(1)).start();
        Thread waiting = new Thread(sidecar::drainAndWait);
        waiting.start();
        await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

        sidecar.close(Duration.ZERO);

        await().until(() -> !waiting.isAlive());
    }

    @Test
    void theEventLoopLeavesTheWaitToTheClose() {
        AtomicReference<OpsSidecar> self = new AtomicReference<>();
        Route route = Route.get("/drain").access(Access.PROBE).lane(Lane.LOOP).handledBy(request -> {
            self.get().drainAndWait();
            return Response.text(200, "draining");
        });
        self.set(builder().route(route).start());

        assertThat(waits(() -> SidecarClient.get(self.get(), "/drain"))).isFalse();
        assertThat(self.get().isReady()).isFalse();
        assertThat(waits(self.get()::close)).isTrue();
    }

    private static OpsSidecar startWithFailingCheck(CheckOptions options) {
        return builder()
                .check("cache", options, () -> HealthResult.unhealthy("empty"))
                .start();
    }

    private static boolean waits(Runnable step) {
        try (LogCapture log = LogCapture.of("outrigger.sidecar", Level.INFO)) {
            step.run();
            return log.lines().contains("INFO node-1: the sidecar drains for 20 ms");
        }
    }
}
