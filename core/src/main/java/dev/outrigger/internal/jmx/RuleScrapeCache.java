package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.RuleBeanReader.Layout;
import dev.outrigger.internal.jmx.RuleBeanReader.Reading;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.HostCall;
import dev.outrigger.internal.metrics.NameFilter;
import dev.outrigger.internal.metrics.SampleLossException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerArray;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The state that all scrapes with one set of rules share: the MBeans with their rule caches, and the families.
 *
 * <p>One series can change the type and the labels of its whole family. So MBeans that were found together are served
 * only after the first read of all of them. MBeans that were served before do not wait, and no MBean waits for one that hangs.
 */
final class RuleScrapeCache {

    private static final String UNCACHED = "The scrape ended before the rules were applied to all new MBeans, so their"
            + " series are missing. The work goes on, and a later scrape has them.";
    private static final String UNREAD =
            "The scrape ended before all MBeans were read. Serve fewer metrics, or raise scrape_timeout.";

    /** An MBean counts as hung if its first read is still matching rules after this time, for example because patterns backtrack. */
    private static final Duration MAX_FIRST_MATCHING = Duration.ofSeconds(30);

    /** A shorter read does not count as hung, since some MBean is always being read when a scrape runs out of time. */
    private static final Duration MIN_HANG = Duration.ofMillis(50);

    private final RuleSet rules;
    private final JmxSelection selection;
    private final BeanChangeDetector query = new BeanChangeDetector(this::names);

    /** By the index of a rule: 1 if it has matched a leaf. */
    private final AtomicIntegerArray matched;

    /** Guarded by itself. */
    private final RuleFamilies families;

    /** Never changed, only replaced. Only the first call of a scrape writes this and the next two fields. */
    private volatile Map<ObjectName, Tracked> known = Map.of();

    private List<BeanCall> oldestFirst = List.of();
    private long changes;

    private volatile boolean replaced;
    private volatile @Nullable RuleNamePrefixes latestNames;

    /** The value of a call. */
    sealed interface Part {}

    /** The value of the first call of a scrape. */
    record Start(RuleScrapeCache scrapes, Collection<Tracked> beans, long nanos) implements Part {}

    private record Read(int position, Reading reading) implements Part {}

    private record Late(long arrival, boolean uncached) implements Part {}

