package dev.outrigger.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.jmx.Rule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the values of MBeans into series, as a rule of Prometheus' jmx_exporter 1.x does. Immutable.
 *
 * <pre>{@code
 * JmxRule.builder()
 *         .pattern("kafka.server<type=(.+), name=(.+)PerSec, topic=(.+)><>Count")
 *         .name("kafka_server_$1_$2")
 *         .label("topic", "$3")
 *         .type(MetricType.COUNTER)
 *         .build()
 * }</pre>
 *
 * <p>A rule sees each value as one text: {@code domain<key1=value1, key2=value2><outer, inner>attribute: value}. The
 * keys have the order in which the MBean was registered. For an item of composite data, the second brackets hold the
 * attribute, and the item takes its place: {@code java.lang<type=Memory><HeapMemoryUsage>used: 1024}.
 *
 * <p>The name, the labels, the help and the value are templates, as {@link java.util.regex.Matcher#appendReplacement}
 * defines them: {@code $1} and <code>${topic}</code> stand for groups of the pattern. A template that names a missing
 * group costs the samples of this rule, which is logged and counted.
 *
 * @see JmxRules
 */
public final class JmxRule {

    final Rule.Fields fields;

    private JmxRule(Rule.Fields fields) {
        this.fields = fields;
    }

    /** Returns a builder. Without further settings, its rule matches everything and gives the default names. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns a message for each template that is malformed or names a missing group. Such a rule is accepted, as by
     * jmx_exporter, but it loses the samples that it matches.
     */
    public List<String> warnings() {
        return Rule.faults(fields);
    }

    /** Collects the fields of a rule. Not thread-safe. */
    public static final class Builder {

        private final Map<String, String> labels = new TreeMap<>();
        private @Nullable String pattern;
        private @Nullable String name;
        private @Nullable String help;
        private @Nullable String value;
        private double valueFactor = 1;
        private MetricType type = MetricType.UNKNOWN;
        private boolean attrNameSnakeCase;
        private boolean cache;
        private @Nullable String origin;

        private Builder() {}

        /**
         * Sets the regular expression that selects texts. By default, the rule matches all of them.
         *
         * <p>The expression stands between two greedy {@code .*}, so it can match anywhere, and the rightmost start
         * wins: {@code (\w+)<} captures one letter. Begin with {@code ^} or with literal text to avoid that. Those two
         * {@code .*} do not match a line break.
         *
         * <p>A match that backtracks too much on a long text is given up, and no later rule is tried. If that may have
         * cost a sample, it is logged and counted.
         *
         * @throws IllegalArgumentException if the expression is malformed
         */
        public Builder pattern(String pattern) {
            Rule.compile(requireNonNull(pattern, "pattern"));
            this.pattern = pattern;
            return this;
        }

        /**
         * Sets the template of the metric's name. It needs a pattern. An empty result drops the value.
         *
         * <p>The default name joins the domain, the value of the first key, the second brackets and the attribute with
         * underscores. The other keys are then the labels.
         */
        public Builder name(String name) {
            this.name = requireNonNull(name, "name");
            return this;
        }

        /**
         * Adds a label, or replaces the one with the same template for its name. It needs a {@linkplain #name name}.
         * Both arguments are templates. If either result is empty, the label is left out.
         */
        public Builder label(String name, String value) {
            labels.put(requireNonNull(name, "name"), requireNonNull(value, "value"));
            return this;
        }

        /**
         * Sets the template of the help text. It needs a {@linkplain #name name}. The default is the description of
         * the attribute, followed by {@code domain:name=N,type=T,attribute=A}.
         */
        public Builder help(String help) {
            this.help = requireNonNull(help, "help");
            return this;
        }

        /**
         * Sets a template whose result replaces the value. A result that is not a number drops the value. Only a rule
         * with this template can make a sample of a string. By default, or if the template is empty, the value stays.
         */
        public Builder value(String value) {
            this.value = requireNonNull(value, "value");
            return this;
        }

        /** Multiplies numbers and the results of {@link #value}, but not booleans. The default is 1. */
        public Builder valueFactor(double valueFactor) {
            this.valueFactor = valueFactor;
            return this;
        }

        /**
         * Sets the type to {@link MetricType#GAUGE}, {@link MetricType#COUNTER} or {@link MetricType#UNKNOWN}, which is
         * the default. If the samples of one name have different types, all are served as unknown.
         *
         * @throws IllegalArgumentException for any other type
         */
        public Builder type(MetricType type) {
            requireNonNull(type, "type");
            if (type != MetricType.GAUGE && type != MetricType.COUNTER && type != MetricType.UNKNOWN) {
                throw new IllegalArgumentException("type: " + type + " (expected: GAUGE, COUNTER or UNKNOWN)");
            }
            this.type = type;
            return this;
        }

        /**
         * Converts the attribute to snake case before the pattern sees it: {@code GCTimeMs} becomes {@code gctime_ms}.
         * The default is false.
         */
        public Builder attrNameSnakeCase(boolean attrNameSnakeCase) {
            this.attrNameSnakeCase = attrNameSnakeCase;
            return this;
        }

        /**
         * Shows the pattern the text {@code <cache>} instead of the value. The default is false. You do not need this
         * for speed, since the result of every rule is remembered.
         */
        public Builder cache(boolean cache) {
            this.cache = cache;
            return this;
        }

        /**
         * Says where the rule is written, such as {@code kafka.yml:12}, for messages about it. The default is its
         * position, such as {@code rule 3}.
         */
        public Builder origin(String origin) {
            this.origin = requireNonNull(origin, "origin");
            return this;
        }

        /**
         * Returns the rule.
         *
         * @throws IllegalArgumentException if it has labels or help but no name, or a name but no pattern
         */
        public JmxRule build() {
            if (name == null && (help != null || !labels.isEmpty())) {
                throw new IllegalArgumentException("name: none (expected: a name, since the rule has labels or help)");
            }
            if (name != null && pattern == null) {
                throw new IllegalArgumentException("pattern: none (expected: a pattern, since the rule has a name)");
            }
            return new JmxRule(new Rule.Fields(
                    pattern,
                    name,
                    new TreeMap<>(labels),
                    help,
                    value,
                    valueFactor,
                    type,
                    attrNameSnakeCase,
                    cache,
                    origin));
        }
    }
}
