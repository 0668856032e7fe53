package dev.outrigger.internal.jmx;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.jmx.RuleBeanReader.Layout;
import dev.outrigger.internal.jmx.RuleBeanReader.Loss;
import dev.outrigger.internal.jmx.RuleBeanReader.Reading;
import dev.outrigger.internal.jmx.RuleFamily.Member;
import dev.outrigger.internal.jmx.RuleOutcome.Lost;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.SampleLossException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Groups the series of all MBeans by name, and keeps each group until one of its MBeans has other series. For one thread at a time. */
final class RuleFamilies {

    private final boolean namesOf020;

    /** Replaced as a whole, so that the families and the layouts stay consistent after an {@link OutOfMemoryError}. */
    private Grouping grouping = new Grouping(new Layout[0], new TreeMap<>());

    /** The families of some layouts, with indexes into one array that holds the sample values of all these layouts. */
    private static final class Grouping {

        final Layout[] layouts;
        final SortedMap<String, RuleFamily> families;

        /** Where the numbers of each layout begin in that array. The last element is its length. */
        final int[] offsets;

        /** For each family, the position of each member's number in that array. */
        final List<int[]> indexes = new ArrayList<>();

        Grouping(Layout[] layouts, SortedMap<String, RuleFamily> families) {
            this.layouts = layouts;
            this.families = families;
            this.offsets = new int[layouts.length + 1];
            IdentityHashMap<Layout, Integer> starts = new IdentityHashMap<>(layouts.length);
            for (int i = 0; i < layouts.length; i++) {
                starts.put(layouts[i], offsets[i]);
                offsets[i + 1] = offsets[i] + layouts[i].series.size();
            }
            for (RuleFamily family : families.values()) {
                indexes.add(family.members().stream()
                        .mapToInt(member -> requireNonNull(starts.get(member.layout())) + member.position())
                        .toArray());
            }
        }
    }

    RuleFamilies(boolean namesOf020) {
        this.namesOf020 = namesOf020;
    }

    /** Returns the families of some MBeans, sorted by name. The order of the layouts decides which series is the first of a family. */
    Collection<RuleFamily> group(List<Layout> layouts) {
        Layout[] now = layouts.toArray(new Layout[0]);
        if (!Arrays.equals(now, grouping.layouts)) {
            Map<String, List<Member>> members = new HashMap<>();
            for (Layout layout : changes(now)) {
                layout.series.forEach(series -> members.computeIfAbsent(series.name(), name -> new ArrayList<>()));
            }
            for (Layout layout : now) {
                for (int i = 0; i < layout.series.size(); i++) {
                    List<Member> family = members.get(layout.series.get(i).name());
                    if (family != null) {
                        family.add(Member.of(layout, i));
                    }
                }
            }
            SortedMap<String, RuleFamily> families = new TreeMap<>(grouping.families);
            members.forEach((name, found) ->
                    families.compute(name, (same, old) -> found.isEmpty() ? null : new RuleFamily(found, namesOf020)));
            grouping = new Grouping(now, families);
        }
        return grouping.families.values();
    }

    /**
     * Returns the families of one scrape, and its losses: one for each rule and cause. The caller may change the list.
     *
     * @param layouts also those of MBeans that were not read, so that the types and labels of the others do not change
     * @param readings for each layout its reading, or null
     */
    List<FamilyResult> fill(List<Layout> layouts, List<@Nullable Reading> readings) {
        Collection<RuleFamily> families = group(layouts);
        List<FamilyResult> collected = new ArrayList<>();
        Map<Lost, List<Loss>> byCause = new LinkedHashMap<>();
        Consumer<Loss> losses = loss ->
                byCause.computeIfAbsent(loss.lost(), any -> new ArrayList<>()).add(loss);
        int[] offsets = grouping.offsets;
        double[] numbers = new double[offsets[layouts.size()]];
        BitSet read = new BitSet(numbers.length);
        for (int i = 0; i < readings.size(); i++) {
            Reading reading = readings.get(i);
            if (reading != null) {
                System.arraycopy(reading.numbers, 0, numbers, offsets[i], offsets[i + 1] - offsets[i]);
                read.set(offsets[i], offsets[i + 1]);
                if (!reading.losses.isEmpty() || !reading.faults.isEmpty()) {
                    reading.losses.forEach(losses);
                    collected.addAll(reading.faults);
                }
            }
        }
        Iterator<int[]> indexes = grouping.indexes.iterator();
        for (RuleFamily family : families) {
            family.fill(indexes.next(), numbers, read, losses).ifPresent(collected::add);
        }
        byCause.values().forEach(all -> collected.add(failure(all)));
        return collected;
    }

    /** Returns the layouts that have come or gone. */
    private Set<Layout> changes(Layout[] layouts) {
        Set<Layout> changes = new HashSet<>(Arrays.asList(grouping.layouts));
        for (Layout layout : layouts) {
            if (!changes.remove(layout)) {
                changes.add(layout);
            }
        }
        return changes;
    }

    /** Combines losses with the same rule and cause into one failure. It carries the cause, so that each cause of a rule is logged. */
    private static FailedFamily failure(List<Loss> losses) {
        Lost lost = losses.get(0).lost();
        String leaf = losses.get(0).leaf().text(false);
        String samples = losses.size() == 1
                ? "The sample of " + leaf + " is lost. "
                : losses.size() + " samples are lost, such as that of " + leaf + ". ";
        return new FailedFamily(lost.rule().origin(), new SampleLossException(lost.cause(), samples + lost.cause()));
    }
}
