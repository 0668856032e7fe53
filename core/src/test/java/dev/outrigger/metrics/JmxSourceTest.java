package dev.outrigger.metrics;

import static java.util.Collections.singletonMap;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.PrometheusTools;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JmxSourceTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @Test
    void numbersAreNamedByDomainAndAttributeAndLabelledByKeyProperties() throws Exception {
        register("a.node-1:type=Cache,client-id=c1,name=" + ObjectName.quote("x*y"), new Cache());
        assertThat(numbers(JmxSource.of(server, "a.node-1:*"))).isEqualTo("""
                a_node_1_by_table_value{client_id="c1",key="lower",name="x*y",type="Cache"} 3
                a_node_1_by_table_value{client_id="c1",key="upper",name="x*y",type="Cache"} 4
                a_node_1_gc_time_percent{client_id="c1",name="x*y",type="Cache"} 0.5
                a_node_1_hits{client_id="c1",name="x*y",type="Cache"} 7
                a_node_1_open{client_id="c1",name="x*y",type="Cache"} 1
                a_node_1_usage_max_bytes{client_id="c1",name="x*y",type="Cache"} 20
                a_node_1_usage_used{client_id="c1",name="x*y",type="Cache"} 10
                """);
    }

    @Test
    void onlyMBeansThatMatchAreRead() throws Exception {
        register("a:type=One", new Cache());
        register("a:type=Two", new Cache());
        register("b:type=One", new Cache());
        assertThat(numbers(JmxSource.of(server, "a:type=T*", "b:*")))
                .contains("a_hits{type=\"Two\"}", "b_hits{type=\"One\"}")
                .doesNotContain("a_hits{type=\"One\"}");
    }

    @Test
    @Tag("slow")
    void inASourceThatWrapsItAnMBeanThatHangsLosesOnlyItsOwnNumbersToo() throws Exception {
        Hanging hanging = new Hanging();
        register("a:type=0", new Cache());
        register("a:type=1", hanging);
        register("a:type=2", new Cache());
        JmxSource jmx = JmxSource.of(server, "a:*");
        MetricsSource wrapper = () -> List.copyOf(jmx.collect());
        MetricsCollector collector = MetricsCollector.of("x", List.of(wrapper));
        for (int i = 0; i < 3; i++) {
            assertThat(render(collector))
                    .contains("a_hits{type=\"0\"} 7", "a_hits{type=\"2\"} 7")
                    .doesNotContain("a_depth");
        }
        assertThat(hanging.calls).hasValue(1);
        assertThat(render(collector)).contains("x_scrape_errors_total{source=\"source\"} 4");
        hanging.answer.countDown();
        await().untilAsserted(() -> assertThat(render(collector)).contains("a_depth{type=\"1\"} 5"));
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("outrigger-jmx")));
    }

    @Test
    void anAttributeThatThrowsIsMissingAlone() throws Exception {
        register("a:type=Faulty", new Faulty());
        assertThat(numbers(JmxSource.of(server, "a:*"))).isEqualTo("a_fine{type=\"Faulty\"} 1\n");
    }

    @Test
    void mBeansThatComeAndGoAppearAndVanish() throws Exception {
        JmxSource source = JmxSource.of(server, "a:*");
        assertThat(numbers(source)).isEmpty();
        ObjectName name = register("a:type=Faulty", new Faulty());
        assertThat(numbers(source)).isNotEmpty();
        server.unregisterMBean(name);
        assertThat(numbers(source)).isEmpty();
    }

    @Test
    void anMBeanThatTakesThePlaceOfAnotherAppearsAtOnce() throws Exception {
        JmxSource source = JmxSource.of(server, "a:*");
        ObjectName first = register("a:type=First", new Faulty());
        assertThat(numbers(source)).contains("First");
        server.unregisterMBean(first);
        register("a:type=Second", new Faulty());
        assertThat(numbers(source)).contains("Second");
    }

    @Test
    void anMBeanThatTakesThePlaceOfOneThatDoesNotMatchAppearsAfterFourScrapes() throws Exception {
        JmxSource source = JmxSource.of(server, "a:*");
        ObjectName first = register("b:type=First", new Faulty());
        assertThat(numbers(source)).isEmpty();
        server.unregisterMBean(first);
        register("a:type=Second", new Faulty());
        for (int scrape = 1; scrape < 4; scrape++) {
            numbers(source);
        }
        assertThat(numbers(source)).contains("Second");
    }

    @Test
    void keyPropertiesOfAnyNameBecomeLabels() throws Exception {
        register("a:__id=1,größe=2,日本=3", new Faulty());
        assertThat(numbers(JmxSource.of(server, "a:*"))).isEqualTo("a_fine{_=\"3\",_id=\"1\",gr__e=\"2\"} 1\n");
    }

    @Test
    void aDomainKeepsTheUnderscoresAtItsStart() throws Exception {
        register("日本.a:type=One", new Faulty());
        assertThat(numbers(JmxSource.of(server, "*:type=One"))).isEqualTo("___a_fine{type=\"One\"} 1\n");
    }

    @Test
    void anMBeanThatWouldRepeatTheSeriesOfAnotherIsLeftOutAndCounted() throws Exception {
        register("a.b:type=One", new Cache());
        register("a-b:type=One", new Cache());
        assertThat(render(MetricsCollector.of("x", List.of(JmxSource.of(server, "*:type=One")))))
                .containsOnlyOnce("\na_b_hits{type=\"One\"} 7\n")
                .contains("x_scrape_errors_total{source=\"jmx\"} 1\n");
    }

    @Test
    void aRowWithoutAKeyHasTheLabelNull() throws Exception {
        register("a:type=Table", new StandardMBean(() -> singletonMap(null, 2), TableMXBean.class, true));
        assertThat(numbers(JmxSource.of(server, "a:*"))).isEqualTo("a_sizes_value{key=\"null\",type=\"Table\"} 2\n");
    }

    @Test
    void theLabelsOfARowThatIsGoneAreForgotten() throws Exception {
        List<WeakReference<String>> keys = new ArrayList<>();
        TableMXBean table = () -> {
            String key = "key-" + keys.size();
            keys.add(new WeakReference<>(key));
            return Map.of(key, 1);
        };
        register("a:type=Table", new StandardMBean(table, TableMXBean.class, true));
        JmxSource source = JmxSource.of(server, "a:*");
        await().until(() -> {
            numbers(source);
            System.gc();
            return keys.get(0).get() == null;
        });
    }

    @Test
    void strictReadersTakeAllOfThePlatformsMBeans() throws Exception {
        MetricsCollector collector = MetricsCollector.of("x", List.of(JmxSource.of("java.lang:*", "java.nio:*")));
        String text = render(collector);
        assertThat(text)
                .contains(
                        "\njava_lang_heap_memory_usage_used{type=\"Memory\"} ",
                        "\njava_lang_thread_count{type=\"Threading\"} ")
                .contains("x_scrape_errors_total{source=\"jmx\"} 0");
        assertThat(PrometheusTools.promtool(text.getBytes(StandardCharsets.UTF_8)))
                .doesNotContain("error", "help");
    }

    public interface OperatingSystemMXBean {
        double getCpuLoad();

        default double getSystemCpuLoad() {
            return getCpuLoad();
        }
    }

    @Test
    void theTwoNamesOfTheCpuLoadHaveTheValueSinceTheLastScrape() throws Exception {
        AtomicBoolean timeHasPassed = new AtomicBoolean(true);
        OperatingSystemMXBean saturated = () -> timeHasPassed.getAndSet(false) ? 1 : 0;
        register("java.lang:type=OperatingSystem", new StandardMBean(saturated, OperatingSystemMXBean.class, true));

        assertThat(numbers(JmxSource.of(server, "java.lang:*"))).isEqualTo("""
                java_lang_cpu_load{type="OperatingSystem"} 1
                java_lang_system_cpu_load{type="OperatingSystem"} 1
                """);
    }

    @Test
    void patternsThatAreNoneAreRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> JmxSource.of()).withMessageContaining("patterns: none");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JmxSource.of("java.lang"))
                .withMessageContaining("pattern: 'java.lang' (expected: an object name");
    }

    private ObjectName register(String name, Object bean) throws JMException {
        ObjectName objectName = new ObjectName(name);
        server.registerMBean(bean, objectName);
        return objectName;
    }

    private static String numbers(JmxSource source) {
        String text = render(MetricsCollector.of("x", List.of(source)));
        StringBuilder numbers = new StringBuilder();
        text.lines()
                .filter(line -> !line.startsWith("#") && !line.startsWith("x_"))
                .forEach(line -> numbers.append(line).append('\n'));
        return numbers.toString();
    }

    private static String render(MetricsCollector collector) {
        return MetricsRenderer.render(collector.collect(), ExpositionFormat.TEXT_0_0_4);
    }

    /** Numbers of every kind. */
    public interface CacheMXBean {
        long getHits();

        double getGCTimePercent();

        boolean isOpen();

        String getOwner();

        Usage getUsage();

        Map<String, Integer> getByTable();
    }

    /** Becomes composite data. */
    public record Usage(long used, int maxBytes) {

        public long getUsed() {
            return used;
        }

        public int getMaxBytes() {
            return maxBytes;
        }
    }

    static final class Cache implements CacheMXBean {

        @Override
        public long getHits() {
            return 7;
        }

        @Override
        public double getGCTimePercent() {
            return 0.5;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public String getOwner() {
            return "nobody";
        }

        @Override
        public Usage getUsage() {
            return new Usage(10, 20);
        }

        @Override
        public Map<String, Integer> getByTable() {
            return new TreeMap<>(Map.of("lower", 3, "upper", 4));
        }
    }

    public interface HangingMXBean {
        int getDepth() throws InterruptedException;
    }

    static final class Hanging implements HangingMXBean {

        private final AtomicInteger calls = new AtomicInteger();
        private final CountDownLatch answer = new CountDownLatch(1);

        @Override
        public int getDepth() throws InterruptedException {
            calls.incrementAndGet();
            answer.await(30, SECONDS);
            return 5;
        }
    }

    public interface TableMXBean {
        Map<String, Integer> getSizes();
    }

    public interface FaultyMXBean {
        int getFine();

        int getBroken();
    }

    static final class Faulty implements FaultyMXBean {

        @Override
        public int getFine() {
            return 1;
        }

        @Override
        public int getBroken() {
            throw new IllegalStateException("no");
        }
    }
}
