package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.RuleAttributes.Slot;
import dev.outrigger.internal.jmx.RuleAttributes.Use;
import dev.outrigger.internal.jmx.RuleAttributes.Value;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.runtime.Permitted;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.jspecify.annotations.Nullable;

/**
 * Reads one MBean and applies the rules to its leaves. It holds the {@link RuleCache} of each leaf, so the caches are dropped with the reader.
 *
 * <p>Only {@link #read} runs code of the host. One call of it must happen before the next; the other methods are for any thread.
 */
final class RuleBeanReader {

    /** The number types whose text format is known, so that a {@link RuleCache} can tell that no rule matches any of their values. */
    private static final Set<String> PLAIN_NUMBERS = Stream.of(
                    byte.class,
                    short.class,
                    int.class,
                    long.class,
                    float.class,
                    double.class,
                    Byte.class,
                    Short.class,
                    Integer.class,
                    Long.class,
                    Float.class,
                    Double.class,
                    BigInteger.class,
                    BigDecimal.class)
            .map(Class::getName)
            .collect(Collectors.toUnmodifiableSet());

    private final ObjectName name;
    private final RuleSet rules;
    private final RuleAttributes attributes;
    private final List<String> labelAttributes;
    private final List<Extra> extras;
    private final Consumer<Rule> matches;
    private final @Nullable Observer observer;

    private Map<String, String> labels = Map.of();

    /** Null until the first read has ended. */
    private volatile @Nullable Layout layout;

    /** Whether the first read is in progress and is currently matching rules, as opposed to running code of the host. */
    private volatile boolean fillingCaches;

    /** Whether the next read may well have series with other names. */
    private volatile boolean unsettled;

    /** The series of an MBean in the order of its leaves. The reader reuses the same instance until the series change. */
    static final class Layout implements SeriesWarning.BeanSeries {

        final ObjectName bean;
        final List<Series> series;

        private Layout(ObjectName bean, List<Series> series) {
            this.bean = bean;
            this.series = series;
        }

        @Override
        public ObjectName bean() {
            return bean;
        }

        @Override
        public int size() {
            return series.size();
        }

        @Override
        public Stream<String> attributes() {
            return series.stream()
                    .map(Series::leaf)
                    .map(leaf -> leaf.path().isEmpty()
                            ? leaf.attribute()
                            : leaf.path().get(0));
        }
    }

    /** The result of one read. It is not changed afterwards. */
    static final class Reading {

        final Layout layout;

        /** The value of each series, in the order of the layout. */
        final double[] numbers;

        final List<Loss> losses;
        final List<FailedFamily> faults;

        private Reading(Layout layout, double[] numbers, List<Loss> losses, List<FailedFamily> faults) {
            this.layout = layout;
            this.numbers = numbers;
            this.losses = losses;
            this.faults = faults;
        }
    }

    /** A sample that a rule has lost. */
    record Loss(RuleOutcome.Lost lost, Leaf leaf) {}

    /** Receives each leaf. A reader with an observer also reads the numbers that no rule matches. */
    interface Observer {

        void value(Leaf leaf, Object value, RuleOutcome outcome);

        void other(Leaf leaf, @Nullable Object value);

        void unread(String attribute, boolean throwing);
    }

    private record Extra(RuleCacheNode node, Object value) {}

    /** @param matches receives the matching rule of each leaf, at each read */
    RuleBeanReader(
            ObjectName name,
            RuleSet rules,
            JmxSelection selection,
            Consumer<Rule> matches,
            @Nullable Observer observer) {
        this.name = name;
        this.rules = rules;
        this.matches = matches;
        this.observer = observer;
        RuleAttributes all = new RuleAttributes(
                name,
                attribute -> rules.selection().reads(name, attribute) && !selection.excludes(name, attribute),
                this::isUselessByType);
        this.attributes = all;
        BeanCustomizer customizer = rules.customizer(name).orElse(null);
        this.labelAttributes = customizer == null ? List.of() : customizer.attributesAsLabels();
        this.extras = customizer == null
                ? List.of()
                : customizer.extraMetrics().stream()
                        .map(extra -> new Extra(
                                new RuleCacheNode(all.leaf(extra.name(), extra.description())), extra.value()))
                        .toList();
    }

