package dev.outrigger.netty;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** Checks that probes answer and report the error when the host's code fails. */
final class FaultyHostTest {

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static ShardProvider provider(int total, Listing listing) {
        return new ShardProvider() {
            @Override
            public int totalShards() {
                return total;
            }

            @Override
            public void visitShards(ShardVisitor visitor) throws Exception {
                listing.listTo(visitor);
            }
        };
    }

    private interface Listing {
        void listTo(ShardVisitor visitor) throws Exception;
    }

    @Test
    void aFailingShardProviderDegradesTheNodeButKeepsItAlive() {
        ShardProvider throwing = provider(8, visitor -> {
            throw new IllegalStateException("no meta data");
        });
        try (OpsSidecar sidecar = builder().shards(throwing).start()) {
            await().untilAsserted(() ->
                    assertThat(SidecarClient.get(sidecar, "/health").body()).contains("\"warnings\":[\""));
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
            assertThat(SidecarClient.get(sidecar, "/health").body()).contains("\"shards\":null");
        }
    }

    @Test
    void providersThatReturnNullBreakNoProbe() {
        MetricsSource nothing = () -> null;
        try (OpsSidecar sidecar = builder()
                .shards(ShardProvider.of(4, () -> null))
                .check("null", readiness(), () -> null)
                .metrics(nothing)
                .start()) {
            await().untilAsserted(() -> assertThat(
                            SidecarClient.get(sidecar, "/readyz/null").body())
                    .contains("\"code\":\"error\""));
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
            assertThat(SidecarClient.get(sidecar, "/metrics").body())
                    .contains("outrigger_scrape_errors_total{source=\"source\"} 1");
        }
    }

    @Test
    void sixtyFiveThousandShardsAreAllListed() {
        ShardProvider many = provider(65_536, visitor -> {
            for (int id = 0; id < 65_536; id++) {
                visitor.shard(id, ShardStatus.HEALTHY, Leadership.LOCAL, 5, 1_000_000L + id, 1_000_000L + id);
            }
        });
        try (OpsSidecar sidecar = builder().shards(many).start()) {
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 200);
            String body = SidecarClient.get(sidecar, "/health").body();
            assertThat(body)
                    .contains("\"total_shards\":65536,\"active_shards\":65536")
                    .contains("{\"id\":65535,");
            assertThat(SidecarClient.get(sidecar, "/metrics").body()).contains("_shards{status=\"healthy\"} 65536\n");
        }
    }

    @Test
    void anErrorInACheckFailsOnlyThatCheck() {
        try (OpsSidecar sidecar = builder()
                .check("broken", liveness(), () -> {
                    throw new StackOverflowError();
                })
                .check("well", readiness(), HealthResult::healthy)
                .start()) {
            await().until(() -> SidecarClient.statusCode(sidecar, "/livez") == 503);
            await().until(() -> SidecarClient.statusCode(sidecar, "/readyz/well") == 200);
            assertThat(SidecarClient.get(sidecar, "/livez/broken").body()).contains("\"code\":\"error\"");
        }
    }

    @Test
    void aFailingMetricsSourceLosesOnlyItsOwnFamilies() {
        MetricsSource bad = MetricsSource.named("bad", () -> {
            throw new IllegalStateException("closed");
        });
        MetricsSource good =
                MetricsSource.of("good", List.of(MetricFamily.gauge("depth", "Depth of the queue.", () -> 3)));
        try (OpsSidecar sidecar = builder().metrics(bad).metrics(good).start()) {
            assertThat(SidecarClient.get(sidecar, "/metrics").body())
                    .contains("outrigger_scrape_errors_total{source=\"bad\"} 1")
                    .contains("\ndepth 3");
        }
    }

    @Test
    void aScrapeHasEverythingElseWhileSixtyMBeansAndAGaugeWaitForOneLock() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        Locked locked = new Locked(lock);
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        for (int i = 0; i < 60; i++) {
            server.registerMBean(new Locked(lock), new ObjectName("db:type=Table,name=t" + i));
        }
        server.registerMBean(new Locked(new ReentrantLock()), new ObjectName("db:type=Wal"));
        List<MetricFamily> gauges =
                List.of(MetricFamily.gauge("stuck", "", locked::getSize), MetricFamily.gauge("free", "", () -> 3));
        lock.lock();
        try (OpsSidecar sidecar = builder()
                .metrics(JmxSource.of(server, "db:*"))
                .metrics(MetricsSource.of("gauges", gauges))
                .start()) {
            await().until(() -> scrape(sidecar, "1").contains("\nfree 3\n") && lock.getQueueLength() == 8 + 1);
            // The first of these scrapes waits for the hung calls until its own timeout is near.
            for (int i = 0; i < 20; i++) {
                assertThat(scrape(sidecar, "3"))
                        .contains("\noutrigger_live 1\n", "db_size{type=\"Wal\"} 7\n", "\nfree 3\n")
                        .doesNotContain("Table", "stuck");
            }
            assertThat(lock.getQueueLength()).isEqualTo(8 + 1);
            lock.unlock();
            await().untilAsserted(() -> assertThat(scrape(sidecar, "10")).contains("\nstuck 7\n", "name=\"t59\""));
        } finally {
            if (lock.isHeldByCurrentThread()) {
                lock.unlock();
            }
        }
    }

    private static String scrape(OpsSidecar sidecar, String timeoutSeconds) {
        return SidecarClient.get(sidecar, "/metrics", "X-Prometheus-Scrape-Timeout-Seconds", timeoutSeconds)
                .body();
    }

    public interface LockedMBean {
        int getSize();
    }

    public record Locked(ReentrantLock lock) implements LockedMBean {

        @Override
        public int getSize() {
            lock.lock();
            try {
                return 7;
            } finally {
                lock.unlock();
            }
        }
    }

    @Test
    void everyCheckThatHangsIsReportedWithinItsTimeoutAndRunOnce() {
        CountDownLatch never = new CountDownLatch(1);
        OpsSidecarBuilder builder = builder();
        List<String> names = List.of("a", "b", "c", "d");
        for (String name : names) {
            builder.check(name, readiness().timeout(Duration.ofMillis(200)).interval(Duration.ofMillis(200)), () -> {
                never.await();
                return HealthResult.healthy();
            });
        }
        try (OpsSidecar sidecar = builder.start()) {
            for (String name : names) {
                await().untilAsserted(() -> assertThat(
                                SidecarClient.get(sidecar, "/readyz/" + name).body())
                        .contains("\"status\":\"hung\"", "\"code\":\"timeout\""));
            }
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
            long running = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().startsWith("outrigger-check-"))
                    .count();
            assertThat(running).isEqualTo(names.size());
        } finally {
            never.countDown();
        }
    }
}
