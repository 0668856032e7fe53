package dev.outrigger.example.hosts.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.hosts.agent.Fact.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer to a scrape, without what a client ignores: the order of lines and labels, and the spelling of numbers.
 *
 * @param facts the value of each fact; those of a fact that is served twice are joined, so that it equals no single one
 */
public record Scrape(Map<Fact, String> facts) {

    private static final Pattern COMMENT = Pattern.compile("# (TYPE|HELP|UNIT) (\\S+) ?(.*)", Pattern.DOTALL);
    private static final Pattern SERIES = Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})? (\\S+)", Pattern.DOTALL);
    private static final Pattern LABEL = Pattern.compile("\\G([\\w:]+=\"(?:[^\"\\\\]++|\\\\.)*+\")(?:,|$)");

    static Scrape parse(String body) {
        Map<Fact, String> facts = new LinkedHashMap<>();
        for (String line : body.split("\n")) {
            Matcher comment = COMMENT.matcher(line);
            if (comment.matches()) {
                add(facts, new Fact(Kind.valueOf(comment.group(1)), comment.group(2), ""), comment.group(3));
            } else if (!line.equals("# EOF")) {
                Matcher series = SERIES.matcher(line);
                assertThat(series.matches()).as("a series: %s", line).isTrue();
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

    private static void add(Map<Fact, String> facts, Fact fact, String value) {
        facts.merge(fact, value, (first, second) -> first + " and again " + second);
    }

    private static String sorted(String labels) {
        if (labels == null) {
            return "";
        }
        List<String> pairs = new ArrayList<>();
        int end = 0;
        for (Matcher label = LABEL.matcher(labels); label.find(); end = label.end()) {
            pairs.add(label.group(1));
        }
        assertThat(end).as("the end of the labels %s", labels).isEqualTo(labels.length());
        pairs.sort(null);
        return String.join(",", pairs);
    }

    private static String number(String text) {
        return String.valueOf(Double.parseDouble(text.replace("Inf", "Infinity")));
    }
}