    ObjectName name() {
        return name;
    }

    Object kind() {
        return attributes.kind();
    }

    /** Returns the series of the latest read, or null if none has ended. */
    @Nullable
    Layout layout() {
        return layout;
    }

    boolean isFillingCaches() {
        return fillingCaches;
    }

    /** Tells whether a scrape for these metric names must read the MBean. A scrape that skips it counts towards the next attribute refresh. */
    boolean mayGive(Set<String> names) {
        Layout known = layout;
        return known == null
                || unsettled
                || known.series.stream().anyMatch(series -> isRequested(series.name(), names))
                || attributes.isRefreshDue();
    }

    private static boolean isRequested(String metric, Set<String> names) {
        return names.contains(metric)
                || names.contains(
                        metric.endsWith("_total") ? metric.substring(0, metric.lastIndexOf('_')) : metric + "_total");
    }

    /** Reads the MBean. Blocks for as long as the MBean does, and never throws. */
    Reading read(MBeanServer server) {
        fillingCaches = false;
        Recorder recorder = new Recorder();
        try {
            List<Value> values = attributes.read(server);
            if (observer != null) {
                attributes.reportUnread(values, observer);
            }
            recorder.varies = attributes.isIncomplete();
            if (!labelAttributes.isEmpty()) {
                readLabels(values);
            }
            for (Value value : values) {
                if (recorder.before == null && value.value() != null) {
                    // A value of the host's own class can hang, and the other MBeans must not wait for that.
                    Class<?> type = value.value().getClass();
                    fillingCaches =
                            Permitted.get(() -> type.getClassLoader() == null).orElse(false);
                }
                recorder.attribute = value.slot();
                recorder.walk(value.slot().node, value.value());
            }
            recorder.attribute = null;
            for (Extra extra : extras) {
                recorder.walk(extra.node, extra.value);
            }
        } catch (InstanceNotFoundException e) {
            recorder.varies = true; // It was unregistered a moment ago.
        } catch (Throwable e) { // An MBean can run any code. Even an Error must only affect its own series.
            recorder.fail(name.toString(), e);
        }
        return recorder.end();
    }

    private void readLabels(List<Value> values) {
        Map<String, String> now = new LinkedHashMap<>();
        for (Value each : values) {
            if (each.value() != null && labelAttributes.contains(each.slot().name())) {
                now.put(each.slot().name(), ValueWalk.text(each.value()));
            }
        }
        if (!now.equals(labels)) {
            labels = now;
        }
    }

    private boolean isUselessByType(Slot slot) {
        String type = slot.certainType;
        if (type == null || observer != null || labelAttributes.contains(slot.name())) {
            return false;
        }
        fillingCaches = layout == null;
        try {
            return type.startsWith("[")
                    || (PLAIN_NUMBERS.contains(type) && !slot.node.cache(rules).wantsNumbers());
        } finally {
            fillingCaches = false;
        }
    }

    /** Records one read, with the values that jmx_exporter finds. While the series are those of the read before, it stores only their numbers. */
    private final class Recorder extends ValueWalk<RuleCacheNode> {

        private static final double MILLIS = 1_000;

        private final @Nullable Layout before = layout;
        private final List<Series> expected = before == null ? List.of() : before.series;
        private double[] numbers = new double[expected.size()];
        private int size;

        /** All series of this read so far; null as long as they are the expected ones. */
        private @Nullable List<Series> changed;

        private List<Loss> losses = List.of();
        private List<FailedFamily> faults = List.of();
        private boolean varies;

        /** The attribute that is being walked; null for the constants of a customizer. */
        private @Nullable Slot attribute;

        @Override
        boolean take(RuleCacheNode node, @Nullable Object value) {
            if (value instanceof Number || value instanceof String || value instanceof Boolean) {
                node.forgetItems();
                node.forgetRows();
                applyRules(node, value);
                return true;
            }
            return false;
        }

