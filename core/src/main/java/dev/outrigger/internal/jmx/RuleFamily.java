package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.RuleBeanReader.Layout;
import dev.outrigger.internal.jmx.RuleBeanReader.Loss;
import dev.outrigger.internal.jmx.RuleOutcome.Lost;
import dev.outrigger.internal.metrics.Family;
import dev.outrigger.internal.metrics.FamilyMetadata;
import dev.outrigger.internal.metrics.FixedLabels;
import dev.outrigger.internal.metrics.SampleReader;
import dev.outrigger.internal.metrics.Samples;
import dev.outrigger.internal.metrics.SuffixSet;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The series that rules have given one name, with the type, help and labels that jmx_exporter gives such a group. Immutable. */
final class RuleFamily {

    private static final String OBJECT_NAME = "_objectname";

    private static final String NEGATIVE = "A counter is negative. Give the rule the type GAUGE.";
    private static final String REPEATED =
            "Two values have the same series. Only the first is served. Give the rule labels that tell them apart.";
    private static final String RESERVED = "The name is that of a metric about the scrape. Give the rule another name.";

    private final FamilyMetadata metadata;
    private final String origin;
    private final boolean namesOf020;
    private final boolean reserved;

    /** Sorted by their labels. */
    private final List<Member> members;

    /** Those of the members. A scrape does not visit the members, which are scattered over the heap. */
    private final FixedLabels[] labels;

    /** The members that have the labels of an earlier one. */
    private final BitSet repeated = new BitSet();

    /**
     * A series of the family.
     *
     * @param position that in the layout
     * @param labels those that are served
     */
    record Member(Layout layout, int position, FixedLabels labels) {

        static Member of(Layout layout, int position) {
            return new Member(layout, position, layout.series.get(position).labels());
        }

        Series series() {
            return layout.series.get(position);
        }
    }

    /** @param found at least one; the first gives the help */
    RuleFamily(List<Member> found, boolean namesOf020) {
        Series first = found.get(0).series();
        MetricType type = namesOf020 ? typeIn020(first) : commonType(found);
        this.metadata = FamilyMetadata.of(first.name(), type, first.help(), "");
        this.origin = first.rule().origin();
        this.namesOf020 = namesOf020;
        this.reserved = ExporterScrapeMetrics.has(first.name());
        boolean needsObjectName =
                !namesOf020 && found.stream().map(Member::labels).distinct().count() < found.size();
        this.members = found.stream()
                .map(each ->
                        needsObjectName ? new Member(each.layout, each.position, withObjectName(each.series())) : each)
                .sorted(Comparator.comparing(member -> member.labels.text(), Arrays::compare))
                .toList();
        this.labels = members.stream().map(Member::labels).toArray(FixedLabels[]::new);
        for (int i = 1; i < labels.length; i++) {
            repeated.set(i, labels[i].equals(labels[i - 1]));
        }
    }

    FamilyMetadata metadata() {
        return metadata;
    }

    List<Member> members() {
        return members;
    }

    /** Returns the name of the samples. */
    String sampleName() {
        return metadata.nameOf(FamilyMetadata.suffixOf(metadata.type()));
    }

    /** Returns why the sample of a member is not served, or null if it is. */
    @Nullable
    String causeOfLoss(int member, double number) {
        if (reserved) {
            return RESERVED;
        } else if (repeated.get(member)) {
            return REPEATED;
        }
        // Version 0.20 serves such a sample.
        return number < 0 && metadata.type() == MetricType.COUNTER && !namesOf020 ? NEGATIVE : null;
    }

    /**
     * Returns the samples of one scrape, if there are any.
     *
     * @param indexes for each member, the place of its number in {@code all}
     * @param read the places whose MBeans were read
     */
    Optional<Family> fill(int[] indexes, double[] all, BitSet read, Consumer<Loss> losses) {
        Numbers numbers = new Numbers(indexes.length);
        for (int i = 0; i < indexes.length; i++) {
            // In version 0.20, rules rely on the first duplicate being kept. That is no error.
            if (read.get(indexes[i]) && !(namesOf020 && repeated.get(i))) {
                String cause = causeOfLoss(i, all[indexes[i]]);
                if (cause == null) {
                    numbers.add(labels[i], all[indexes[i]]);
                } else {
                    Series series = members.get(i).series();
                    losses.accept(new Loss(new Lost(series.rule(), cause), series.leaf()));
                }
            }
        }
        // As in a registry, the counter x_total and the gauge x_created can both exist.
        return numbers.size == 0 ? Optional.empty() : Optional.of(new Family(metadata, numbers, true));
    }

    private static MetricType commonType(List<Member> found) {
        MetricType type = found.get(0).series().type();
        return found.stream().allMatch(member -> member.series().type() == type) ? type : MetricType.UNKNOWN;
    }

    /** Version 0.20 declares the counter {@code x_total} and then serves {@code x}, which has no type for a scraper. */
    private static MetricType typeIn020(Series first) {
        boolean renamed = first.type() == MetricType.COUNTER
                && FamilyMetadata.baseOf(first.name(), MetricType.COUNTER).equals(first.name());
        return renamed ? MetricType.UNKNOWN : first.type();
    }

    private static FixedLabels withObjectName(Series series) {
        SortedMap<String, String> all = new TreeMap<>(Map.of(OBJECT_NAME, series.objectName()));
        for (int i = 0; i < series.labels().size(); i++) {
            all.put(series.labels().name(i), series.labels().value(i));
        }
        return FixedLabels.of(List.copyOf(all.keySet()), List.copyOf(all.values()));
    }

    /** The samples of one scrape. */
    private final class Numbers implements Samples {

        private final SampleSuffix suffix = FamilyMetadata.suffixOf(metadata.type());
        private final FixedLabels[] served;
        private final double[] values;
        private int size;

        Numbers(int capacity) {
            this.served = new FixedLabels[capacity];
            this.values = new double[capacity];
        }

        void add(FixedLabels series, double value) {
            served[size] = series;
            values[size++] = value;
        }

        @Override
        public SampleReader read(int suffixes, Consumer<Throwable> losses) {
            return new SampleReader(suffixes, losses) {
                private int next;

                @Override
                protected boolean readStep() {
                    boolean more = next < Numbers.this.size;
                    if (more) {
                        add(suffix, served[next], values[next]);
                        next++;
                    }
                    return more;
                }
            };
        }

        @Override
        public int suffixes() {
            return SuffixSet.of(suffix);
        }

        /** As in jmx_exporter, a counter that is NaN keeps its type. Prometheus accepts that, and Kafka has such values. */
        @Override
        public boolean isValidOpenMetrics() {
            return true;
        }

        @Override
        public String origin() {
            return origin;
        }
    }
}
