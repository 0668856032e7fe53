package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Nothing changes and nobody asks. The event loop ticks as seldom as the routes allow, and the monitor runs only then. */
class QuietNodeTest {

    private static final Duration STEP = Duration.ofMillis(250);
    private static final Duration SLOW_TICK = Duration.ofSeconds(2);

    private final ReadinessGate gate = ReadinessGate.opened("recovery");
    private ProbeClient client = new ProbeClient(HealthMonitor.builder().gate(gate));
    private Duration sinceTick = Duration.ZERO;
    private boolean fast;
    private int ticks;

    @Test
    void anHourPassesWithoutAReportAFastTickOrAFalseAlarm() {
        HealthReport before = client.routes.report();

        run(Duration.ofHours(1), true);

        assertThat(client.routes.report()).isSameAs(before);
        assertThat(ticks).isEqualTo(1_800);
        assertThat(client.get("/health/quick")).isEqualTo("200 OK");
        assertThat(client.get("/health")).startsWith("200 ").contains("\"uptime_seconds\":3600,");
        assertThat(client.routes.currentReport().uptime()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void theFirstProbeKnowsOfAMonitorThatHasStalledForFiveSeconds() {
        for (int seconds = 10; seconds < 12; seconds++) {
            run(Duration.ofSeconds(seconds), true);
            Duration silent = Duration.ofNanos(client.monitor.healthMonitor.nanosSinceHeartbeat());

            run(Duration.ofMillis(4_750).minus(silent), false);
            assertThat(client.statusCode("/ready")).isEqualTo(200);
            run(STEP, false);
            assertThat(client.get("/ready")).startsWith("503 ").contains("monitor_stalled");

            run(Duration.ofMillis(54_750), false);
            assertThat(client.statusCode("/livez")).isEqualTo(200);
            run(STEP, false);
            assertThat(client.statusCode("/livez")).isEqualTo(503);
        }
    }

    @Test
    void afterAPauseTheMonitorHasTwoSecondsToWakeUp() {
        run(Duration.ofMillis(11_750), true);

        client.monitor.clock.advance(Duration.ofMinutes(10));
        run(Duration.ofMillis(2_250), false);

        assertThat(fast).isTrue();
        assertThat(client.statusCode("/ready")).isEqualTo(200);
        run(Duration.ofSeconds(10), true);
        assertThat(fast).isFalse();
        assertThat(client.statusCode("/ready")).isEqualTo(200);
    }

    @Test
    void aPauseRightAfterTheRequestForAHeartbeatIsNoStall() {
        runUntilTheLatestRequestForAHeartbeat();

        client.monitor.clock.advance(Duration.ofSeconds(10));
        fast = client.routes.tick(SLOW_TICK.plus(STEP).toNanos());

        run(Duration.ofMillis(1_750), false);
        assertThat(client.statusCode("/ready")).isEqualTo(200);
        run(STEP, false);
        assertThat(client.statusCode("/ready")).isEqualTo(503);
    }

    @Test
    void theLatestRequestForAHeartbeatStillFindsAStallAtTheFirstTickAfterFiveSeconds() {
        runUntilTheLatestRequestForAHeartbeat();

        run(Duration.ofMillis(2_250), false);
        assertThat(client.statusCode("/ready")).isEqualTo(200);
        run(STEP, false);
        assertThat(client.statusCode("/ready")).isEqualTo(503);
    }

    /** The monitor has slept for 2.7 seconds then. */
    private void runUntilTheLatestRequestForAHeartbeat() {
        run(Duration.ofSeconds(10), true);
        client.monitor.clock.advance(Duration.ofMillis(1_300));
        client.monitor.runDueChecks();
        client.monitor.clock.advance(Duration.ofMillis(700));
        client.routes.tick(SLOW_TICK.toNanos());
        run(SLOW_TICK, false);
    }

    @Test
    void aStallThatBeginsWhileTheMonitorWorksEnds() {
        AtomicReference<Runnable> once = new AtomicReference<>(() -> {});
        client = new ProbeClient(HealthMonitor.builder().memberUp(() -> {
            once.getAndSet(() -> {}).run();
            return true;
        }));
        run(Duration.ofSeconds(10), true);
        run(Duration.ofMillis(3_750), false);
        once.set(() -> run(Duration.ofMillis(1_500), false));
        client.monitor.runDueChecks();
        assertThat(client.get("/ready")).contains("monitor_stalled");

        run(STEP, true);

        assertThat(client.statusCode("/ready")).isEqualTo(200);
    }

    @Test
    void aStallKeepsTheUptimeAndTheAgesAndIsExplained() {
        client = new ProbeClient(HealthMonitor.builder()
                .check("disk", CheckOptions.liveness().interval(Duration.ofMinutes(1)), HealthResult::healthy));
        client.monitor.runDueChecks();
        run(Duration.ofSeconds(30), true);

        run(Duration.ofSeconds(5), false);

        assertThat(client.get("/health")).contains("\"uptime_seconds\":35,", "\"age_ms\":35000,");
        assertThat(client.get("/ready")).contains("\"problems\":[{\"reason\":\"monitor_stalled\"");
    }

    @Test
    void onlyTheMonitorEncodesALargeReport() {
        List<String> lines = Collections.nCopies(100, "x".repeat(1_000));
        AtomicReference<HealthResult> result = new AtomicReference<>(HealthResult.healthy());
        client = new ProbeClient(HealthMonitor.builder()
                .check("disk", CheckOptions.liveness().interval(Duration.ofMinutes(1)), result::get));
        run(Duration.ofSeconds(10), true);
        result.set(HealthResult.healthy().withDetail("lines", lines));
        run(Duration.ofSeconds(80), true);
        AtomicInteger encodings = new AtomicInteger();
        client.onEncode = encodings::incrementAndGet;

        run(Duration.ofSeconds(1), false);
        assertThat(client.get("/ready").length()).isGreaterThan(100_000);
        assertThat(client.get("/health")).contains("\"uptime_seconds\":90,");
        run(Duration.ofSeconds(5), false);
        assertThat(client.get("/ready")).startsWith("503 ").contains("monitor_stalled");

        assertThat(encodings).hasValue(0);
    }

    @Test
    void aLongPollLearnsOfAStall() {
        run(Duration.ofSeconds(10), true);
        String etag = ProbeClient.header(client.send(FakeRequest.get("/ready")), "ETag")
                .orElseThrow();
        Response poll = client.send(
                FakeRequest.get("/ready").header("Prefer", "wait=60").header("If-None-Match", etag));

        run(Duration.ofSeconds(6), false);

        assertThat(ProbeClient.responseText(poll)).startsWith("503 ");
    }

    @Test
    void theAgeOfACheckGrowsBetweenItsResults() {
        client = new ProbeClient(HealthMonitor.builder()
                .check("disk", CheckOptions.liveness().interval(Duration.ofMinutes(1)), HealthResult::healthy));
        client.monitor.runDueChecks();

        run(Duration.ofSeconds(30), true);

        for (String path : new String[] {"/ready", "/health", "/ready?only=disk", "/livez/disk"}) {
            assertThat(client.get(path)).as(path).contains("\"age_ms\":30000,");
            assertThat(client.getAnonymously(path)).as(path).contains("\"age_ms\":30000,");
        }
        assertThat(client.send(FakeRequest.get("/ready")))
                .as("encoded once")
                .isSameAs(client.send(FakeRequest.get("/ready")));
    }

    @Test
    void resultsThatChangeNoVerdictAreEncodedOnlyForAProbe() {
        AtomicInteger encodings = new AtomicInteger();
        AtomicInteger calls = new AtomicInteger();
        client = new ProbeClient(HealthMonitor.builder()
                .check(
                        "disk",
                        CheckOptions.readiness().interval(SLOW_TICK),
                        () -> HealthResult.healthy().withDetail("call", calls.incrementAndGet())));
        run(Duration.ofSeconds(10), true);
        client.onEncode = encodings::incrementAndGet;

        run(Duration.ofMinutes(1), true);

        assertThat(encodings).hasValue(0);
        assertThat(client.get("/ready")).startsWith("200 ").contains("\"call\":35}");
        assertThat(client.get("/health")).contains("\"call\":35}");
    }

    @Test
    void theTicksKeepTheThreadOfTheMonitorBeating() {
        ManualClock clock = new ManualClock();
        try (HealthMonitor monitor =
                HealthMonitor.builder().clocks(clock, clock).build()) {
            HealthRoutes routes = HealthRoutes.of("node0", monitor, Runnable::run, new ManualScheduler(clock), clock);
            monitor.start();
            for (int i = 0; i < 5; i++) {
                clock.advance(SLOW_TICK);
                routes.tick(SLOW_TICK.toNanos());
                await().atMost(Duration.ofSeconds(30)).until(() -> monitor.nanosSinceHeartbeat() == 0);
            }
            assertThat(routes.report().isReady()).isTrue();
        }
    }

    private void run(Duration duration, boolean monitorWorks) {
        for (long steps = duration.dividedBy(STEP); steps > 0; steps--) {
            client.monitor.clock.advance(STEP);
            sinceTick = sinceTick.plus(STEP);
            if (fast || sinceTick.equals(SLOW_TICK)) {
                fast = client.routes.tick(sinceTick.toNanos());
                sinceTick = Duration.ZERO;
                ticks++;
                if (monitorWorks) {
                    client.monitor.runDueChecks();
                }
            }
            client.loop.runDue();
        }
    }
}