        @Override
        List<Item<RuleCacheNode>> items(RuleCacheNode node, CompositeData composite, List<String> index) {
            return node.items(composite.getCompositeType(), index);
        }

        @Override
        Function<CompositeData, RuleCacheNode> rows(RuleCacheNode table, List<String> index) {
            varies = true; // The next scrape may find other rows.
            return table.rows(index);
        }

        @Override
        @SuppressWarnings("JavaUtilDate")
        void other(RuleCacheNode node, @Nullable Object value) {
            if (value instanceof Date date) {
                visit(node, date.getTime() / MILLIS);
            } else if (value != null && value.getClass().isEnum()) { // Not so for a constant with a body.
                visit(node, value.toString());
            } else {
                node.forgetRows();
                skip(node.leaf, value);
            }
        }

        private void applyRules(RuleCacheNode node, Object value) {
            RuleCache cache = node.cache(rules);
            RuleOutcome outcome = cache.apply(value);
            if (outcome instanceof Series series && !labels.isEmpty()) {
                outcome = node.withLabels(series, labels, rules);
            }
            if (outcome instanceof Series series) {
                add(series, cache.number());
            } else if (outcome instanceof RuleOutcome.Lost lost) {
                losses = losses.isEmpty() ? new ArrayList<>() : losses;
                losses.add(new Loss(lost, node.leaf));
            } else if (PLAIN_NUMBERS.contains(value.getClass().getName()) && !cache.wantsNumbers()) {
                pause(node.leaf);
            }
            varies = varies || cache.dependsOn(value);
            Rule rule = outcome.rule();
            if (rule != null) {
                matches.accept(rule);
            }
            if (observer != null) {
                observer.value(node.leaf, value, outcome);
            }
        }

        /** As in jmx_exporter, an item of an unsupported class excludes the attribute that has the name of the item. */
        private void skip(Leaf leaf, @Nullable Object value) {
            if (value == null) {
                varies = true;
            } else if (value.getClass().isArray()) {
                pause(leaf);
            } else if (rules.selection().autoExclude() && !labelAttributes.contains(leaf.attribute())) {
                attributes.use(leaf.attribute(), Use.NEVER);
            }
            if (observer != null) {
                observer.other(leaf, value);
            }
        }

        @Override
        void fault(RuleCacheNode node, Throwable cause) {
            fail(name + " " + (attribute == null ? node.leaf.attribute() : attribute.name()), cause);
        }

        /** Keeps the first error of an attribute. */
        private void fail(String subject, Throwable cause) {
            varies = true;
            if (faults.isEmpty() || !faults.get(faults.size() - 1).name().equals(subject)) {
                faults = faults.isEmpty() ? new ArrayList<>() : faults;
                faults.add(new FailedFamily(subject, cause));
            }
        }

        /** Pauses the reading of the current attribute, if the leaf is the attribute itself and not a part of its value. */
        @SuppressWarnings("ReferenceEquality")
        private void pause(Leaf leaf) {
            if (attribute != null && attribute.node.leaf == leaf && !labelAttributes.contains(leaf.attribute())) {
                attributes.use(leaf.attribute(), Use.PAUSED);
            }
        }

        @SuppressWarnings("ReferenceEquality") // RuleCache reuses the instance, and equals() would compare all strings.
        private void add(Series series, double number) {
            if (changed == null && (size == expected.size() || expected.get(size) != series)) {
                changed = new ArrayList<>(expected.subList(0, size));
            }
            if (changed != null) {
                changed.add(series);
            }
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * size + 4);
            }
            numbers[size++] = number;
        }

        private Reading end() {
            Layout now = before;
            if (now == null || changed != null || size < expected.size()) {
                now = new Layout(name, List.copyOf(changed == null ? expected.subList(0, size) : changed));
                layout = now;
            }
            if (unsettled != varies) {
                unsettled = varies;
            }
            return new Reading(now, numbers, losses, faults);
        }
    }
}
