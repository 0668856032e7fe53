package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import javax.management.RuntimeOperationsException;
import javax.management.modelmbean.ModelMBeanAttributeInfo;
import javax.management.modelmbean.ModelMBeanInfoSupport;
import javax.management.modelmbean.RequiredModelMBean;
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

    /** Tomcat 10.1.34 still declares {@code deferAccept}, whose getter it has removed. */
    @Test
    void aDeclaredAttributeWithoutAGetterIsNoError() throws Exception {
        ModelMBeanAttributeInfo[] attributes = {attribute("Gone"), attribute("Size")};
        RequiredModelMBean pool =
                new RequiredModelMBean(new ModelMBeanInfoSupport("Pool", "", attributes, null, null, null)) {
                    @Override
                    public Object getAttribute(String name) throws ReflectionException {
                        if (name.equals("Gone")) {
                            throw new ReflectionException(new NoSuchMethodException(), "Cannot find getter method");
                        }
                        return 8;
                    }
                };
        server.registerMBean(pool, new ObjectName("web:type=Pool"));

        assertThat(scrape()).contains("web_size{type=\"Pool\"} 8", "errors_total{source=\"jmx\"} 0\n");
    }

    private static ModelMBeanAttributeInfo attribute(String name) {
        return new ModelMBeanAttributeInfo(name, "int", "", true, false, false);
    }

    private String scrape() {
        return MetricsRenderer.render(collector.collect(), ExpositionFormat.TEXT_0_0_4);
    }
}
