package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.ref.Reference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** A host with an MBean for each session, and a row for each query. */
@Tag("slow")
@Tag("soak")
class ChangingMBeansTest {

    private static final int RENAMED = 2_000;

    /** What is remembered of an MBean goes with its name, so only those that keep theirs can collect rows and attributes. */
    private static final int LASTING = 200;

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final MapMBean[] beans = new MapMBean[RENAMED + LASTING];

    @Test
    void theHeapIsFlatWhileNamesAttributesAndRowsChangeAtEachScrape(TestReporter reporter) throws Exception {
        MetricsCollector collector = MetricsCollector.of("x", List.of(JmxSource.of(server, "a:*")));
        Map<Integer, Long> heapKiB = new LinkedHashMap<>();
        for (int scrape = 1; scrape <= 1_000; scrape++) {
            change(scrape);
            assertThat(count(collector, "a_n" + scrape + "_value{")).isEqualTo(2L * beans.length);
            if (scrape % 100 == 0) {
                heapKiB.put(scrape, liveKiB());
            }
        }
        Reference.reachabilityFence(collector);
        reporter.publishEntry("KiB of heap after scrapes", heapKiB.toString());
        // Six bytes for each of the rows that only the lasting MBeans had would be more.
        assertThat(heapKiB.get(1_000)).as("%s", heapKiB).isLessThan(heapKiB.get(100) + 2_048);
    }

    @Test
    void withRulesTheHeapIsFlatWhileMBeansRowsAndRulesChange(TestReporter reporter) throws Exception {
        RuledMBeans ruled = new RuledMBeans();
        AtomicReference<JmxRules> rules = new AtomicReference<>();
        ruled.serve(ruled.all.withRules(rules::get));
        MapMBean lasting = ruled.add("a:type=Lasting");
        Map<Integer, Long> heapKiB = new LinkedHashMap<>();
        for (int scrape = 1; scrape <= 600; scrape++) {
            if (scrape == 1 || scrape > 550) {
                rules.set(RuledMBeans.rules(JmxRule.builder()).build());
            }
            CompositeData[] rows = new CompositeData[LASTING];
            for (int i = 0; i < LASTING; i++) {
                if (scrape > 1) {
                    ruled.server.unregisterMBean(name(i, scrape - 1));
                }
                ruled.add(name(i, scrape).toString(), "N" + scrape + "x" + i, 1);
                rows[i] = RuledMBeans.composite("query", i + "-" + scrape, "value", 1);
            }
            lasting.values.put("Rows", RuledMBeans.table("query", rows));
            assertThat(ruled.samples()).hasSize(2 * LASTING);
            if (scrape % 50 == 0) {
                heapKiB.put(scrape, liveKiB());
            }
        }
        Reference.reachabilityFence(ruled);
        reporter.publishEntry("KiB of heap after scrapes", heapKiB.toString());
        // Twelve bytes for each of the rows, or for each of the MBeans, would be more.
        assertThat(List.of(heapKiB.get(550), heapKiB.get(600)))
                .as("%s", heapKiB)
                .allMatch(kib -> kib < heapKiB.get(100) + 1_024);
    }

    /** The serial collector leaves some garbage in three of four full collections. */
    private static long liveKiB() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
            least = Math.min(least, heap.getUsed() / 1024);
        }
        return least;
    }

    private void change(int scrape) throws JMException {
        for (int i = 0; i < beans.length; i++) {
            if (scrape > 1 && i < RENAMED) {
                server.unregisterMBean(name(i, scrape - 1));
            }
            if (scrape == 1 || i < RENAMED) {
                beans[i] = new MapMBean();
                server.registerMBean(beans[i], name(i, scrape));
            }
            beans[i].values.clear();
            beans[i].values.put("N" + scrape, Map.of("read-" + scrape, 1, "write-" + scrape, 2));
        }
    }

    private static ObjectName name(int bean, int scrape) throws JMException {
        return new ObjectName("a:type=Session,id=" + bean + "-" + scrape);
    }

    private static long count(MetricsCollector collector, String prefix) {
        return MetricsRenderer.render(collector.collect(), ExpositionFormat.TEXT_0_0_4)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .count();
    }
}
