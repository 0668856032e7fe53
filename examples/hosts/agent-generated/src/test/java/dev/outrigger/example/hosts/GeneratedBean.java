package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * An MBean of a case, which has a few steps. Few words make up the names, so that series often collide.
 *
 * @param absentIn the step in which the MBean is not registered, if the case has that step
 */
record GeneratedBean(String domain, List<Map.Entry<String, String>> keys, List<Property> attributes, int absentIn) {

    static final int STEPS = 4;

    private static final List<String> DOMAINS =
            List.of("app", "app", "app.db", "App.Cache", "my-app", "9lives", "a__b");
    private static final List<String> KEYS =
            List.of("type", "type", "name", "name", "key", "Topic", "topic", "client-id", "0th", "a b", "_x");
    private static final List<String> KEY_VALUES = List.of(
            "Pool",
            "Pool",
            "Queue",
            "BytesInPerSec",
            "orders",
            "a.b-c",
            "7",
            "total",
            "",
            "two words",
            "größe",
            "$1",
            "<x>",
            "back\\slash",
            "\"quoted\"",
            "\"a,b=c\"",
            "\"host:80\"",
            "\"say \\\"hi\\\"\"",
            "\"a\\nb\"",
            "\"\"");
    private static final List<String> ATTRIBUTES = List.of(
            "Count",
            "Count",
            "Value",
            "Value",
            "count",
            "GCTimeMs",
            "HTTPRequests",
            "99thPercentile",
            "Size_Max",
            "bytes-total",
            "bytes",
            "Total",
            "requests_total",
            "requests_created",
            "build_info",
            "le_bucket",
            "x_sum",
            "x_count",
            "a.b",
            "a:b",
            "in use",
            "_hidden",
            "Größe",
            "ÄnderungsRate",
            "State");

    /** An attribute. It may keep its value, change it with each step, or even change its type. */
    record Property(String name, String description, long seed, int change, boolean readable, boolean negatives) {

        Object value(int step) {
            long shape = seed;
            for (int before = 0; before < step && change == 0 && !mayBePaused(value(shape, before)); before++) {
                shape++;
            }
            return value(shape, step);
        }

        private Object value(long shape, int step) {
            return new GeneratedValues(shape, change < 6 ? ~seed + step : ~seed, negatives).next();
        }

        /**
         * An accepted difference: the agent does not read a number that no rule matches, or an array. So it notices
         * only many scrapes later if the attribute turns into something else.
         */
        private static boolean mayBePaused(Object value) {
            Object inner = value instanceof Optional<?> optional ? optional.orElse(null) : value;
            return inner instanceof Number
                    || inner instanceof Date
                    || inner instanceof Object[]
                    || inner instanceof long[];
        }
    }

    /** Returns the MBeans of a case. */
    static List<GeneratedBean> of(long seed) {
        Choices choices = new Choices(seed);
        boolean negatives = hasNegatives(seed);
        Map<Integer, GeneratedBean> beans = new TreeMap<>();
        for (GeneratedBean bean : choices.some(1, 7, () -> next(choices, negatives, hasComebacks(seed)))) {
            beans.put(bean.bucket(), bean);
        }
        return List.copyOf(beans.values());
    }

    /** Returns whether a case has negative numbers. One negative counter makes the exporter fail as a whole. */
    static boolean hasNegatives(long seed) {
        return seed % 3 == 0;
    }

    /**
     * Returns whether MBeans come back after they were absent. Such a case has no automatic exclusion, because of an
     * accepted difference: the agent forgets the exclusions of an MBean that is gone, and the exporter does not.
     */
    static boolean hasComebacks(long seed) {
        return seed % 4 == 0;
    }

    private static GeneratedBean next(Choices choices, boolean negatives, boolean comebacks) {
        Map<String, String> sorted = new TreeMap<>();
        choices.some(1, 3, () -> choices.of(KEYS)).forEach(key -> sorted.put(key, choices.of(KEY_VALUES)));
        List<Map.Entry<String, String>> keys = new ArrayList<>(sorted.entrySet());
        // Equal names get the same order, since the exporter remembers the order of an MBean that an earlier case had.
        Collections.shuffle(keys, new Random(sorted.hashCode()));
        Map<String, Property> attributes = new HashMap<>();
        for (String name : choices.some(1, 6, () -> choices.of(ATTRIBUTES))) {
            String description = choices.of(name, "Some text", "Some text", "", "With \\ and \"\nlines", "null");
            attributes.put(
                    name,
                    new Property(
                            name,
                            description.equals("null") ? null : description,
                            choices.seed(),
                            choices.between(0, 9),
                            !choices.oneIn(20),
                            negatives));
        }
        List<Property> shuffled = new ArrayList<>(attributes.values());
        Collections.shuffle(shuffled, new Random(choices.seed()));
        int absentIn = choices.between(0, 3 * STEPS);
        boolean between = absentIn > 0 && absentIn < STEPS - 1;
        return new GeneratedBean(choices.of(DOMAINS), keys, shuffled, between && !comebacks ? STEPS : absentIn);
    }

    String name() {
        return keys.stream().map(key -> key.getKey() + "=" + key.getValue()).collect(joining(",", domain + ":", ""));
    }

    /**
     * An accepted difference: both programs take the MBeans in the order of a hash table, but within one bucket their
     * orders differ. That decides the help of a family, and the duplicate that 0.20 keeps. So a case has one MBean in each
     * bucket of the smallest table.
     */
    private int bucket() {
        try {
            int hash = new ObjectName(name()).hashCode();
            return (hash ^ (hash >>> 16)) & 15;
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException(e);
        }
    }

    String describe(int step) {
        StringBuilder text = new StringBuilder(name()).append(step == absentIn ? " (absent)\n" : "\n");
        for (Property attribute : attributes) {
            Object value = attribute.value(step);
            String type = value == null ? "" : value.getClass().getSimpleName();
            text.append("  %s = %s %s\n".formatted(attribute.name(), type, GeneratedValues.describe(value)));
        }
        return text.toString();
    }
}
