package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.internal.jmx.JmxCalls;
import dev.outrigger.metrics.internal.jmx.JmxSelection;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * The numbers that the host's MBeans have: every numeric and boolean attribute of those whose names match a pattern.
 *
 * <pre>{@code
 * .metrics(JmxSource.of("kafka.server:*", "java.lang:type=GarbageCollector,*"))
 * }</pre>
 *
 * <p>Names follow one scheme, which has no settings: Prometheus renames what should be called otherwise.
 *
 * <ul>
 *   <li>The name is the domain and the attribute in snake case: {@code kafka.server} and {@code OneMinuteRate} give
 *       {@code kafka_server_one_minute_rate}. JMX does not say what is a counter, so the type is unknown.
 *   <li>The key properties are the labels, sorted by name: {@code {name="BytesInPerSec",type="BrokerTopicMetrics"}}. What a name may not have
 *       becomes an underscore.
 *   <li>Each number in composite data adds the names of its keys: {@code java_lang_heap_memory_usage_used}.
 *   <li>Each row of tabular data adds its index as labels, and each column its name. If all columns are the index, those with numbers are values.
 *   <li>A map is a table with the index {@code key} and the column {@code value}. An array or a collection adds the label {@code index}.
 *   <li>Each level has its own labels: a map in a map gives {@code key} and {@code key_2}. An index that is called like a key property gets
 *       the prefix {@code row_}. The second of two attributes or key properties whose names become the same gets the suffix {@code _2}.
 *   <li>Any {@link Number} counts, also in an {@code Optional}; {@code true} is 1 and {@code false} is 0. Text, dates, {@code byte[]}, other
 *       objects, {@code null} and NaN are not numbers. The ids of the JVM's threads and the lists of its flight recorder are not read.
 * </ul>
 *
 * <p>Every other number is served, or its loss is logged and counted as an error: that of a getter or a value that throws, the second of two with
 * the same name and labels, all of an MBean whose name becomes that of another, and what an attribute has beyond 32 levels or 100,000 rows,
 * elements and items. A getter that throws {@link UnsupportedOperationException} has no number, and is no error.
 *
 * <p>Each MBean is asked once for all its attributes. One that throws, or does not answer within the timeout of the scrape, loses only its own
 * numbers and is counted; it is not asked again before it has answered. While eight MBeans of one domain, type and class hang, no others of
 * these are asked. Attributes that an MBean gains later appear after four scrapes at the latest, and so does a new MBean if one that
 * is not read was removed since the scrape before.
 */
public final class JmxSource implements MetricsSource {

    /** Half of Prometheus' default timeout, so that a source that wraps this one still returns in time. */
    private static final Duration OWN_TIMEOUT = Duration.ofSeconds(5);

    final JmxCalls calls;

    private final Supplier<MBeanServer> server;
    private final JmxSelection selection;

    private JmxSource(Supplier<MBeanServer> server, JmxSelection selection) {
        this.server = server;
        this.selection = selection;
        this.calls = new JmxCalls(server, selection);
    }

    /**
     * Returns a source over the MBeans of the platform's server. Pass it all patterns of a domain: if two sources have a metric of the same
     * name, that of the second is left out. If the host has not created that server, the first scrape does.
     *
     * @param patterns object names in which {@code *} and {@code ?} stand for any text and any character, as
     *     {@link ObjectName} defines it: {@code java.lang:type=Memory}, {@code org.apache.cassandra.metrics:type=Storage,*}
     * @throws IllegalArgumentException if there is no pattern, or one is malformed
     */
    public static JmxSource of(String... patterns) {
        return new JmxSource(ManagementFactory::getPlatformMBeanServer, JmxSelection.of(patterns));
    }

    /** Returns a source over the MBeans of another server, as {@link #of(String...)} does. */
    public static JmxSource of(MBeanServer server, String... patterns) {
        requireNonNull(server, "server");
        return new JmxSource(() -> server, JmxSelection.of(patterns));
    }

    /**
     * Returns a source like this one that never calls the MBeans whose names match a pattern. This source does not
     * change.
     *
     * @param patterns object names as for {@link #of(String...)}, such as {@code kafka.log:type=Log,*}. Without the last
     *     {@code ,*} a pattern matches only names that have no further key
     * @throws IllegalArgumentException if a pattern is empty or malformed
     */
    public JmxSource excluding(String... patterns) {
        return new JmxSource(server, selection.excluding(patterns));
    }

    /**
     * Returns a source like this one that never asks for some attributes, so their getters are not called. This source
     * does not change.
     *
     * @param pattern the MBeans, as for {@link #excluding}; {@code *:*} stands for all
     * @param attributes the names of whole attributes as JMX spells them, in which {@code *} and {@code ?} stand for any
     *     text and any character: {@code LastGcInfo}, {@code *Percentile}
     * @throws IllegalArgumentException if the pattern is empty or malformed, or an attribute is empty, or there is none
     */
    public JmxSource excludingAttributes(String pattern, String... attributes) {
        return new JmxSource(server, selection.excludingAttributes(pattern, attributes));
    }

    @Override
    public String name() {
        return "jmx";
    }

    /** Reads the MBeans on other threads, for at most five seconds. For a source that wraps this one: the sidecar does not call it. */
    @Override
    public List<MetricFamily> collect() throws InterruptedException {
        return calls.collectWithin(OWN_TIMEOUT);
    }
}
