package dev.outrigger.agent;

import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.JmxRules.ExtraMetric;
import dev.outrigger.metrics.MetricType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What a file of jmx_exporter says, apart from {@code httpServer}. The keys of version 1.x have the same meaning here.
 * A malformed key of a later version, such as {@code metricCustomizers}, makes the file bad, although 1.0.1 ignores it.
 * Some files that the exporter refuses are accepted, such as an empty one.
 *
 * @param ruleCount how many rules the file lists
 * @param startDelay how long after the start the rules give no series
 */
record ExporterFile(JmxRules rules, int ruleCount, Duration startDelay, boolean excludeJvmMetrics) {

    /** A rule takes several kilobytes, however short its text is. */
    static final int MAX_RULES = 5_000;

    private static final List<String> JDK_MBEANS =
            List.of("java.lang:*", "java.nio:*", "java.util.logging:*", "com.sun.management:*", "jdk.management*:*");

    /**
     * Reads the top of a file.
     *
     * @throws ExporterFileException if the exporter would refuse the file, or if it asks to send data elsewhere
     */
    static ExporterFile read(YamlMapping root, boolean namesOf020) {
        refuseOtherMachines(root);
        warnOfKeysWithoutEffect(root);
        JmxRules.Builder rules = JmxRules.builder().namesOf020(namesOf020);
        root.flag("lowercaseOutputName").ifPresent(rules::lowercaseOutputName);
        root.flag("lowercaseOutputLabelNames").ifPresent(rules::lowercaseOutputLabelNames);
        root.flag("inferCounterTypeFromName").ifPresent(rules::inferCounterTypeFromName);
        root.flag("autoExcludeObjectNameAttributes").ifPresent(rules::autoExcludeObjectNameAttributes);
        boolean excludeJvmMetrics = root.flag("excludeJvmMetrics").orElse(false);
        selectMBeans(root, excludeJvmMetrics, rules);
        readAttributes(root, "includeObjectNameAttributes", rules::includeObjectNameAttributes);
        readAttributes(root, "excludeObjectNameAttributes", rules::excludeObjectNameAttributes);
        root.mappings("metricCustomizers").forEach(customizer -> addCustomizer(customizer, rules));
        List<YamlMapping> listed = root.mappings("rules");
        if (listed.size() > MAX_RULES) {
            throw root.expected(
                    "rules", "at most " + MAX_RULES + " rules. Join similar rules by a group in their pattern");
        }
        listed.forEach(rule -> rules.rule(rule(rule)));
        if (!root.hasValue("rules")) {
            rules.rule(JmxRule.builder().origin("the default rule").build());
        }
        Duration startDelay =
                Duration.ofSeconds(root.integer("startDelaySeconds").orElse(0));
        return new ExporterFile(rules.build(), listed.size(), startDelay, excludeJvmMetrics);
    }

    private static void refuseOtherMachines(YamlMapping root) {
        if (root.has("openTelemetry")) {
            throw root.fault(
                    "openTelemetry",
                    "The agent cannot push metrics. Remove 'openTelemetry', and let an OpenTelemetry Collector"
                            + " scrape the agent with its Prometheus receiver.");
        }
        for (String key : List.of("hostPort", "jmxUrl")) {
            if (!root.text(key).orElse("").isEmpty()) {
                throw root.fault(key, "An agent reads only the JVM in which it runs. Remove '" + key + "'.");
            }
        }
    }

    private static void warnOfKeysWithoutEffect(YamlMapping root) {
        for (String key : List.of("ssl", "username", "password")) {
            if (root.hasValue(key) && !root.source(key).matches("(?i)false|no|off|''|\"\"")) {
                root.warn(
                        key,
                        "The key '" + key + "' is for remote JMX, and has no effect in an agent."
                                + " To protect the metrics, use 'httpServer'.");
            }
        }
        if (root.has("scrapeTimeoutSeconds")) {
            root.warn(
                    "scrapeTimeoutSeconds",
                    "The key 'scrapeTimeoutSeconds' has no effect. The agent leaves a slow MBean out of a scrape.");
        }
        if (root.has("attrNameSnakeCase")) {
            root.warn("attrNameSnakeCase", "The key 'attrNameSnakeCase' has an effect only within a rule.");
        }
        for (String key : List.of("rules", "includeObjectNames", "whitelistObjectNames")) {
            if (root.has(key) && !root.hasValue(key)) {
                root.warn(key, "The key '" + key + "' has no value, so it counts as absent. An empty list is [].");
            }
        }
    }

