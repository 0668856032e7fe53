package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.netty.SidecarClient.statusCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.metrics.StorageUsage;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.LogCapture;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Gauge;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A host that asks its engine in everything that it gives to the sidecar, and never looks whether the engine is open. */
final class StoppedEngineTest {

    private static final List<String> READS = List.of(
            "/health",
            "/health?shards=true&limit=1",
            "/ready",
            "/metrics",
            "/metrics?name[]=gauge",
            "/?verbose",
            "/api/v1/status",
            "/health/cluster",
            "/cluster/members",
            "/cluster/shards?type=cart",
            "/cluster/restart-safety",
            "/cluster/restart-safety?shards=0");

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger", Level.WARN);

    private final FakeCluster cluster = new FakeCluster();
    private final Set<String> lateCalls = ConcurrentHashMap.newKeySet();
    private final AtomicInteger libraryReads = new AtomicInteger();
    private volatile boolean closed;

    @Test
    void nothingCallsTheEngineAfterDrainAndWaitAndAllKeepTheirLastValues() throws Exception {
        try (OpsSidecar sidecar = startAndRead(builder())) {
            sidecar.drainAndWait();
            closed = true;
            int stateCalls = cluster.stateCalls.get();
            sidecar.runChecks();
            READS.forEach(path -> get(sidecar, path));

            assertThat(lateCalls).isEmpty();
            assertThat(cluster.stateCalls).hasValue(stateCalls);
            assertThat(get(sidecar, "/metrics").body())
                    .contains("\ngauge 7", "\nin_registry 7", "\noutrigger_ready 0")
                    .doesNotContainPattern("scrape_errors_total\\S+ [1-9]");
            assertThat(get(sidecar, "/health").body()).contains("\"ok\":true", "\"shards\":[{\"id\":0");
            assertThat(get(sidecar, "/?verbose").body()).contains("7 keys", "last values, since the node stops");
            assertThat(get(sidecar, "/api/v1/status").body()).containsPattern("\"short_message\":\"[^\"]*last values");
            assertThat(statusCode(sidecar, "/cluster/members")).isEqualTo(200);
            assertThat(get(sidecar, "/cluster/shards?type=cart").body()).contains("while its engine is closed");
            assertThat(log.text()).doesNotContain("provider", "metrics source");
        }
    }

    @Test
    void theLibrarysMetricsMBeansLeaveAndDownGoOn() throws Exception {
        try (OpsSidecar sidecar = startAndRead(builder())) {
            sidecar.drainAndWait();
            int reads = libraryReads.get();
            String uptime = uptime(sidecar);

            await().until(() -> !uptime(sidecar).equals(uptime));
            assertThat(libraryReads).hasValueGreaterThan(reads);
            SidecarClient.sendJson(sidecar, "POST", "/cluster/down", "{\"address\":\"b:1\"}");
            cluster.others();
            assertThat(SidecarClient.sendJson(sidecar, "POST", "/cluster/leave", "{}")
                            .statusCode())
                    .isIn(200, 409);
            SidecarClient.sendJson(sidecar, "POST", "/cluster/leave?force=true", "{}");
            await().until(() -> cluster.calls.equals(List.of("down b:1", "leave")));
        }
    }

    @Test
    void nothingCallsTheEngineOnceTheFirstHookRuns() throws Exception {
        AtomicReference<OpsSidecar> sidecar = new AtomicReference<>();
        List<Integer> liveness = new CopyOnWriteArrayList<>();
        sidecar.set(startAndRead(builder().whenDrained(() -> {
            closed = true;
            sidecar.get().runChecks();
            READS.forEach(path -> get(sidecar.get(), path));
            liveness.add(statusCode(sidecar.get(), "/livez"));
        })));

        sidecar.get().close();

        assertThat(lateCalls).isEmpty();
        assertThat(liveness).containsExactly(200);
    }

    @Test
    void theHooksWaitForARunningCheck() throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        CountDownLatch mayReturn = new CountDownLatch(1);
        OpsSidecar sidecar = plain().check("slow", CheckOptions.readiness().timeout(Duration.ofHours(1)), () -> {
                    events.add("called");
                    mayReturn.await();
                    events.add("returned");
                    return HealthResult.healthy();
                })
                .whenDrained(() -> events.add("hook"))
                .start();
        await().until(() -> !events.isEmpty());

        CompletableFuture<Void> closing = CompletableFuture.runAsync(sidecar::close);
        await().until(() -> get(sidecar, "/ready").body().contains("the node stops"));
        mayReturn.countDown();
        closing.get();

