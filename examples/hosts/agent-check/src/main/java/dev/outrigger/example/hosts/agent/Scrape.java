package dev.outrigger.example.hosts.agent;

import dev.outrigger.example.hosts.agent.Fact.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer to a scrape, without what a client ignores: the order of lines and labels, the spelling of numbers, the
 * sign of zero, and an empty help.
 *
 * @param facts the value of each fact; those of a fact that is served twice are joined, so that it equals no single one
 */
public record Scrape(Map<Fact, String> facts) {

    private static final Pattern COMMENT = Pattern.compile("# (TYPE|HELP|UNIT) (\\S+) ?(.*)", Pattern.DOTALL);
    private static final Pattern SERIES = Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})? (\\S+)", Pattern.DOTALL);
    private static final Pattern LABEL = Pattern.compile("\\G((\\w+)=\"(?:[^\"\\\\]++|\\\\.)*+\")(?:,|$)");

    /** @throws IllegalArgumentException if Prometheus would refuse a line, and with it the whole scrape */
    static Scrape parse(String body) {
        Map<Fact, String> facts = new LinkedHashMap<>();
        for (String line : body.split("\n")) {
            Matcher comment = COMMENT.matcher(line);
            if (comment.matches()) {
                add(facts, new Fact(Kind.valueOf(comment.group(1)), comment.group(2), ""), comment.group(3));
            } else if (!line.equals("# EOF")) {
                Matcher series = SERIES.matcher(line);
                if (!series.matches()) {
                    throw new IllegalArgumentException("line: " + line + " (expected: a series)");
                }
                add(facts, new Fact(Kind.SERIES, series.group(1), sorted(series.group(2))), number(series.group(3)));
            }
        }
        return new Scrape(facts);
    }

    /** Returns the value of a series without labels, or NaN if it is missing. */
    public double value(String name) {
        return Double.parseDouble(facts.getOrDefault(new Fact(Kind.SERIES, name, ""), "NaN"));
    }

    /** Returns the series that the rules have made. */
    public List<Fact> seriesOfRules() {
        return facts.keySet().stream()
                .filter(fact -> fact.kind() == Kind.SERIES && !fact.isAdded())
                .toList();
    }

    /** Returns whether a series has this name. */
    boolean has(String name) {
        return facts.keySet().stream()
                .anyMatch(fact -> fact.kind() == Kind.SERIES && fact.name().equals(name));
    }

    private static void add(Map<Fact, String> facts, Fact fact, String value) {
        if (!value.isEmpty()) {
            facts.merge(fact, value, (first, second) -> first + " and again " + second);
        }
    }

    private static String sorted(String labels) {
        if (labels == null) {
            return "";
        }
        Map<String, String> pairs = new TreeMap<>();
        int end = 0;
        for (Matcher label = LABEL.matcher(labels); label.find() && !pairs.containsKey(label.group(2)); ) {
            pairs.put(label.group(2), label.group(1));
            end = label.end();
        }
        if (end != labels.length()) {
            throw new IllegalArgumentException("labels: " + labels + " (expected: valid and unique names)");
        }
        return String.join(",", pairs.values());
    }

    private static String number(String text) {
        return String.valueOf(Double.parseDouble(text.replace("Inf", "Infinity")) + 0.0); // The sum turns -0 into 0.
    }
}