    private static void selectMBeans(YamlMapping root, boolean excludeJvmMetrics, JmxRules.Builder rules) {
        String included = newOrOld(root, "includeObjectNames", "whitelistObjectNames");
        if (root.texts(included, rules::includeObjectNames).isEmpty() && root.hasValue(included)) {
            rules.excludeObjectNames("*:*");
        }
        // As in the exporter, each MBean that a file includes is served, even by the pattern *:*.
        if (excludeJvmMetrics && !root.hasValue(included)) {
            JDK_MBEANS.forEach(rules::excludeObjectNames);
        }
        root.texts(newOrOld(root, "excludeObjectNames", "blacklistObjectNames"), rules::excludeObjectNames);
    }

    private static String newOrOld(YamlMapping root, String key, String oldKey) {
        if (!root.hasValue(key)) {
            return oldKey;
        } else if (root.has(oldKey)) {
            root.warn(oldKey, "The key '" + oldKey + "' is ignored, because the file also has '" + key + "'.");
        }
        return key;
    }

    private static void readAttributes(YamlMapping root, String key, BiConsumer<String, List<String>> list) {
        root.mapping(key).ifPresent(mbeans -> {
            for (String mbean : mbeans.keys()) {
                List<String> attributes = mbeans.texts(mbean);
                mbeans.at(mbean, () -> {
                    list.accept(mbean, attributes);
                    return mbean;
                });
                if (mbean.replaceAll("\\\\.", "").matches(".*[*?].*")) {
                    mbeans.warn(mbean, "'" + mbean + "' fits no MBean, because '" + key + "' takes only exact names.");
                }
            }
        });
    }

    private static void addCustomizer(YamlMapping customizer, JmxRules.Builder rules) {
        YamlMapping filter = required(customizer, "mbeanFilter", customizer::mapping);
        List<ExtraMetric> extras = customizer.mappings("extraMetrics").stream()
                .map(extra -> new ExtraMetric(
                        required(extra, "name", extra::text),
                        required(extra, "value", extra::constant),
                        extra.text("description").orElse("")))
                .toList();
        rules.metricCustomizer(
                required(filter, "domain", filter::text),
                textsByKey(filter, "properties"),
                customizer.texts("attributesAsLabels"),
                extras);
    }

    private static <T> T required(YamlMapping mapping, String key, Function<String, Optional<T>> reader) {
        return reader.apply(key).orElseThrow(() -> mapping.expected(key, "to be here, with a value"));
    }

    private static Map<String, String> textsByKey(YamlMapping parent, String key) {
        Map<String, String> texts = new LinkedHashMap<>();
        parent.mapping(key).ifPresent(mapping -> {
            for (String name : mapping.keys()) {
                mapping.text(name)
                        .ifPresentOrElse(
                                text -> texts.put(name, text),
                                () -> mapping.warn(name, "The key '" + name + "' has no value, so it is ignored."));
            }
        });
        return texts;
    }

    private static JmxRule rule(YamlMapping fields) {
        JmxRule.Builder rule = JmxRule.builder().origin(fields.origin());
        if (fields.has("pattern")) {
            String pattern = anyValue(fields, "pattern", fields::text);
            fields.at("pattern", () -> rule.pattern(pattern));
        }
        if (fields.has("value")) {
            rule.value(anyValue(fields, "value", fields::constant));
        }
        fields.text("name").ifPresent(rule::name);
        fields.text("help").ifPresent(rule::help);
        textsByKey(fields, "labels").forEach(rule::label);
        fields.orWarn("valueFactor", fields::number, "a number").ifPresent(rule::valueFactor);
        fields.flag("attrNameSnakeCase").ifPresent(rule::attrNameSnakeCase);
        fields.flag("cache").ifPresent(rule::cache);
        String type = fields.text("type").orElse("UNTYPED");
        if (type.equals("GAUGE") || type.equals("COUNTER")) {
            rule.type(MetricType.valueOf(type));
        } else if (!type.equals("UNTYPED") && !type.equals("UNKNOWN")) {
            fields.warn(
                    "type",
                    "The type '" + type + "' counts as UNTYPED. The others are GAUGE and COUNTER, in capitals.");
        }
        JmxRule built = fields.at(rule::build);
        built.warnings().forEach(fault -> fields.warn("The rule loses its samples. " + fault));
        return built;
    }

    /** The exporter makes a text of whatever these keys have. Without such a key, the rule would give series that the exporter does not. */
    private static String anyValue(YamlMapping fields, String key, Function<String, Optional<?>> reader) {
        if (fields.hasScalar(key)) {
            return reader.apply(key).orElseThrow().toString();
        }
        String text = fields.source(key).startsWith("[") ? fields.source(key) : "null";
        fields.warn(key, "The key '" + key + "' has no text, so it counts as '" + text + "'. Put its text in quotes.");
        return text;
    }
}