    RuleScrapeCache(RuleSet rules, JmxSelection selection) {
        this.rules = rules;
        this.selection = selection;
        this.matched = new AtomicIntegerArray(rules.rules().size());
        this.families = new RuleFamilies(rules.naming().namesOf020());
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isFor(RuleSet other) {
        return rules == other;
    }

    /** Retires this cache. Stops the first reads that continue after a scrape, and drops the rule caches, which a hung call would retain. */
    void replace() {
        replaced = true;
        known = Map.of();
        oldestFirst = List.of();
        synchronized (families) {
            families.group(List.of());
        }
    }

    boolean hasMatched(Rule rule) {
        return matched.get(rule.index()) == 1;
    }

    /** Returns the patterns that find the MBeans: those of the rules, or else those of the source. */
    List<ObjectName> patterns() {
        List<ObjectName> included = rules.selection().included();
        return included.isEmpty() ? selection.included() : included;
    }

    /** Returns the latest series of each MBean that was read. */
    List<Layout> layouts() {
        return known.values().stream()
                .map(tracked -> tracked.bean.layout())
                .filter(Objects::nonNull)
                .toList();
    }

    /** Finds the MBeans of a scrape, and forgets those that are gone. For one thread at a time. */
    HostCall.Result<Part> begin(MBeanServer server, long nanos) {
        query.changed(server, known.keySet()).ifPresent(names -> {
            changes++;
            Map<ObjectName, Tracked> before = known;
            Map<ObjectName, Tracked> present = new LinkedHashMap<>();
            List<BeanCall> calls = new ArrayList<>(names.size());
            for (ObjectName name : names) {
                Tracked tracked = Objects.requireNonNullElseGet(before.get(name), () -> track(name));
                present.put(name, tracked);
                calls.add(new BeanCall(tracked, calls.size(), server));
            }
            // Known MBeans come first, so that the slow first reads of new ones do not use up their time.
            calls.sort(Comparator.comparingLong(call -> call.tracked.arrival));
            oldestFirst = calls;
            known = present;
        });
        return new HostCall.Result<>(List.of(new Start(this, known.values(), nanos)), oldestFirst);
    }

    /** Returns the families of a scrape. Runs no code of the host. For any thread. */
    List<FamilyResult> end(Start start, List<Part> parts) {
        @Nullable Reading[] byPosition = new Reading[start.beans.size()];
        long firstUncached = Long.MAX_VALUE;
        boolean complete = true;
        for (Part part : parts) {
            if (part instanceof Read read) {
                byPosition[read.position] = read.reading;
            } else if (part instanceof Late late) {
                complete = false;
                firstUncached = late.uncached ? Math.min(firstUncached, late.arrival) : firstUncached;
            }
        }
        List<Layout> layouts = new ArrayList<>(start.beans.size());
        List<@Nullable Reading> readings = new ArrayList<>(start.beans.size());
        int position = 0;
        int cached = 0;
        for (Tracked tracked : start.beans) {
            Reading reading = byPosition[position++];
            Layout layout = reading == null ? tracked.bean.layout() : reading.layout;
            cached += layout == null ? 0 : 1;
            if (layout != null && tracked.admit(firstUncached)) {
                layouts.add(layout);
                readings.add(reading);
            }
        }
        List<FamilyResult> collected;
        synchronized (families) {
            collected = families.fill(layouts, readings);
        }
        if (!complete) {
            boolean fillingCaches = firstUncached != Long.MAX_VALUE;
            collected.add(new FailedFamily(
                    fillingCaches ? "new MBeans" : "remaining MBeans",
                    new SampleLossException(fillingCaches ? UNCACHED : UNREAD)));
        }
        collected.addAll(ExporterScrapeMetrics.of(cached, System.nanoTime() - start.nanos, !complete));
        return collected;
    }

    /**
     * Returns the MBeans in the order of a hash set that was filled with all included ones. jmx_exporter mostly serves them in that
     * order, which decides the help of a family, and the duplicate that version 0.20 keeps.
     */
    private Set<ObjectName> names(MBeanServer server) {
        Set<ObjectName> names = new HashSet<>();
        if (!rules.rules().isEmpty()) {
            List<ObjectName> included = rules.selection().included();
            if (included.isEmpty()) {
                names.addAll(selection.beans(server));
            } else {
                // Users include MBeans because a query of all takes many seconds in servers such as WildFly.
                included.forEach(pattern -> names.addAll(server.queryNames(pattern, null)));
                names.removeIf(name -> !selection.reads(name));
            }
            rules.selection().excluded().forEach(pattern -> names.removeIf(pattern::apply));
        }
        return names;
    }

    private Tracked track(ObjectName name) {
        return new Tracked(new RuleBeanReader(name, rules, selection, this::noteMatch, null), changes);
    }

    private RuleNamePrefixes possibleNames(NameFilter filter) {
        RuleNamePrefixes names = latestNames;
        if (names == null || !names.isFor(filter)) {
            names = new RuleNamePrefixes(rules, filter);
            latestNames = names;
        }
        return names;
    }

    private void noteMatch(Rule rule) {
        if (!hasMatched(rule)) {
            matched.set(rule.index(), 1);
        }
    }

    /** The state of one MBean, kept for as long as the MBean is registered. */
    static final class Tracked {

        private final RuleBeanReader bean;

        /** Equal for MBeans that were found together, and greater for later ones. */
        private final long arrival;

        private volatile boolean served;

        private Tracked(RuleBeanReader bean, long arrival) {
            this.bean = bean;
            this.arrival = arrival;
        }

        /** Returns whether the MBean is served. That begins with the first scrape in which no MBean as old or older awaits its first read. */
        private boolean admit(long firstUncached) {
            if (!served && arrival < firstUncached) {
                served = true;
            }
            return served;
        }
    }

    /** The call that reads one MBean. Scrapes reuse it until the set of MBeans changes. */
    private final class BeanCall implements HostCall<Part> {

        private final Tracked tracked;
        private final RuleBeanReader bean;

        /** The index of this MBean among those of the scrape. */
        private final int position;

        private final MBeanServer server;

        BeanCall(Tracked tracked, int position, MBeanServer server) {
            this.tracked = tracked;
            this.bean = tracked.bean;
            this.position = position;
            this.server = server;
        }

        @Override
        public String name() {
            return bean.name().toString();
        }

        @Override
        public Object key() {
            return bean.name();
        }

        @Override
        public Object kind() {
            return bean.kind();
        }

        @Override
        public boolean isSelectedBy(NameFilter filter) {
            // A new MBean is read whatever the filter is, because the MBeans that were found with it wait for that.
            return filter.names().isEmpty()
                    || bean.layout() == null
                    || (possibleNames(filter).includeRequested(bean.name().getDomain())
                            && bean.mayGive(filter.names()));
        }

        @Override
        public boolean preparesLaterScrapes() {
            return bean.layout() == null && !replaced;
        }

        @Override
        public Optional<Part> ifLate(@Nullable Duration running) {
            boolean hangs =
                    running != null && running.compareTo(bean.isFillingCaches() ? MAX_FIRST_MATCHING : MIN_HANG) > 0;
            return hangs ? Optional.empty() : Optional.of(new Late(tracked.arrival, bean.layout() == null));
        }

        @Override
        public Result<Part> run() {
            return Result.of(List.of(new Read(position, bean.read(server))));
        }
    }
}
