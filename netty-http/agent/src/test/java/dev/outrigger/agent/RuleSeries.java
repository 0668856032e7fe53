package dev.outrigger.agent;

import dev.outrigger.internal.metrics.Family;
import dev.outrigger.internal.metrics.Sample;
import dev.outrigger.internal.metrics.SampleReader;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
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
            if (family instanceof Family collected && !family.name().startsWith("jmx_")) {
                SampleReader samples = collected.read(loss -> lines.add(loss.toString()));
                for (Sample sample = samples.next(); sample != null; sample = samples.next()) {
                    lines.add(start + labelsAndValue(sample));
                }
            }
        }
        return lines.stream().sorted().toList();
    }

    private static String labelsAndValue(Sample sample) {
        StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (int i = 0; i < sample.labelCount(); i++) {
            labels.add(sample.labelName(i, false) + "=\"" + sample.labelValue(i) + "\"");
        }
        return labels + " " + sample.value;
    }
}
