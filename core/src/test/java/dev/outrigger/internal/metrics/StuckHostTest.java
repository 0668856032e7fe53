package dev.outrigger.internal.metrics;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.outrigger.http.Response;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.testing.LogCapture;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Gauge;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scrape ends within its timeout with everything that could be read, whatever hangs. */
class StuckHostTest {

    private static final MetricsSource FINE = source("fine", MetricFamily.gauge("fine", "", () -> 1));

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.INFO);

    private final SteppedScrapes scrapes = new SteppedScrapes();
    private final AtomicBoolean locked = new AtomicBoolean(true);
    private final AtomicInteger calls = new AtomicInteger();
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @AfterEach
    void eachSpareThreadIsGivenBack() {
        unlock();
        scrapes.pass(ofSeconds(10));
        assertThat(scrapes.blockedThreads()).isZero();
        assertThat(scrapes.spareThreads).isZero();
        assertThat(scrapes.timer.timers()).isZero();
    }

    @Test
    void aGaugeThatHangsCostsOnlyItselfAndIsLoggedOnceWithItsStack() throws Exception {
        scrapes.serve(source("s", gauge("before"), MetricFamily.gauge("stuck", "", this::read), gauge("after")), FINE);
        for (int i = 1; i <= 3; i++) {
            assertThat(scrapes.scrape())
                    .contains("\nbefore 1\n", "\nafter 1\n", "\nfine 1\n", errors("s", i), errors("fine", 0))
                    .doesNotContain("stuck");
        }
        assertThat(calls).hasValue(1);
        assertThat(log.lines()).singleElement().asString().startsWith("WARN s stuck: ");
        assertThat(ThrowableProxyUtil.asString(log.events().get(0).getThrowableProxy()))
                .contains("StuckHostTest.read");

        unlock();
        assertThat(scrapes.scrape()).contains("\nstuck 1\n", errors("s", 3));
        assertThat(log.lines()).last().asString().startsWith("INFO s stuck: no longer fails");
    }

    @Test
    void onlyTheFirstScrapeWaitsForACallThatHangs() throws Exception {
        scrapes.serve(source("s", MetricFamily.gauge("stuck", "", this::read)));
        assertThat(timeOfAScrape()).isEqualTo(ofSeconds(9));
        assertThat(timeOfAScrape()).isZero();
    }

    @Test
    void aSourceThatHangsCostsOnlyItself() throws Exception {
        scrapes.serve(MetricsSource.named("stuck", () -> List.of(gauge("late" + (int) read()))), FINE);
        assertThat(scrapes.scrape()).contains("\nfine 1\n", errors("stuck", 1));
        assertThat(scrapes.scrape()).contains("\nfine 1\n", errors("stuck", 2));
        assertThat(calls).hasValue(1);
        assertThat(log.lines()).singleElement().asString().startsWith("WARN stuck: This metrics source failed");
    }

    @Test
    void anItemThatHangsCostsOnlyItsOwnSample() throws Exception {
        scrapes.serve(source(
                "s",
                MetricFamily.ofEach(
                        MetricType.GAUGE,
                        "size",
                        "",
                        () -> List.of("a", "b", "c"),
                        table -> Labels.of("table", table),
                        table -> table.equals("b") ? read() : 2)));
        for (int i = 1; i <= 3; i++) {
            assertThat(scrapes.scrape())
                    .contains("size{table=\"a\"} 2\nsize{table=\"c\"} 2\n", errors("s", i))
                    .doesNotContain("\"b\"");
        }
        assertThat(scrapes.blockedThreads()).isEqualTo(2);
        assertThat(log.lines()).singleElement().asString().containsPattern("^WARN s size.table=.?b.?.: ");
    }

    @Test
    void slowSourcesAreWaitedForSideBySide() throws Exception {
        scrapes.serve(slow("a", ofSeconds(8)), slow("b", ofSeconds(8)), slow("c", ofSeconds(8)));
        assertThat(scrapes.scrape()).contains("\na 1\n", "\nb 1\n", "\nc 1\n");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aHurriedScraperDoesNotCutShortAPatientOne() throws Exception {
        scrapes.serve(slow("slow", ofSeconds(20)), FINE);
        CompletableFuture<Response> hurried = scrapes.send(withTimeout("1"));
        CompletableFuture<Response> patient = scrapes.send(withTimeout("30"));
        assertThat(scrapes.await(hurried)).contains("\nfine 1\n").doesNotContain("\nslow 1\n");
        assertThat(patient).isNotDone();
        assertThat(scrapes.await(patient)).contains("\nfine 1\n", "\nslow 1\n");
    }

    @Test
    void scrapesThatKeepArrivingDoNotKeepOldValuesAlive() throws Exception {
        AtomicInteger value = new AtomicInteger();
        scrapes.serve(source(
                "s", MetricFamily.gauge("n", "", value::incrementAndGet), MetricFamily.gauge("stuck", "", this::read)));
        scrapes.send(FakeRequest.get("/metrics"));
        scrapes.pass(ofSeconds(5));
        assertThat(scrapes.scrape()).contains("\nn 1\n");
        assertThat(scrapes.scrape()).contains("\nn 2\n");
    }

    @Test
    void aPatientScraperDoesNotKeepOldValuesAliveForOthers() throws Exception {
        AtomicInteger value = new AtomicInteger();
        scrapes.serve(source(
                "s", MetricFamily.gauge("n", "", value::incrementAndGet), MetricFamily.gauge("stuck", "", this::read)));
        CompletableFuture<Response> patient = scrapes.send(withTimeout("120"));
        scrapes.pass(ofSeconds(10));
        assertThat(scrapes.scrape()).contains("\nn 2\n");
        assertThat(timeOfAScrape()).isZero();
        assertThat(scrapes.await(patient)).contains("\nn 1\n");
    }

    @Test
    void aCallThatAHurriedScraperLeftBehindIsWaitedFor() throws Exception {
        scrapes.serve(slow("slow", ofSeconds(1)));
        assertThat(scrapes.await(scrapes.send(withTimeout("0.5")))).doesNotContain("\nslow 1\n");
        assertThat(scrapes.scrape()).contains("\nslow 1\n");
    }

    @Test
    void aHurriedScraperGetsItsValuesIfTheCollectionEndsJustThen() throws Exception {
        scrapes.serve(FINE, source("s", MetricFamily.gauge("stuck", "", this::read)));
        scrapes.send(FakeRequest.get("/metrics"));
        CompletableFuture<Response> hurried = scrapes.send(withTimeout("2"));
        scrapes.pass(ofMillis(1_475));
        scrapes.clock.advance(ofMillis(25));
        scrapes.timer.runDue();
        unlock();
        assertThat(scrapes.await(hurried)).contains("\nfine 1\n", "\nstuck 1\n");
    }

    @Test
    void aCollectionEndsWhenItsScrapersHaveGone() throws Exception {
        scrapes.serve(source("s", MetricFamily.gauge("stuck", "", this::read)));
        scrapes.sendAndDisconnect();
        scrapes.pass(ofMillis(25));
        assertThat(scrapes.timer.timers()).isZero();
    }

    @Test
    void aCollectionEndsQuietlyWhenTheLaneIsClosed() throws Exception {
        scrapes.serve(source("s", MetricFamily.gauge("stuck", "", this::read)));
        scrapes.send(FakeRequest.get("/metrics"));
        scrapes.pass(ofMillis(25));
        scrapes.closed = true;
        scrapes.pass(ofSeconds(10));
        assertThat(scrapes.timer.timers()).isZero();
    }

    @Test
    void twoThreadsCanCollectARegistryAtOnce() throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        PrometheusSource source = PrometheusSource.of(registry);
        CyclicBarrier both = new CyclicBarrier(2);
        registry.register(nameless("met", () -> assertDoesNotThrow(() -> both.await(60, TimeUnit.SECONDS))));
        CompletableFuture<List<MetricFamily>> other = CompletableFuture.supplyAsync(source::collect);
        assertThat(source.collect()).extracting(MetricFamily::name).containsExactly("met");
        assertThat(other.get()).extracting(MetricFamily::name).containsExactly("met");
    }

    @Tag("newest")
    @Test
    void aCollectorWithManyFamiliesThatHangsLeavesThreadsForTheRestOfItsRegistry() throws Exception {
        CollectorRegistry registry = new CollectorRegistry(true);
        for (int i = 0; i < 170; i++) {
            Gauge.build("g" + i, "G.").register(registry).set(2);
        }
        locked.set(false);
        registry.register(new Collector() {
            @Override
            public List<MetricFamilySamples> collect() {
                double value = read();
                return IntStream.range(0, 150)
                        .<MetricFamilySamples>mapToObj(i -> new GaugeMetricFamily("m" + i, "M.", value))
                        .toList();
            }
        });
        locked.set(true);
        scrapes.serve(SimpleclientSource.of(registry));
        for (int i = 0; i < 4; i++) {
            // The search does not reach all neighbours in the two sixteenths that the collector shares with others.
            assertThat(scrapes.scrape().lines().filter(line -> line.matches("g\\w+ 2")))
                    .hasSizeGreaterThanOrEqualTo(170 - 30);
            assertThat(scrapes.blockedThreads()).isEqualTo(1 + 80);
        }
    }

    @Test
    void aFamilyIsReadOnlyIfAScraperAsksForIt() throws Exception {
        locked.set(false);
        scrapes.serve(source("s", MetricFamily.gauge("costly", "", this::read)), slow("slow", ofSeconds(1)));
        assertThat(scrapes.await(scrapes.send(FakeRequest.get("/metrics?name[]=slow"))))
                .contains("slow 1\n");
        assertThat(calls).hasValue(0);

        scrapes.send(FakeRequest.get("/metrics?name[]=slow"));
        scrapes.pass(ofMillis(500));
        assertThat(scrapes.scrape()).contains("\ncostly 1\n", "\nslow 1\n", errors("s", 0));
    }

    @Test
    void sixtyMBeansBehindOneLockCostNoOtherSeriesAndEightThreads() throws Exception {
        for (int i = 0; i < 60; i++) {
            register("db:type=Locked,name=n" + i, this::read);
            register("db:type=Open,name=n" + i, () -> 2);
        }
        scrapes.serve(JmxSource.of(server, "db:*"), FINE);
        for (int i = 1; i <= 5; i++) {
            String text = scrapes.scrape();
            assertThat(text.lines().filter(line -> line.endsWith("type=\"Open\"} 2")))
                    .hasSize(60);
            assertThat(text).contains("\nfine 1\n", errors("jmx", 60 * i)).doesNotContain("Locked");
            assertThat(scrapes.blockedThreads()).isEqualTo(8);
        }
        assertThat(log.lines()).hasSize(60).allMatch(line -> line.startsWith("WARN jmx db:"));

        unlock();
        assertThat(scrapes.scrape().lines().filter(line -> line.contains("Locked")))
                .hasSize(60);
    }

    /** A connection pool has an MBean for each connection, whose getters wait while it runs a query. */
    @Test
    void busyConnectionsOfAPoolDoNotCostTheIdleOnes() throws Exception {
        for (int i = 0; i < 50; i++) {
            boolean busy = i % 10 == 0;
            register("pool:type=DataSource,connection=" + i, () -> busy ? read() : 2);
        }
        scrapes.serve(JmxSource.of(server, "pool:*"));
        for (int i = 1; i <= 2; i++) {
            String text = scrapes.scrape();
            assertThat(text.lines().filter(line -> line.startsWith("pool_"))).hasSize(45);
            assertThat(text).contains(errors("jmx", 5 * i));
        }
    }

    @Test
    void manySlowMBeansAreServedAsFarAsTheyWereRead() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            register("db:type=Slow,name=n" + i, () -> scrapes.sleep(ofMillis(10)));
        }
        scrapes.serve(JmxSource.of(server, "db:*"), FINE);
        String text = scrapes.scrape();
        int served = (int) text.lines().filter(line -> line.startsWith("db_")).count();
        assertThat(served).isEqualTo(900);
        assertThat(text).contains("\nfine 1\n", errors("jmx", 100));
    }

    @Test
    void threadsStayLimitedIfTheNamesOfWhatHangsChange() throws Exception {
        scrapes.serve(JmxSource.of(server, "db:*"), FINE);
        for (int scrape = 0; scrape < 4; scrape++) {
            for (int i = 0; i < 50; i++) {
                register("db:type=T" + scrape + "x" + i, this::read);
            }
            assertThat(scrapes.scrape()).contains("\nfine 1\n");
        }
        assertThat(scrapes.blockedThreads()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void collectorsOfClientJavaThatHangCostOnlyThemselves(int hanging) throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        for (int i = 0; i < 300; i++) {
            boolean hangs = i % 5 == 0 && i / 5 < hanging;
            GaugeWithCallback.builder()
                    .name("g" + i)
                    .callback(callback -> callback.call(hangs ? read() : 2))
                    .register(registry);
        }
        scrapes.serve(PrometheusSource.of(registry));
        assertThatOnlyTheHangingAreLost(300 - hanging, hanging);
    }

    @Tag("newest")
    @Test
    void aCollectorOfSimpleclientThatHangsCostsOnlyItself() throws Exception {
        CollectorRegistry registry = new CollectorRegistry();
        for (int i = 0; i < 300; i++) {
            Gauge.build("g" + i, "G.").register(registry).set(2);
        }
        Gauge.build("stuck", "G.").register(registry).setChild(new Gauge.Child() {
            @Override
            public double get() {
                return read();
            }
        });
        scrapes.serve(SimpleclientSource.of(registry));
        assertThatOnlyTheHangingAreLost(300, 1);
    }

    @Test
    void aRegistryThatIsOnlySlowIsServedWhole() throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(nameless("slow", () -> {
            calls.incrementAndGet();
            return scrapes.sleep(ofSeconds(7));
        }));
        scrapes.serve(PrometheusSource.of(registry));
        assertThat(timeOfAScrape()).isEqualTo(ofSeconds(7));
        scrapes.pass(ofSeconds(8));
        calls.set(0);
        assertThat(scrapes.scrape()).containsOnlyOnce("\nslow 1\n").contains(errors("prometheus", 0));
        assertThat(calls).hasValue(1);
    }

    @Test
    void inTheRegistryOfTheSourceACollectorWithoutNamesCostsOnlyItself() throws Exception {
        PrometheusRegistry registry = PrometheusSource.newRegistry();
        MultiCollector removed = nameless("removed", () -> 2);
        registry.register(nameless("g_stuck", this::read));
        registry.register(nameless("g_throws", () -> List.<Double>of().get(0)));
        registry.register(nameless("g_fine", () -> 2));
        registry.register(removed);
        registry.unregister(removed);
        scrapes.serve(PrometheusSource.of(registry));
        assertThatOnlyTheHangingAreLost(1, 2);
        assertThat(scrapes.scrape()).doesNotContain("removed");
    }

    @Test
    void aCollectorWithoutNamesThatHangsCostsItsRegistryAndTwoThreads() throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(nameless("stuck", this::read));
        scrapes.serve(PrometheusSource.of(registry), FINE);
        for (int i = 1; i <= 3; i++) {
            assertThat(scrapes.scrape()).contains("\nfine 1\n", errors("prometheus", i));
        }
        assertThat(scrapes.blockedThreads()).isEqualTo(2);
    }

    private void assertThatOnlyTheHangingAreLost(int served, int lost) throws Exception {
        List<Integer> threads = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            String text = scrapes.scrape();
            assertThat(text.lines().filter(line -> line.matches("g\\w+ 2"))).hasSize(served);
            assertThat(text).contains("\"} " + lost * i + "\n");
            threads.add(scrapes.blockedThreads());
        }
        assertThat(threads).containsOnly(threads.get(0));
        assertThat(log.lines()).hasSize(lost);
    }

    private Duration timeOfAScrape() throws Exception {
        long start = scrapes.clock.getAsLong();
        scrapes.scrape();
        return Duration.ofNanos(scrapes.clock.getAsLong() - start);
    }

    private double read() {
        calls.incrementAndGet();
        return locked.get() ? scrapes.hang() : 1;
    }

    private void unlock() {
        locked.set(false);
        scrapes.wakeAll();
    }

    private MetricsSource slow(String name, Duration time) {
        return MetricsSource.named(name, () -> {
            scrapes.sleep(time);
            return List.of(gauge(name));
        });
    }

    private void register(String name, DoubleSupplier value) throws Exception {
        server.registerMBean(new Value(value), new ObjectName(name));
    }

    private static MultiCollector nameless(String name, DoubleSupplier value) {
        return () -> MetricSnapshots.of(GaugeSnapshot.builder()
                .name(name)
                .dataPoint(GaugeDataPointSnapshot.builder()
                        .value(value.getAsDouble())
                        .build())
                .build());
    }

    private static FakeRequest withTimeout(String seconds) {
        return FakeRequest.get("/metrics").header(ScrapeRequest.TIMEOUT_HEADER, seconds);
    }

    private static MetricFamily gauge(String name) {
        return MetricFamily.gauge(name, "", () -> 1);
    }

    private static MetricsSource source(String name, MetricFamily... families) {
        return MetricsSource.of(name, List.of(families));
    }

    private static String errors(String source, int count) {
        return "x_scrape_errors_total{source=\"" + source + "\"} " + count + "\n";
    }

    public interface ValueMBean {
        double getValue();
    }

    public record Value(DoubleSupplier supplier) implements ValueMBean {

        @Override
        public double getValue() {
            return supplier.getAsDouble();
        }
    }
}
