package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.internal.ExpositionFormat;
import dev.outrigger.metrics.internal.MetricsCollector;
import dev.outrigger.metrics.internal.MetricsRenderer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.RuntimeOperationsException;
import org.junit.jupiter.api.Test;

/** The getters of Tomcat's socket options unbox a field that is null until somebody sets the option. */
class UnsetAttributeTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final MetricsCollector collector = MetricsCollector.of("x", List.of(JmxSource.of(server, "web:*")));

    @Test
    void anUnsetAttributeIsNoErrorAndIsServedOnceItIsSet() throws JMException {
        AtomicReference<Integer> size = new AtomicReference<>();
        Supplier<Long> plain = () -> size.get().longValue();
        Supplier<Long> ofModelMBean = () -> {
            throw new RuntimeOperationsException(new NullPointerException(), "Exception invoking method");
        };
        server.registerMBean(
                new MapMBean("BufferSize", plain, "KeepAlive", ofModelMBean, "Timeout", 20),
                new ObjectName("web:type=Socket"));

        assertThat(scrape()).contains("web_timeout").doesNotContain("web_buffer_size", "web_keep_alive");
        size.set(8);
        assertThat(scrape()).contains("web_buffer_size{type=\"Socket\"} 8", "errors_total{source=\"jmx\"} 0\n");
    }

    private String scrape() {
        return MetricsRenderer.render(collector.collect(), ExpositionFormat.TEXT_0_0_4);
    }
}
