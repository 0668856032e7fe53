package dev.outrigger.metrics;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;
import org.junit.jupiter.api.Test;

/** Each number of an MBean is served once, or its loss is reported by name. */
class OddMBeansTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final JmxSource source = JmxSource.of(server, "a*:*");

    @Test
    void eachLevelOfNestedTablesHasItsOwnLabel() throws Exception {
        NestedMXBean nested = () -> new TreeMap<>(Map.of("x", Map.of("in", 1L), "y", Map.of("in", 2L)));
        register("a:t=1", new StandardMBean(nested, NestedMXBean.class, true));
        assertThat(scrape()).isEqualTo("""
                a_sizes_value_value{key="x",key_2="in",t="1"} 1
                a_sizes_value_value{key="y",key_2="in",t="1"} 2
                """);
    }

    @Test
    void compositeDataInTablesAndArraysInCompositeDataIsServed() throws Exception {
        DiskMXBean disk = () -> new Disk(Map.of("log", new Part(1)), List.of(new Part(2), new Part(3)));
        register("a:key=k", new StandardMBean(disk, DiskMXBean.class, true));
        assertThat(scrape()).isEqualTo("""
                a_disk_named_value_used{key="k",row_key="log"} 1
                a_disk_spare_used{index="0",key="k"} 2
                a_disk_spare_used{index="1",key="k"} 3
                """);
    }

    @Test
    void plainJavaValuesAreServed() throws Exception {
        MapMBean bean = new MapMBean("Adder", new LongAdder(), "Atomic", new AtomicLong(1), "Bytes", new byte[] {9});
        bean.values.put("Flag", new AtomicBoolean(true));
        bean.values.put("Grid", new int[][] {{2}, {3}});
        bean.values.put("List", Arrays.asList("text", null, 4.5));
        bean.values.put("Map", Collections.singletonMap(null, 5));
        bean.values.put("Maybe", Optional.of(6));
        register("a:t=1", bean);
        assertThat(scrape()).isEqualTo("""
                a_adder{t="1"} 0
                a_atomic{t="1"} 1
                a_flag{t="1"} 1
                a_grid{index="0",index_2="0",t="1"} 2
                a_grid{index="1",index_2="0",t="1"} 3
                a_list{index="2",t="1"} 4.5
                a_map_value{key="null",t="1"} 5
                a_maybe{t="1"} 6
                """);
    }

    @Test
    void anAttributeWhoseTypeHasNoNumbersIsNotRead() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        for (Class<?> type : List.of(String.class, String[][].class, byte[].class, Thread.State.class, Thread.class)) {
            register("a:t=" + ObjectName.quote(type.getName()), new MapMBean("X", getter(calls::incrementAndGet)) {
                @Override
                String typeOf(Object value) {
                    return type.getName();
                }
            });
        }
        assertThat(scrape()).isEmpty();
        assertThat(calls).hasValue(0);
    }

    @Test
    void aGetterThatThrowsIsReportedWithItsCauseAndCalledOnceInLaterScrapes() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        register("a:t=1", new MapMBean("Fine", 1, "Broken", getter(() -> {
            throw new IllegalStateException("call " + calls.incrementAndGet());
        })));
        assertThat(scrape()).isEqualTo("a_fine{t=\"1\"} 1\nlost a:t=1 Broken\n");
        assertThat(source.collect())
                .filteredOn(FailedFamily.class::isInstance)
                .singleElement()
                .satisfies(lost -> assertThat(((FailedFamily) lost).cause()).hasRootCauseMessage("call 3"));
    }

    @Test
    void anUnsupportedAttributeIsNoLoss() throws Exception {
        register("a:t=1", new MapMBean("Fine", 1, "Threshold", getter(() -> {
            throw new UnsupportedOperationException();
        })));
        assertThat(scrape()).isEqualTo("a_fine{t=\"1\"} 1\n");
    }

    @Test
    void allMBeansOfTheJvmLoseNothingAndStartNoFlightRecorder() throws Exception {
        assertThat(scrape(JmxSource.of("java.*:*", "jdk.*:*", "com.sun.*:*", "JMImplementation:*")))
                .doesNotContain("\nlost ", "all_thread_ids", "jdk_management_jfr");
    }

    @Test
    void aValueOrKeyThatThrowsCostsOnlyItself() throws Exception {
        Map<Object, Object> rows = new LinkedHashMap<>();
        rows.put(
                new Object() {
                    @Override
                    public String toString() {
                        throw new IllegalStateException();
                    }
                },
                1);
        rows.put(new int[] {1, 2}, 2);
        register("a:t=1", new MapMBean("Broken", getter(MapMBean.BrokenNumber::new), "Rows", rows, "Z", 3));
        assertThat(scrape()).isEqualTo("""
                a_rows_value{key="[1, 2]",t="1"} 2
                a_z{t="1"} 3
                lost a:t=1 Broken
                lost a:t=1 Rows
                """);
    }

    @Test
    void attributesAreReadOneByOneIfTheirListIsFaulty() throws Exception {
        List<Supplier<AttributeList>> faults = List.of(() -> null, () -> listOf(7), () -> listOf(null), () -> {
            throw new AssertionError();
        });
        for (int i = 0; i < faults.size(); i++) {
            Supplier<AttributeList> fault = faults.get(i);
            for (Integer value : Arrays.asList(7, null)) {
                register("a:t=" + i + value, new MapMBean("X", value) {
                    @Override
                    public AttributeList getAttributes(String[] names) {
                        return fault.get();
                    }
                });
            }
        }
        assertThat(scrape()).isEqualTo("""
                a_x{t="07"} 7
                a_x{t="17"} 7
                a_x{t="27"} 7
                a_x{t="37"} 7
                lost a:t=0null
                lost a:t=1null
                lost a:t=2null
                lost a:t=3null
                """);
    }

    @Test
    void namesThatBecomeTheSameAreToldApart() throws Exception {
        register("a:c-d=1,c_d=2,key=3,row_key=4", new MapMBean("LagMax", 1, "lag-max", 2, "M", Map.of("k", 3)));
        assertThat(scrape()).isEqualTo("""
                a_lag_max{c_d="1",c_d_2="2",key="3",row_key="4"} 1
                a_lag_max_2{c_d="1",c_d_2="2",key="3",row_key="4"} 2
                a_m_value{c_d="1",c_d_2="2",key="3",row_key="4",row_key_2="k"} 3
                """);
    }

    @Test
    void anAttributeDoesNotTakeTheNameOfOneThatIsMissing() throws Exception {
        MapMBean bean = new MapMBean("LagMax", 1, "lag-max", 2);
        register("a:t=1", bean);
        String both = scrape();
        bean.values.put("LagMax", null);
        assertThat(scrape() + scrape()).isEqualTo("a_lag_max_2{t=\"1\"} 2\n".repeat(2));
        bean.values.put("LagMax", 1);
        assertThat(scrape()).isEqualTo(both);
    }

    @Test
    void aSeriesIsNeverRepeated() throws Exception {
        Map<String, Integer> rows = new LinkedHashMap<>();
        rows.put(null, 1);
        rows.put("null", 2);
        rows.put("", 3);
        register("a:t=1", new MapMBean("BC", 4, "B.c", 5, "Rows", rows));
        register("a.b:t=1", new MapMBean("C", 6, "D", 7));
        register("a.rows:t=1", new MapMBean("Value", 8)); // For Prometheus an empty label is none.
        assertThat(scrape()).isEqualTo("""
                a_b_c{t="1"} 5
                a_b_d{t="1"} 7
                a_bc{t="1"} 4
                a_rows_value{key="null",t="1"} 1
                a_rows_value{key="",t="1"} 3
                lost a:t=1 a_rows_value
                lost a.b:t=1 a_b_c
                lost a.rows:t=1 a_rows_value
                """);
    }

    @Test
    void aValueThatContainsItselfIsServedOnce() throws Exception {
        List<Object> cycle = new ArrayList<>(List.of(1));
        cycle.add(cycle);
        register("a:t=1", new MapMBean("Cycle", cycle));
        assertThat(scrape()).isEqualTo("a_cycle{index=\"0\",t=\"1\"} 1\nlost a:t=1 Cycle\n");
    }

    @Test
    void aValueWithoutEndCostsNoOtherAttribute() throws Exception {
        Object deep = 1;
        for (int level = 0; level < 10_000; level++) {
            deep = List.of(deep);
        }
        List<?> huge = Collections.nCopies(Integer.MAX_VALUE, Collections.nCopies(Integer.MAX_VALUE, "text"));
        register("a:t=1", new MapMBean("Deep", deep, "Huge", huge, "Z", List.of(2)));
        assertThat(scrape()).isEqualTo("a_z{index=\"0\",t=\"1\"} 2\nlost a:t=1 Deep\nlost a:t=1 Huge\n");
    }

    @Test
    void attributesThatReplaceOthersAppearAtOnceAndTheOldOnesAreForgotten() throws Exception {
        MapMBean bean = new MapMBean();
        register("a:t=1", bean);
        List<WeakReference<String>> names = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            bean.values.clear();
            bean.values.put("N" + i, i);
            names.add(new WeakReference<>(bean.values.keySet().iterator().next()));
            assertThat(scrape()).isEqualTo("a_n" + i + "{t=\"1\"} " + i + "\n");
        }
        await().until(() -> {
            System.gc();
            return names.get(0).get() == null;
        });
    }

    @Test
    void aTableWhoseColumnsAreAllItsIndexHasItsNumbersAsValues() throws Exception {
        String[] columns = {"action", "count"};
        OpenType<?>[] types = {SimpleType.STRING, SimpleType.INTEGER};
        CompositeType row = new CompositeType("row", "row", columns, columns, types);
        TabularData table = new TabularDataSupport(new TabularType("table", "table", row, columns));
        table.put(new CompositeDataSupport(row, columns, new Object[] {"save", 3}));
        register("a:t=1", new MapMBean("Actions", table) {
            @Override
            String typeOf(Object value) {
                return TabularData.class.getName();
            }
        });
        assertThat(scrape()).isEqualTo("a_actions_count{action=\"save\",t=\"1\"} 3\n");
    }

    @Test
    void anAttributeThatFailsTheCallForAllCostsOnlyItself() throws Exception {
        register("a:t=1", new MapMBean("Fine", 1, "Socket", getter(() -> {
            throw new NoClassDefFoundError();
        })));
        assertThat(scrape() + scrape()).isEqualTo("a_fine{t=\"1\"} 1\nlost a:t=1 Socket\n".repeat(2));
    }

    @Test
    void anMBeanMayReturnOtherAttributesThanItDeclaresOrIsAskedFor() throws Exception {
        register("a:t=1", new MapMBean("Declared", 1) {
            @Override
            public AttributeList getAttributes(String[] names) {
                return new AttributeList(List.of(new Attribute("Names", List.of("x")), new Attribute("Other", 2)));
            }

            @Override
            String typeOf(Object value) {
                return null;
            }
        });
        assertThat(scrape()).isEqualTo("a_declared{t=\"1\"} 1\na_other{t=\"1\"} 2\n");
    }

    @Test
    void delimitersInAQuotedValueAndDigitsAsAKeyGiveValidLabels() throws Exception {
        register("a:001=Local Cache,name=\"seda://in\\?consumers=8&size=5,x\"", new MapMBean("Timeout", 1));
        assertThat(scrape()).isEqualTo("a_timeout{_001=\"Local Cache\",name=\"seda://in?consumers=8&size=5,x\"} 1\n");
    }

    @Test
    void mBeansAndAttributesThatDifferInPunctuationAreAllServed() throws Exception {
        register("a:t=x-y", new MapMBean("list.request-total", 1, "list-request.total", 2));
        register("a:t=x.y", new MapMBean("list.request-total", 3));
        assertThat(scrape()).isEqualTo("""
                a_list_request_total{t="x-y"} 1
                a_list_request_total{t="x.y"} 3
                a_list_request_total_2{t="x-y"} 2
                """);
    }

    @Test
    void aValueWithStrayQuotesIsALabelAsItIs() throws Exception {
        List<String> accepted = new ArrayList<>();
        for (String value : List.of("with(\"x\")", "x\"", "\"x\",", "\"x\"y", "x,")) {
            try {
                server.registerMBean(new MapMBean("X", 1), new ObjectName("a", "t", value));
                accepted.add(value);
            } catch (MalformedObjectNameException e) {
                // Which of them a JDK accepts is not specified.
            }
        }
        assertThat(scrape()).hasLineCount(accepted.size()).doesNotContain("lost");
    }

    private static Supplier<Object> getter(Supplier<Object> getter) {
        return getter;
    }

    private static AttributeList listOf(Object element) {
        AttributeList list = new AttributeList();
        list.add(element);
        return list;
    }

    private void register(String name, Object bean) throws JMException {
        server.registerMBean(bean, new ObjectName(name));
    }

    private String scrape() throws InterruptedException {
        return scrape(source);
    }

    /** Returns the series, and then the names of the losses. */
    private static String scrape(JmxSource source) throws InterruptedException {
        List<MetricFamily> families = source.collect();
        MetricsCollector collector = MetricsCollector.of("x", List.of(MetricsSource.of("jmx", families)));
        String series = MetricsRenderer.render(collector.collect(), ExpositionFormat.TEXT_0_0_4)
                .lines()
                .filter(line -> !line.startsWith("#") && !line.startsWith("x_"))
                .map(line -> line + "\n")
                .collect(joining());
        return series
                + families.stream()
                        .filter(FailedFamily.class::isInstance)
                        .map(lost -> "lost " + lost.name() + "\n")
                        .collect(joining());
    }

    public interface NestedMXBean {
        Map<String, Map<String, Long>> getSizes();
    }

    public interface DiskMXBean {
        Disk getDisk();
    }

    public record Disk(Map<String, Part> named, List<Part> spare) {}

    public record Part(long used) {}
}
