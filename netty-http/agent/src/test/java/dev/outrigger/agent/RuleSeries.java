package dev.outrigger.agent;

import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleWriter;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/** What rules make of two MBeans: {@code t:type=A} and {@code java.nio:type=B}, each with the count 5. */
final class RuleSeries {

    public interface QueueMBean {
        int getCount();

        String getOwner();
    }

    public static final class Queue implements QueueMBean {
        @Override
        public int getCount() {
            return 5;
        }

        @Override
        public String getOwner() {
            return "ann";
        }
    }

    private RuleSeries() {}

    /** Returns lines such as {@code gauge name{label="a"} 5.0}, sorted. */
    static List<String> of(JmxRules rules) throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        server.registerMBean(new Queue(), new ObjectName("t:type=A"));
        server.registerMBean(new Queue(), new ObjectName("java.nio:type=B"));
        List<String> lines = new ArrayList<>();
        for (MetricFamily family : JmxSource.of(server, "*:*").withRules(rules).collect()) {
            String start = family.type().name().toLowerCase(Locale.ROOT) + " " + family.name();
            SampleWriter writer = (SampleWriter) Proxy.newProxyInstance(
                    SampleWriter.class.getClassLoader(),
                    new Class<?>[] {SampleWriter.class},
                    (proxy, method, sample) -> lines.add(start + labelsAndValue(sample)));
            SampleCursor samples = family.samples();
            boolean more = !family.name().startsWith("jmx_");
            while (more) {
                more = samples.writeNext(writer);
            }
        }
        return lines.stream().sorted().toList();
    }

    /** Takes the arguments of {@link SampleWriter#sample}. */
    private static String labelsAndValue(Object[] sample) {
        List<?> names = (List<?>) sample[1];
        List<?> values = (List<?>) sample[2];
        StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (int i = 0; i < names.size(); i++) {
            labels.add(names.get(i) + "=\"" + values.get(i) + "\"");
        }
        return labels + " " + sample[3];
    }
}
