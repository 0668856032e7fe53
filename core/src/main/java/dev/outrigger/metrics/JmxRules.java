package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.jmx.BeanCustomizer;
import dev.outrigger.internal.jmx.BeanSelection;
import dev.outrigger.internal.jmx.ExporterNaming;
import dev.outrigger.internal.jmx.RuleSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * The rules and options with which a {@link JmxSource} serves the same series as Prometheus' jmx_exporter 1.x does.
 * Immutable. The options of the exporter's file have the same names here.
 *
 * <pre>{@code
 * JmxRules.builder()
 *         .lowercaseOutputName(true)
 *         .rule(JmxRule.builder().pattern("kafka.server<type=(.+), name=(.+)><>Value").name("kafka_$1_$2").build())
 *         .build()
 * }</pre>
 *
 * <p>The first rule that matches a value decides, even if it gives no sample. A value that no rule matches is dropped.
 *
 * <p>In the names of metrics and labels, each run of underscores and characters outside {@code [a-zA-Z0-9:]} becomes
 * one underscore, and a leading digit gets one. The endings {@code _total}, {@code _created}, {@code _info} and
 * {@code _bucket} are removed from the name of a metric of any type. A counter then gets {@code _total}. If two
 * samples of one name have equal labels, all samples of that name get the label {@code _objectname}.
 *
 * <p>The result differs from that of the exporter in these cases:
 * <ul>
 *   <li>If two series still have the same name and labels, the one that is kept may be another one.
 *   <li>If a value ends with a line break and the pattern ends with a reluctant group, only the exporter appends that
 *       break to names and labels.
 *   <li>The value {@code -0} is served as {@code 0}.
 *   <li>With {@link Builder#namesOf020}, a counter without {@code _total} is declared as untyped, and so is
 *       {@code x_total} beside a rule's {@code x_created}.
 * </ul>
 */
public final class JmxRules {

    final RuleSet set;

    private JmxRules(RuleSet set) {
        this.set = set;
    }

    /** Returns a builder without rules. Add {@code JmxRule.builder().build()} to serve everything under default names. */
    public static Builder builder() {
        return new Builder();
    }

    /** Collects rules and options. Not thread-safe. */
    public static final class Builder {

        private final List<JmxRule> rules = new ArrayList<>();
        private final List<ObjectName> included = new ArrayList<>();
        private final List<ObjectName> excluded = new ArrayList<>();
        private final Map<ObjectName, Set<String>> includedAttributes = new HashMap<>();
        private final Map<ObjectName, Set<String>> excludedAttributes = new HashMap<>();
        private final List<BeanCustomizer> customizers = new ArrayList<>();
        private boolean autoExclude = true;
        private boolean lowercaseNames;
        private boolean lowercaseLabelNames;
        private boolean inferCounters;
        private boolean namesOf020;

        private Builder() {}

        /** Adds a rule after the others. Without a rule, nothing is served. */
        public Builder rule(JmxRule rule) {
            rules.add(requireNonNull(rule, "rule"));
            return this;
        }

        /**
         * Reads only the MBeans that match this pattern or another included one. By default, all MBeans of the source
         * are read.
         *
         * @param pattern an {@link ObjectName}, which may have wildcards: {@code kafka.server:*}
         * @throws IllegalArgumentException if the pattern is malformed
         */
        public Builder includeObjectNames(String pattern) {
            included.add(objectName(pattern));
            return this;
        }

        /**
         * Never reads the MBeans that match a pattern, even if they are included.
         *
         * @throws IllegalArgumentException if the pattern is malformed
         */
        public Builder excludeObjectNames(String pattern) {
            excluded.add(objectName(pattern));
            return this;
        }

        /**
         * Reads these attributes of one MBean. After the first call, no attribute of any MBean is read unless it is
         * included.
         *
         * @param objectName the exact name of the MBean. A name with wildcards fits none
         * @throws IllegalArgumentException if the name is malformed
         */
        public Builder includeObjectNameAttributes(String objectName, Collection<String> attributes) {
            return add(includedAttributes, objectName, attributes);
        }

        /**
         * Never reads these attributes of one MBean, even if they are included.
         *
         * @param objectName the exact name of the MBean. A name with wildcards fits none
         * @throws IllegalArgumentException if the name is malformed
         */
        public Builder excludeObjectNameAttributes(String objectName, Collection<String> attributes) {
            return add(excludedAttributes, objectName, attributes);
        }

        /**
         * Stops reading an attribute once it has returned a type that gives no samples. The default is true. The
         * exclusion ends when the MBean is unregistered, while jmx_exporter 1.0.1 keeps it until a reload.
         */
        public Builder autoExcludeObjectNameAttributes(boolean autoExclude) {
            this.autoExclude = autoExclude;
            return this;
        }

        /** Converts the names of metrics to lower case. The default is false. */
        public Builder lowercaseOutputName(boolean lowercase) {
            this.lowercaseNames = lowercase;
            return this;
        }

        /** Converts the names of labels to lower case. The default is false. */
        public Builder lowercaseOutputLabelNames(boolean lowercase) {
            this.lowercaseLabelNames = lowercase;
            return this;
        }

        /** Makes a counter of each metric whose name ends in {@code _total}. The default is false. */
        public Builder inferCounterTypeFromName(boolean infer) {
            this.inferCounters = infer;
            return this;
        }

        /**
         * Gives the names of jmx_exporter 0.20: no ending is removed or added, and the first of two equal series wins
         * instead of both getting {@code _objectname}. The default is false.
         */
        public Builder namesOf020(boolean namesOf020) {
            this.namesOf020 = namesOf020;
            return this;
        }

        /**
         * Adds labels and constant values to some MBeans. Only the first customizer that fits an MBean applies to it.
         *
         * @param domain the exact domain of the MBeans
         * @param properties keys and values that their names must have. They may have others too
         * @param attributesAsLabels attributes whose values become labels of all series of the MBean
         * @param extraMetrics values that pass through the rules as if they were attributes of the MBean
         */
        public Builder metricCustomizer(
                String domain,
                Map<String, String> properties,
                List<String> attributesAsLabels,
                List<ExtraMetric> extraMetrics) {
            customizers.add(new BeanCustomizer(
                    requireNonNull(domain, "domain"),
                    Map.copyOf(properties),
                    List.copyOf(attributesAsLabels),
                    extraMetrics.stream()
                            .map(extra -> new BeanCustomizer.Extra(extra.name(), extra.value(), extra.description()))
                            .toList()));
            return this;
        }

        /** Returns the rules. */
        public JmxRules build() {
            return new JmxRules(new RuleSet(
                    rules.stream().map(rule -> rule.fields).toList(),
                    new ExporterNaming(lowercaseNames, lowercaseLabelNames, inferCounters, namesOf020),
                    new BeanSelection(included, excluded, includedAttributes, excludedAttributes, autoExclude),
                    customizers));
        }

        private Builder add(Map<ObjectName, Set<String>> lists, String objectName, Collection<String> attributes) {
            List<String> copy = List.copyOf(attributes);
            lists.computeIfAbsent(objectName(objectName), name -> new HashSet<>())
                    .addAll(copy);
            return this;
        }

        private static ObjectName objectName(String text) {
            try {
                return new ObjectName(requireNonNull(text, "objectName"));
            } catch (MalformedObjectNameException e) {
                throw new IllegalArgumentException(
                        "object name: '" + text + "' (expected: domain:key=value,… or a pattern such as domain:*; "
                                + e.getMessage() + ")",
                        e);
            }
        }
    }

    /**
     * A constant that {@linkplain Builder#metricCustomizer a customizer} adds to an MBean.
     *
     * @param name what rules see as the attribute
     * @param value what rules see as its value, such as a {@link Number}, a {@link Boolean} or a {@link String}
     * @param description what the default help begins with
     */
    public record ExtraMetric(String name, Object value, String description) {

        public ExtraMetric {
            requireNonNull(name, "name");
            requireNonNull(value, "value");
            requireNonNull(description, "description");
        }
    }
}
