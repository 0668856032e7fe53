package dev.outrigger.example.hosts.agent;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A fact on which the exporter and the agent disagree.
 *
 * @param exporter the exporter's value, or null if it does not serve the fact
 * @param agent the agent's value, or null if it does not serve the fact
 */
public record Difference(Fact fact, String exporter, String agent) {

    /**
     * Compares a scrape of the agent with the exporter's scrapes before and after it. Where those two differ, the agent
     * may have any value, and may lack a fact that one of them lacks.
     */
    static List<Difference> between(Scrape before, Scrape agent, Scrape after) {
        Set<Fact> facts = new LinkedHashSet<>(before.facts().keySet());
        facts.addAll(agent.facts().keySet());
        return facts.stream()
                .filter(fact -> differs(
                        before.facts().get(fact),
                        agent.facts().get(fact),
                        after.facts().get(fact)))
                .map(fact -> new Difference(
                        fact, before.facts().get(fact), agent.facts().get(fact)))
                .toList();
    }

    private static boolean differs(String before, String agent, String after) {
        if (Objects.equals(before, after)) {
            return !Objects.equals(before, agent);
        }
        return before != null && after != null && agent == null;
    }

    /** Returns a line for each difference. */
    public static String describe(List<Difference> differences) {
        return differences.stream()
                .map(each -> "%s: exporter %s, agent %s%n"
                        .formatted(
                                each.fact,
                                Objects.toString(each.exporter, "(none)"),
                                Objects.toString(each.agent, "(none)")))
                .collect(joining());
    }
}
