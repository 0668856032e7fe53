package dev.outrigger.testing;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a scrape into {@linkplain ReleasedFacts facts}: the name, type and labels of each metric. */
public final class MetricFacts {

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** These labels have a fixed set of values, which alerts select. */
    private static final Set<String> ENUMERATIONS = Set.of("state", "status", "reason", "kind");

    /** The Prometheus client names these metrics, and they depend on the JVM. */
    private static final Pattern FOREIGN = Pattern.compile("(jvm|process)_.*");

    private MetricFacts() {}

    /** Returns the list with the metrics of the library or of an example. */
    public static ReleasedFacts list(String owner) {
        return new ReleasedFacts(
                owner + "-metrics.txt", "Alerts and dashboards use these. Keep each metric and its labels.");
    }

    /** Returns the facts of a scrape in the text format. A metric without samples shows no labels. */
    public static SortedSet<String> of(String scrape) {
        SortedSet<String> facts = new TreeSet<>();
        String metric = "";
        for (String line : scrape.lines().toList()) {
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ", -1);
                metric = FOREIGN.matcher(words[2]).matches() ? "" : "metric " + words[2];
                if (!metric.isEmpty()) {
                    facts.add(metric + " is a " + words[3]);
                }
            } else if (!line.startsWith("#") && !metric.isEmpty()) {
                for (Matcher label = LABEL.matcher(line); label.find(); ) {
                    facts.add(metric + " has the label " + label.group(1));
                    if (ENUMERATIONS.contains(label.group(1))) {
                        facts.add(metric + " has a series with " + label.group());
                    }
                }
            }
        }
        return facts;
    }
}