        assertThat(events).containsExactly("called", "returned", "hook");
    }

    @Test
    void aCheckThatHangsIsWarnedOfAndTheHooksRun() {
        CountDownLatch called = new CountDownLatch(1);
        CountDownLatch hookHasRun = new CountDownLatch(1);
        OpsSidecar sidecar = plain().check("hung", CheckOptions.readiness(), () -> {
                    called.countDown();
                    hookHasRun.await();
                    return HealthResult.healthy();
                })
                .whenDrained(hookHasRun::countDown)
                .start();
        await().until(() -> called.getCount() == 0);

        sidecar.close();

        assertThat(hookHasRun.getCount()).isZero();
        assertThat(log.text()).contains("is still running on outrigger-check-");
    }

    @Test
    void withoutHooksCloseItselfWaitsForACheckAndWarns() {
        CountDownLatch called = new CountDownLatch(1);
        Semaphore closeHasReturned = new Semaphore(0);
        OpsSidecar sidecar = plain().check("hung", CheckOptions.readiness(), () -> {
                    called.countDown();
                    closeHasReturned.acquireUninterruptibly();
                    return HealthResult.healthy();
                })
                .start();
        await().until(() -> called.getCount() == 0);

        sidecar.close();
        closeHasReturned.release();

        assertThat(log.text()).contains("is still running on outrigger-check-");
    }

    @Test
    void theLibrarysHooksRunFirstAndThoseOfTheHostKeepTheirOrder() {
        List<String> order = new CopyOnWriteArrayList<>();
        plain().whenDrained(() -> order.add("registered before"))
                .install(registrar -> new LibraryRegistrar(registrar).whenDrained(() -> order.add("library")))
                .whenDrained(() -> order.add("registered after"))
                .start()
                .close();

        assertThat(order).containsExactly("library", "registered after", "registered before");
    }

    @Test
    void aHostThatTurnsThePauseOffIsCalledUntilTheEnd() throws Exception {
        try (OpsSidecar sidecar = startAndRead(builder().pauseHostCalls(false))) {
            sidecar.drainAndWait();
            closed = true;
            sidecar.runChecks();
            READS.forEach(path -> get(sidecar, path));

            assertThat(lateCalls).contains("check", "shards", "gauge", "registry", "storage", "line");
        }
    }

    private static String uptime(OpsSidecar sidecar) {
        return get(sidecar, "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("java_lang_uptime"))
                .findFirst()
                .orElseThrow();
    }

    private static OpsSidecar startAndRead(OpsSidecarBuilder builder) throws InterruptedException {
        OpsSidecar sidecar = builder.start();
        sidecar.runChecks();
        READS.forEach(path -> get(sidecar, path));
        return sidecar;
    }

    private static OpsSidecarBuilder plain() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private OpsSidecarBuilder builder() {
        CollectorRegistry registry = new CollectorRegistry();
        Gauge.build("in_registry", "Keys.").register(registry).setChild(new Gauge.Child() {
            @Override
            public double get() {
                return ask("registry", 7);
            }
        });
        StorageUsage storage = () -> ask("storage", List.of());
        MetricFamily ofLibrary = MetricFamily.gauge("own", "Reads.", libraryReads::incrementAndGet);
        return plain().check(
                        "engine",
                        CheckOptions.liveness().interval(Duration.ofMillis(5)).timeout(Duration.ofHours(1)),
                        () -> ask("check", HealthResult.healthy()))
                .connectivity(ConnectivityProbe.of("remote", () -> ask("probe", HealthResult.healthy())))
                .shards(ShardProvider.of(
                        1, () -> ask("shards", List.of(ShardState.unreplicated(0, ShardStatus.HEALTHY)))))
                .cluster(cluster)
                .enable(OptionalRoute.CLUSTER_DOWN)
                .enable(OptionalRoute.CLUSTER_LEAVE)
                .metrics(MetricsSource.of("own", List.of(MetricFamily.gauge("gauge", "Keys.", () -> ask("gauge", 7)))))
                .metrics(SimpleclientSource.of(registry))
                .metrics(MetricsSource.named("jvm", JmxSource.of("java.lang:type=Runtime")))
                .storage(storage)
                .statusLine("keys", () -> ask("line", "7 keys"))
                .install(registrar -> new LibraryRegistrar(registrar)
                        .prefixedMetrics(context -> MetricsSource.of("library", List.of(ofLibrary))));
    }

    private <T> T ask(String caller, T answer) {
        if (closed) {
            lateCalls.add(caller);
        }
        return answer;
    }
}
