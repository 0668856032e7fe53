package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.jmx.JmxCalls;
import dev.outrigger.internal.jmx.JmxSelection;
import dev.outrigger.internal.jmx.RuleCalls;
import dev.outrigger.internal.metrics.SourceCalls;
import dev.outrigger.internal.text.ObjectNames;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Serves the host's MBeans as metrics: every numeric and boolean attribute of the MBeans whose names match a pattern.
 *
 * <pre>{@code
 * .metrics(JmxSource.of("kafka.server:*", "java.lang:type=GarbageCollector,*"))
 * }</pre>
 *
 * <p>Metric names follow a fixed scheme. To change a name, use relabeling in Prometheus, or {@linkplain
 * #withRules(JmxRules) rules}.
 *
 * <ul>
 *   <li>The name is the domain and the attribute in snake case: {@code kafka.server} and {@code OneMinuteRate} give
 *       {@code kafka_server_one_minute_rate}. JMX does not say what is a counter, so the type is unknown.
 *   <li>The key properties are the labels, sorted by name: {@code {name="BytesInPerSec",type="BrokerTopicMetrics"}}. A
 *       character that is not allowed in a name becomes an underscore.
 *   <li>Each number in composite data adds the names of its keys: {@code java_lang_heap_memory_usage_used}.
 *   <li>Each row of tabular data adds its index as labels, and each column its name. If all columns are the index, those with numbers are values.
 *   <li>A map is a table with the index {@code key} and the column {@code value}. An array or a collection adds the label {@code index}.
 *   <li>Each level has its own labels: a map in a map gives {@code key} and {@code key_2}. An index with the same name
 *       as a key property gets the prefix {@code row_}. The second of two attributes or key properties whose names
 *       become the same gets the suffix {@code _2}.
 *   <li>Any {@link Number} counts, also in an {@code Optional}; {@code true} is 1 and {@code false} is 0. Text, dates, {@code byte[]}, other
 *       objects, {@code null} and NaN are not numbers. The ids of the JVM's threads and the lists of its flight recorder are not read.
 * </ul>
 *
 * <p>A number that cannot be served is logged and counted as an error. This happens if its getter or value throws, if
 * an earlier number has the same name and labels, or if two MBean names become equal after the conversion. It also
 * happens beyond 32 levels, or beyond 100,000 rows, elements and items in one attribute. A getter that throws
 * {@link UnsupportedOperationException} has no number, and is no error. The same holds for {@link NullPointerException},
 * which a getter of a primitive type throws for a field that is not set, and for a declared attribute without a getter.
 *
 * <p>Each MBean is asked once for all its attributes. If an MBean throws, or does not answer within the timeout of the
 * scrape, only its own metrics are missing, and the error is counted. The MBean is not asked again until it has
 * answered. While eight MBeans with the same domain, type and class hang, the other MBeans of that group are skipped.
 *
 * <p>A dynamic MBean, such as those of Kafka, is first asked which attributes it has, so that it is not asked for one that
 * is gone. That does not apply to model MBeans, or to those that declare their attributes as fixed.
 *
 * <p>If one pattern gives over 10,000 series, the log {@code outrigger.metrics} warns once, and names their largest part.
 * All of them are still served.
 *
 * <p>A new attribute of an MBean appears within four scrapes. A new MBean can take equally long if another MBean, which
 * this source does not read, was removed since the previous scrape.
 */
public final class JmxSource implements MetricsSource {

    /** Half of Prometheus' default timeout, so that a source that wraps this one still returns in time. */
    private static final Duration OWN_TIMEOUT = Duration.ofSeconds(5);

    private final SourceCalls<?> calls;
    private final Supplier<MBeanServer> server;
    private final JmxSelection selection;
    private final @Nullable Supplier<JmxRules> rules;

    private JmxSource(Supplier<MBeanServer> server, JmxSelection selection, @Nullable Supplier<JmxRules> rules) {
        this.server = server;
        this.selection = selection;
        this.rules = rules;
        this.calls = rules == null
                ? new JmxCalls(server, selection)
                : new RuleCalls(server, selection, () -> requireNonNull(rules.get(), "rules").set).asSourceCalls();
    }

    /**
     * Returns a source over the MBeans of the platform's server. Pass it all patterns of a domain: if two sources have
     * a metric of the same name, the metric of the second source is left out. If the host has not created the
     * platform's server, the first scrape does.
     *
     * @param patterns object names in which {@code *} and {@code ?} stand for any text and any character, as
     *     {@link ObjectName} defines it: {@code java.lang:type=Memory}, {@code org.apache.cassandra.metrics:type=Storage,*}
     * @throws IllegalArgumentException if there is no pattern, or one is malformed
     */
    public static JmxSource of(String... patterns) {
        return new JmxSource(ManagementFactory::getPlatformMBeanServer, JmxSelection.of(patterns), null);
    }

    /** Returns a source over the MBeans of another server, as {@link #of(String...)} does. */
    public static JmxSource of(MBeanServer server, String... patterns) {
        requireNonNull(server, "server");
        return new JmxSource(() -> server, JmxSelection.of(patterns), null);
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
        return new JmxSource(server, selection.excluding(patterns), rules);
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
        return new JmxSource(server, selection.excludingAttributes(pattern, attributes), rules);
    }

    /**
     * Returns a source like this one that reads and names values as Prometheus' jmx_exporter does, and not by the fixed
     * scheme. This source does not change. An MBean or attribute is read only if both this source and the rules allow it.
     *
     * <p>Rules see numbers, booleans, strings, dates and enums, also in an {@code Optional} and in composite and tabular
     * data. NaN is served. Arrays, collections and maps give nothing, and a getter that throws is no error.
     *
     * <p>The rules are applied to an attribute when it first appears, and again only if they depend on its value. A number
     * that no rule matches is not read. If no Java interface declares its type, it is read once in 64 scrapes, since it
     * might have become a text. If a scrape ends before the rules are applied to all new MBeans, it omits the series of
     * these MBeans, and the work goes on. They do not wait for an MBean that hangs, or whose rules take over 30 seconds.
     *
     * <p>A sample is left out, counted as an error and logged with {@linkplain JmxRule.Builder#origin the origin of its
     * rule} if the rule fails, if it is a negative counter, or if any other source has its name.
     *
     * <p>The source also serves {@code jmx_scrape_duration_seconds}, {@code jmx_scrape_cached_beans} and
     * {@code jmx_scrape_error}, which is 1 if the scrape could not list the MBeans or had no time for all of them. Of
     * several sources with rules, only the first serves these three. They describe the current scrape.
     */
    public JmxSource withRules(JmxRules rules) {
        requireNonNull(rules, "rules");
        return withRules(() -> rules);
    }

    /**
     * Returns a source whose rules can change, and which is otherwise as {@link #withRules(JmxRules)} describes.
     *
     * @param rules is asked at the start of each scrape and each {@linkplain #explain explanation}, on any thread but the
     *     event loop. Return the same instance while nothing changes: another one is applied to all attributes anew. If it
     *     throws, the scrape has no series of MBeans
     */
    public JmxSource withRules(Supplier<JmxRules> rules) {
        return new JmxSource(server, selection, requireNonNull(rules, "rules"));
    }

    /**
     * Returns plain text that shows, for each value of some MBeans, the text that rules see, the rule that matches and the
     * series. It ends with the rules that match none of these values. The text is for people, and its form may change.
     *
     * <p>It has the values of all attributes, which can be secrets. Reading them takes at most five seconds, and does not
     * affect scrapes. The list of values is cut after about a million characters, and each line after a thousand.
     *
     * @param pattern the MBeans, as for {@link #excluding}
     * @throws IllegalArgumentException if the pattern is empty or malformed
     * @throws IllegalStateException if this source has no rules
     */
    public String explain(String pattern) throws InterruptedException {
        if (calls instanceof RuleCalls withRules) {
            return withRules.explain(ObjectNames.typed(pattern), OWN_TIMEOUT);
        }
        throw new IllegalStateException("This source has no rules to explain. Call withRules first.");
    }

    @Override
    public String name() {
        return "jmx";
    }

    /**
     * Reads the MBeans on other threads, for at most five seconds. This method exists for sources that wrap this one.
     * The sidecar does not call it.
     */
    @Override
    public List<MetricFamily> collect() throws InterruptedException {
        return calls.collectWithin(OWN_TIMEOUT);
    }

    SourceCalls<?> calls() {
        return calls;
    }
}
