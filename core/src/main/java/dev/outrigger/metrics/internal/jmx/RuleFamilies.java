package dev.outrigger.metrics.internal.jmx;

import dev.outrigger.metrics.internal.jmx.RuleBean.Layout;
import dev.outrigger.metrics.internal.jmx.RuleBean.Loss;
import dev.outrigger.metrics.internal.jmx.RuleBean.Reading;
import dev.outrigger.metrics.internal.jmx.RuleFamily.Member;
import dev.outrigger.metrics.internal.model.Collected;
import dev.outrigger.metrics.internal.model.FailedFamily;
import dev.outrigger.metrics.internal.model.SampleLoss;
import dev.outrigger.metrics.internal.rules.Outcome.Lost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Groups the series of all MBeans by name, and keeps each group until one of its MBeans has other series. For one thread at a time. */
final class RuleFamilies {

    private final boolean namesOf020;
    private SortedMap<String, RuleFamily> families = new TreeMap<>();
    private List<Layout> grouped = List.of();

    RuleFamilies(boolean namesOf020) {
        this.namesOf020 = namesOf020;
    }

    /** Returns the families of some MBeans, sorted by name. Where it matters which series is the first, their order decides. */
    Collection<RuleFamily> group(List<Layout> layouts) {
        if (!layouts.equals(grouped)) {
            Map<String, List<Member>> members = new HashMap<>();
            for (Layout layout : changes(layouts)) {
                layout.series.forEach(series -> members.computeIfAbsent(series.name(), name -> new ArrayList<>()));
            }
            for (Layout layout : layouts) {
                for (int i = 0; i < layout.series.size(); i++) {
                    List<Member> family = members.get(layout.series.get(i).name());
                    if (family != null) {
                        family.add(Member.of(layout, i));
                    }
                }
            }
            // A copy, so that a lack of memory cannot leave families whose positions fit no layout.
            SortedMap<String, RuleFamily> now = new TreeMap<>(families);
            members.forEach((name, found) ->
                    now.compute(name, (same, old) -> found.isEmpty() ? null : new RuleFamily(found, namesOf020)));
            families = now;
            grouped = layouts;
        }
        return families.values();
    }

    /**
     * Returns the families of one scrape, and then its losses: one for each rule and cause. The caller may change the list.
     *
     * @param layouts also those of MBeans that were not read, so that the types and labels of the others do not change
     */
    List<Collected> fill(List<Layout> layouts, Map<RuleBean, Reading> readings) {
        List<Collected> collected = new ArrayList<>();
        Map<Lost, List<Loss>> byCause = new LinkedHashMap<>();
        Consumer<Loss> losses = loss ->
                byCause.computeIfAbsent(loss.lost(), any -> new ArrayList<>()).add(loss);
        for (RuleFamily family : group(layouts)) {
            family.fill(readings, losses).ifPresent(collected::add);
        }
        for (Reading reading : readings.values()) {
            reading.losses.forEach(losses);
            reading.faults.forEach(collected::add);
        }
        byCause.values().forEach(all -> collected.add(failure(all)));
        return collected;
    }

    /** Returns the layouts that have come or gone. */
    private Set<Layout> changes(List<Layout> layouts) {
        Set<Layout> changes = new HashSet<>(grouped);
        for (Layout layout : layouts) {
            if (!changes.remove(layout)) {
                changes.add(layout);
            }
        }
        return changes;
    }

    /** The first sentence of the cause tells the losses of one rule apart, so that each is logged. */
    private static FailedFamily failure(List<Loss> losses) {
        Lost lost = losses.get(0).lost();
        int end = (lost.cause() + " ").indexOf(". ");
        String subject = lost.rule().origin() + " (" + (end < 0 ? lost.cause() : lost.cause().substring(0, end)) + ")";
        String leaf = losses.get(0).leaf().text(false);
        String samples = losses.size() == 1
                ? "The sample of " + leaf + " is lost. "
                : losses.size() + " samples are lost, such as that of " + leaf + ". ";
        return new FailedFamily(subject, new SampleLoss(samples + lost.cause()));
    }
}
