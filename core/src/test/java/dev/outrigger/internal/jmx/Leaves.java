package dev.outrigger.internal.jmx;

import dev.outrigger.metrics.JmxRule;
import java.util.List;
import java.util.stream.Stream;

/** Short ways to write leaves, rules and outcomes. */
final class Leaves {

    private Leaves() {}

    /** @param bean such as {@code a:type=T,name=N}, without a comma in a value */
    static Leaf leaf(String bean, String attribute, String... path) {
        String[] parts = bean.split(":", 2);
        List<Leaf.Key> keys = Stream.of(parts[1].split(","))
                .map(key -> key.split("=", 2))
                .map(key -> new Leaf.Key(key[0], key[1]))
                .toList();
        return new Leaf(parts[0], keys, List.of(path), attribute, attribute);
    }

    static JmxRule.Builder rule(String pattern, String name) {
        return JmxRule.builder().pattern(pattern).name(name);
    }

    /** Returns the line of the sample, or {@code dropped} or {@code lost}. */
    static String sample(RuleCache cache, Object value) {
        RuleOutcome outcome = cache.apply(value);
        if (outcome instanceof Series series) {
            return series.name() + series.labels() + " " + cache.number();
        }
        return outcome instanceof RuleOutcome.Lost ? "lost" : "dropped";
    }
}
