package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.netty.SidecarClient.statusCode;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RunChecksTest {

    private static final CheckOptions HOURLY =
            CheckOptions.readiness().interval(Duration.ofHours(1)).timeout(Timeouts.WAIT);

    private final AtomicReference<HealthCheck> check = new AtomicReference<>(HealthResult::healthy);
    private final AtomicReference<ShardStatus> shard = new AtomicReference<>(HEALTHY);
    private final AtomicInteger calls = new AtomicInteger();

    private OpsSidecarBuilder builder(CheckOptions options) {
        return OpsSidecar.builder("n1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .shards(ShardProvider.of(1, () -> List.of(ShardState.unreplicated(0, shard.get()))))
                .check("disk", options, () -> {
                    calls.incrementAndGet();
                    return check.get().check();
                });
    }

    @Test
    void theProbesAndTheListOfShardsShowEachChangeAtOnce() throws InterruptedException {
        try (OpsSidecar sidecar = builder(HOURLY).start()) {
            for (int i = 0; i < 20; i++) {
                shard.set(i % 2 == 0 ? HEALTHY : UNAVAILABLE);
                HealthResult result = HealthResult.healthy().withDetail("turn", i);
                check.set(() -> result);

                sidecar.runChecks();

                assertThat(statusCode(sidecar, "/health/quick")).isEqualTo(i % 2 == 0 ? 200 : 503);
                assertThat(get(sidecar, "/health?limit=1").body())
                        .contains(
                                "{\"turn\":" + i + "}",
                                "{\"id\":0,\"status\":\"" + shard.get().label());
            }
            assertThat(calls).as("one at the start, and none for a request").hasValue(21);
        }
    }

    @Test
    void eachCallCountsOnceTowardsFallAndRise() throws InterruptedException {
        try (OpsSidecar sidecar = builder(HOURLY.fall(3).rise(2)).start()) {
            assertReadiness(sidecar, true);
            check.set(() -> HealthResult.unhealthy("full"));
            assertReadiness(sidecar, true, true, false);
            check.set(HealthResult::healthy);
            assertReadiness(sidecar, false, true);
        }
    }

    private static void assertReadiness(OpsSidecar sidecar, boolean... afterEachRun) throws InterruptedException {
        for (boolean expected : afterEachRun) {
            sidecar.runChecks();
            assertThat(sidecar.isReady()).isEqualTo(expected);
        }
    }

    @Test
    void itThrowsWithinACheck() throws InterruptedException {
        try (OpsSidecar sidecar = builder(HOURLY).start()) {
            check.set(() -> {
                sidecar.runChecks();
                return HealthResult.healthy();
            });

            sidecar.runChecks();

            assertThat(get(sidecar, "/ready").body()).contains("it would wait for itself");
        }
    }

    @Test
    void itThrowsOnTheEventLoop() {
        AtomicReference<OpsSidecar> self = new AtomicReference<>();
        Route route = Route.get("/run").lane(Lane.LOOP).handledBy(request -> {
            assertThatIllegalStateException().isThrownBy(self.get()::runChecks).withMessageContaining("event loop");
            return Response.empty(204);
        });
        try (OpsSidecar sidecar = builder(HOURLY).route(route).start()) {
            self.set(sidecar);
            assertThat(statusCode(sidecar, "/run")).isEqualTo(204);
        }
    }

    @Test
    void itThrowsAfterCloseAlsoInAThreadThatWaits() throws InterruptedException {
        OpsSidecar sidecar = builder(HOURLY.interruptAtTimeout()).start();
        FutureTask<Boolean> waiting = new FutureTask<>(() -> {
            sidecar.runChecks();
            return true;
        });
        try (sidecar) {
            sidecar.runChecks();
            check.set(() -> {
                new CountDownLatch(1).await();
                return HealthResult.healthy();
            });
            new Thread(waiting, "test-caller").start();
            await().until(() -> calls.get() == 3);
        }

        assertThat(waiting)
                .failsWithin(Timeouts.WAIT)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class);
        assertThatIllegalStateException().isThrownBy(sidecar::runChecks).withMessageContaining("is closed");
    }
}
