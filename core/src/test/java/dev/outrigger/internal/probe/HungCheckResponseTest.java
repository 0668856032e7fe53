package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.ManualExecutor;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests the responses while a check hangs on a real thread. */
class HungCheckResponseTest {

    private final CountDownLatch release = new CountDownLatch(1);

    @Test
    void onlyAuthorisedReadersSeeTheStackOfAHungCheck() throws Exception {
        CheckOptions options = CheckOptions.liveness().timeout(Duration.ofMillis(50));
        try (HealthMonitor monitor =
                HealthMonitor.builder().check("engine", options, this::hang).build()) {
            ManualClock clock = new ManualClock();
            HealthRoutes routes =
                    HealthRoutes.of("node0", monitor, new ManualExecutor(), new ManualScheduler(clock), clock);
            Handler check = handler(routes, "/health/checks/{name}");
            FakeRequest request = FakeRequest.get("/").parameters(Map.of("name", "engine"));

            monitor.start();

            await().until(() -> responseText(check, request).contains("\"status\":\"hung\""));
            assertThat(responseText(check, request))
                    .startsWith("503 ")
                    .contains("\"stack\":[", "HungCheckResponseTest.hang(");
            assertThat(responseText(check, request.anonymous()))
                    .startsWith("503 ")
                    .contains("\"code\":\"timeout\"")
                    .doesNotContain("HungCheckResponseTest");
            assertThat(responseText(handler(routes, "/health"), FakeRequest.get("/health")))
                    .startsWith("503 {\"ok\":false,\"status\":\"unhealthy\"");
            release.countDown();
        }
    }

    private HealthResult hang() throws InterruptedException {
        release.await();
        return HealthResult.healthy();
    }

    private static String responseText(Handler handler, FakeRequest request) throws Exception {
        Response response = handler.handle(request);
        return ProbeClient.responseText(response);
    }

    private static Handler handler(HealthRoutes routes, String path) {
        return routes.routes().stream()
                .filter(route -> route.path().toString().equals(path))
                .findFirst()
                .map(Route::handler)
                .orElseThrow();
    }
}
