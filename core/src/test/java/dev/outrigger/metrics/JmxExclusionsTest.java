package dev.outrigger.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.management.AttributeList;
import javax.management.JMException;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class JmxExclusionsTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final JmxSource all = JmxSource.of(server, "db:*");
    private final AtomicInteger calls = new AtomicInteger();
    private final Supplier<Integer> getter = calls::incrementAndGet;

    @Test
    void anExcludedMBeanIsNeverCalled() throws JMException {
        register("db:type=Node", new MapMBean("Size", 1));
        register("db:type=Table,name=a", new MapMBean("Size", getter) {
            @Override
            public MBeanInfo getMBeanInfo() {
                calls.incrementAndGet();
                return super.getMBeanInfo();
            }
        });
        JmxSource source = all.excluding("db:type=Table,*").excluding("other:*", " d?:type=Ind* ");
        calls.set(0);

        assertThat(series(source)).containsExactly("db_size{type=Node} 1.0");
        register("db:type=Index", new MapMBean("Size", getter));
        assertThat(series(source)).containsExactly("db_size{type=Node} 1.0");
        assertThat(calls).hasValue(0);
        assertThat(series(all)).hasSize(3);
    }

    @Test
    void theGetterOfAnExcludedAttributeIsNeverCalled() throws JMException {
        register("db:type=Table", new MapMBean("Size", getter, "99thPercentile", getter, "p.1", getter, "px1", 2));
        register("db:type=Node", new MapMBean("Size", 1, "50thPercentile", getter));
        JmxSource source =
                all.excludingAttributes("*:*", "*Percentile").excludingAttributes("db:type=Table", "Size", "p.?");

        for (int scrape = 0; scrape < 10; scrape++) {
            assertThat(series(source)).containsExactly("db_px1{type=Table} 2.0", "db_size{type=Node} 1.0");
        }
        assertThat(calls).hasValue(0);
    }

    @Test
    void anAttributeStaysExcludedIfItsMBeanReturnsMoreThanItIsAskedFor() throws JMException {
        register("db:type=Table", new MapMBean("Rows", 1, "Size", 2) {
            @Override
            public AttributeList getAttributes(String[] names) {
                return super.getAttributes(new String[] {"Rows", "Size"});
            }
        });

        assertThat(series(all.excludingAttributes("db:*", "Size"))).containsExactly("db_rows{type=Table} 1.0");
    }

    @Test
    void anAttributeOfTheJvmIsExcludedWithAllItsItems() {
        assertThat(series(JmxSource.of("java.lang:type=Memory").excludingAttributes("java.lang:*", "NonHeap*")))
                .anyMatch(series -> series.startsWith("java_lang_heap_memory_usage_used"))
                .noneMatch(series -> series.contains("non_heap"));
    }

    @Test
    void anEmptyOrMalformedExclusionIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> all.excluding("")).withMessageContaining("empty");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.excluding("Table"))
                .withMessageContaining("'Table'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.excludingAttributes("db:*"))
                .withMessageContaining("none");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.excludingAttributes("db:*", " "))
                .withMessageContaining("empty");
    }

    private void register(String name, MapMBean bean) throws JMException {
        server.registerMBean(bean, new ObjectName(name));
    }

    private static List<String> series(JmxSource source) {
        String text = MetricsRenderer.render(
                MetricsCollector.of("x", List.of(source)).collect(), ExpositionFormat.TEXT_0_0_4);
        assertThat(text).contains("x_scrape_errors_total{source=\"jmx\"} 0\n");
        return ScrapedSeries.ofText(text.getBytes(UTF_8));
    }
}
