package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Makes the exporter's file of a case, with all options and all fields of rules that jmx_exporter 1.0.1 knows. */
final class GeneratedFile {

    /** Their values are not steady, and the tests of real products compare them. */
    private static final List<String> OF_THE_JVM = List.of("java.*:*", "jdk.*:*", "com.sun.*:*", "JMImplementation:*");

    private final Choices choices;
    private final List<GeneratedBean> beans;
    private final boolean negatives;
    private final boolean comebacks;

    private GeneratedFile(long seed) {
        choices = new Choices(~seed);
        beans = GeneratedBean.of(seed);
        negatives = GeneratedBean.hasNegatives(seed);
        comebacks = GeneratedBean.hasComebacks(seed);
    }

    static String of(long seed) {
        GeneratedFile file = new GeneratedFile(seed);
        Map<String, Object> options = file.options();
        if (file.choices.oneIn(5)) {
            return json(options);
        }
        return options.entrySet().stream()
                .map(option -> option.getKey() + ":" + yaml(option.getValue()))
                .collect(joining("\n", "", "\n"));
    }

    private Map<String, Object> options() {
        Map<String, Object> options = new LinkedHashMap<>();
        sometimes(options, 2, "lowercaseOutputName", () -> !choices.oneIn(4));
        sometimes(options, 2, "lowercaseOutputLabelNames", () -> !choices.oneIn(4));
        sometimes(options, 4, "autoExcludeObjectNameAttributes", () -> !choices.oneIn(3));
        if (comebacks) {
            options.put("autoExcludeObjectNameAttributes", false);
        }
        sometimes(options, 8, "includeObjectNames", () -> choices.some(0, 3, this::mbeans));
        sometimes(options, 8, "whitelistObjectNames", () -> choices.some(0, 3, this::mbeans));
        List<String> excluded = new ArrayList<>(OF_THE_JVM);
        if (choices.oneIn(6)) {
            excluded.add(mbeans());
        }
        options.put(choices.of("excludeObjectNames", "blacklistObjectNames"), excluded);
        sometimes(options, 8, "blacklistObjectNames", () -> OF_THE_JVM);
        sometimes(options, 5, "excludeObjectNameAttributes", this::attributes);
        sometimes(options, 20, "attrNameSnakeCase", () -> true);
        if (!choices.oneIn(12)) {
            options.put("rules", choices.some(choices.oneIn(20) ? 0 : 2, 7, this::rule));
        }
        return options;
    }

    private String mbeans() {
        GeneratedBean bean = choices.of(beans);
        return choices.of(bean.name(), bean.domain() + ":*", "*:type=*,*", "?pp*:*", bean.name() + ",*");
    }

    private Map<String, Object> attributes() {
        GeneratedBean bean = choices.of(beans);
        return Map.of(
                choices.oneIn(4) ? mbeans() : bean.name(),
                choices.some(1, 2, () -> choices.of(bean.attributes()).name()));
    }

    private Map<String, Object> rule() {
        Map<String, Object> rule = new LinkedHashMap<>();
        String pattern = choices.oneIn(15) ? "" : new GeneratedPatterns(choices, beans).next();
        if (!pattern.isEmpty() || choices.oneIn(3)) {
            rule.put("pattern", pattern);
        }
        if (rule.containsKey("pattern") && !choices.oneIn(5)) {
            rule.put("name", name(pattern));
            sometimes(rule, 3, "help", () -> choices.of("Help", "", "About ", "\"a\" \\\\ b\n") + group(pattern));
            if (!choices.oneIn(4)) {
                rule.put("labels", labels(pattern));
            }
        }
        if (rule.containsKey("pattern")) {
            sometimes(rule, 4, "value", () -> value(pattern));
        }
        sometimes(rule, 4, "valueFactor", () -> choices.of(List.of(0.001, 1000, "2.5", 0, "x", negatives ? -1 : 1)));
        String counter = negatives ? "GAUGE" : "COUNTER";
        sometimes(rule, 1, "type", () -> choices.of("GAUGE", "GAUGE", counter, counter, "UNTYPED", "UNKNOWN", ""));
        rule.remove("type", "");
        sometimes(rule, 4, "attrNameSnakeCase", () -> !choices.oneIn(4));
        sometimes(rule, 4, "cache", () -> !choices.oneIn(4));
        return rule;
    }

    private String name(String pattern) {
        String start = choices.of("m", "m", "m_", "Big.Name-", "", "9", "m:", "m__", "\\$");
        String groups = String.join("_", choices.some(0, 2, () -> group(pattern)));
        return start
                + groups
                + choices.of("", "", "", "_total", "_Total", "_count", "_info", "_created_total", "_bucket");
    }

    private Map<String, Object> labels(String pattern) {
        Map<String, Object> labels = new LinkedHashMap<>();
        for (int i = choices.between(0, 3); i > 0; i--) {
            String name = choices.oneIn(6)
                    ? group(pattern)
                    : choices.of("a", "b", "c", "Topic", "client-id", "le", "quantile", "1st", "__x", "name");
            labels.put(
                    name,
                    choices.oneIn(6)
                            ? choices.of("fixed", "", "5", "a\"b\\\\")
                            : choices.of("", "", "", "0.") + group(pattern));
        }
        return labels;
    }

    private Object value(String pattern) {
        int groups = groups(pattern);
        if (groups > 0 && !choices.oneIn(3)) {
            return choices.of("", "", "", "1") + "$" + groups;
        }
        return choices.of(List.of(1, 1, 2.5, "3", "1e3", "NaN", "text", ""));
    }

    /** Returns a reference to a group that the pattern has: a missing one ends the exporter's scrape halfway. */
    private String group(String pattern) {
        int groups = groups(pattern);
        if (pattern.contains("?<v>") && choices.oneIn(4)) {
            return "${v}";
        }
        if (groups == 0 || choices.oneIn(15)) {
            return choices.oneIn(8) ? "$0" : "x";
        }
        return "$" + choices.between(1, groups) + (choices.oneIn(15) ? "0" : "");
    }

    private static int groups(String pattern) {
        return Pattern.compile(pattern).matcher("").groupCount();
    }

    private void sometimes(Map<String, Object> mapping, int oneIn, String key, Supplier<Object> value) {
        if (choices.oneIn(oneIn)) {
            mapping.put(key, value.get());
        }
    }

    private static String yaml(Object value) {
        return value instanceof List<?> list && !list.isEmpty()
                ? list.stream().map(item -> "\n  - " + json(item)).collect(joining())
                : " " + json(value);
    }

    private static String json(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> json(entry.getKey()) + ": " + json(entry.getValue()))
                    .collect(joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(GeneratedFile::json).collect(joining(", ", "[", "]"));
        }
        return value instanceof String text
                ? '"' + text.replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n") + '"'
                : value.toString();
    }
}
