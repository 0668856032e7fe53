package dev.outrigger.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.CollectionRun;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.NameFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** A scrape with {@code name[]}, as the status page sends every few seconds, reads only the MBeans that can serve those names. */
class RequestedMBeansTest {

    private static final Duration BUDGET = Duration.ofSeconds(10);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final MetricsCollector collector = MetricsCollector.of("x", List.of(JmxSource.of(server, "*:type=*")));
    private final AtomicInteger calls = new AtomicInteger();
    private final Supplier<Integer> getter = calls::incrementAndGet;

    @Test
    void anMBeanOfAnotherDomainIsNeverRead() throws JMException {
        register("db:type=Node", new MapMBean("Size", 1));
        register("queue:type=Node", new MapMBean("Size", getter));

        for (int scrape = 0; scrape < 10; scrape++) {
            assertThat(scrape("db_size", "jvm_threads")).containsExactly("db_size{type=Node} 1.0");
        }
        assertThat(calls).hasValue(0);
    }

    @Test
    void anMBeanWithOtherAttributesIsReadOnlyToFindNewOnes() throws JMException {
        MapMBean table = new MapMBean("Rows", getter);
        register("db:type=Table", table);
        scrape("db_size");
        table.values.put("Size", 2);

        for (int scrape = 0; scrape < 3; scrape++) {
            assertThat(scrape("db_size")).isEmpty();
        }
        assertThat(calls).hasValue(1);
        assertThat(scrape("db_size")).containsExactly("db_size{type=Table} 2.0");
    }

    @Test
    void eachMetricOfAFullScrapeCanBeRequested() throws JMException {
        register("a:type=Long", new MapMBean("BSize", 1));
        register("a.b:type=Short", new MapMBean("Size", 2));
        register("9-a:type=Odd", new MapMBean("LagMax", 3, "lag-max", 4, "GCTime.", Map.of("k", 5), "%", 6));
        register("db:type=Generous", new MapMBean("Rows", 7) {
            @Override
            public AttributeList getAttributes(String[] names) {
                return new AttributeList(List.of(new Attribute("Rows", 7), new Attribute("Undeclared", 8)));
            }
        });
        List<String> all = scrape();

        assertThat(all).hasSize(8);
        for (String series : all) {
            String name = series.substring(0, series.indexOf('{'));
            assertThat(scrape(name))
                    .isEqualTo(all.stream()
                            .filter(each -> each.startsWith(name + "{"))
                            .toList());
        }
    }

    @Test
    void aFullScrapeThatJoinsGetsTheSkippedMBeans() throws JMException {
        register("db:type=Node", new MapMBean("Size", 1));
        register("queue:type=Node", new MapMBean("Size", 2));
        CollectionRun run = collector.begin(NameFilter.of(List.of("db_size")), BUDGET, System::nanoTime);
        run.work();

        run.select(NameFilter.everything(), BUDGET);
        while (!run.isFinished()) {
            run.tick(Runnable::run);
        }

        assertThat(series(run, NameFilter.everything()))
                .containsExactly("db_size{type=Node} 1.0", "queue_size{type=Node} 2.0");
    }

    private void register(String name, MapMBean bean) throws JMException {
        server.registerMBean(bean, new ObjectName(name));
    }

    private List<String> scrape(String... names) {
        NameFilter filter = NameFilter.of(List.of(names));
        CollectionRun run = collector.begin(filter, BUDGET, System::nanoTime);
        run.work();
        return series(run, filter);
    }

    private List<String> series(CollectionRun run, NameFilter filter) {
        String text = MetricsRenderer.render(collector.soFar(run), ExpositionFormat.TEXT_0_0_4, filter);
        return ScrapedSeries.ofText(text.getBytes(UTF_8));
    }
}
