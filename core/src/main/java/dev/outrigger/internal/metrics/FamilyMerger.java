package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Merges the families of one source, so that no two of them need the same name. This repair is the same for all formats.
 *
 * <p>Families with the same name and type become one, with the help and the unit of the first. If several have a series,
 * all its samples come from the first of them, and the others count as an error.
 *
 * <p>A registry also allows families of different types that need the same name, such as the counter {@code x} and the
 * gauge {@code x_created}. These are split into one family of type unknown for each name of a sample.
 */
final class FamilyMerger {

    /** The first error of each family, by its name. */
    private final Map<String, FailedFamily> failed = new LinkedHashMap<>();

    private FamilyMerger() {}

    /** Returns the families in their order. Copies the samples of those that it merges or splits. */
    public static List<Family> merge(List<Family> families, Consumer<FailedFamily> losses) {
        if (sharedNames(families).isEmpty()) {
            return families;
        }
        Map<List<?>, List<Family>> groups = new LinkedHashMap<>();
        for (Family family : families) {
            groups.computeIfAbsent(List.of(family.metadata().base(), family.type()), key -> new ArrayList<>(1))
                    .add(family);
        }
        FamilyMerger merger = new FamilyMerger();
        List<Family> joined = groups.values().stream().map(merger::join).toList();
        Set<String> clashing =
                sharedNames(joined.stream().filter(Family::fromRegistry).toList());
        List<Family> result = new ArrayList<>();
        for (Family family : joined) {
            boolean clashes = family.fromRegistry()
                    && !Collections.disjoint(clashing, family.metadata().usedNames());
            result.addAll(clashes ? merger.split(family) : List.of(family));
        }
        merger.failed.values().forEach(losses);
        return clashing.isEmpty() ? result : merge(result, losses);
    }

    private static Set<String> sharedNames(List<Family> families) {
        Set<String> all = new HashSet<>(2 * families.size());
        Set<String> shared = new HashSet<>();
        for (Family family : families) {
            for (String name : family.metadata().usedNames()) {
                if (!all.add(name)) {
                    shared.add(name);
                }
            }
        }
        return shared;
    }

    private Family join(List<Family> parts) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        List<Sample> samples = new ArrayList<>();
        Map<Series, Integer> owners = new HashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            Family part = parts.get(i);
            for (Sample sample : copy(part)) {
                Series series = Series.of(part.metadata(), sample);
                Integer owner = owners.putIfAbsent(series, i);
                if (owner == null || owner == i) {
                    samples.add(sample);
                } else {
                    failed.computeIfAbsent(part.metadata().base(), series::repeatedIn);
                }
            }
        }
        return parts.get(0).with(new CopiedSamples(samples, parts));
    }

    private List<Family> split(Family family) {
        Map<String, List<Sample>> byName = new LinkedHashMap<>();
        for (Sample sample : copy(family)) {
            byName.computeIfAbsent(family.metadata().nameOf(sample), name -> new ArrayList<>())
                    .add(sample);
            sample.suffix = SampleSuffix.NONE;
        }
        List<Family> parts = new ArrayList<>();
        byName.forEach((name, samples) ->
                parts.add(family.part(name, MetricType.UNKNOWN).with(new CopiedSamples(samples, List.of(family)))));
        return parts;
    }

    private List<Sample> copy(Family family) {
        String name = family.metadata().base();
        List<Sample> copies = new ArrayList<>();
        SampleReader reader = family.read(error -> failed.putIfAbsent(name, new FailedFamily(name, error)));
        try {
            for (Sample sample = reader.next(); sample != null; sample = reader.next()) {
                sample.typed = false; // A merged family rather loses its type than a sample.
                copies.add(sample.copy());
            }
        } catch (OutOfMemoryError e) {
            copies.clear();
            failed.put(name, new FailedFamily(name, e));
        }
        return copies;
    }

    /** Identifies a series as Prometheus does, for which an empty label is none. */
    private record Series(String otherName, Map<String, String> labels) {

        static Series of(FamilyMetadata family, Sample sample) {
            Map<String, String> labels = new LinkedHashMap<>();
            for (int i = 0; i < sample.labelCount(); i++) {
                labels.put(sample.labelName(i, false), sample.labelValue(i));
            }
            labels.remove(family.labelWithinSeries(sample));
            labels.values().removeIf(String::isEmpty);
            return new Series(sample.suffix == null ? family.nameOf(sample) : "", labels);
        }

        FailedFamily repeatedIn(String family) {
            String message = "Several collectors have the series " + labels
                    + ", and only the first is served. Give them labels that differ.";
            return new FailedFamily(family, new UnservableException(message));
        }
    }

    private record CopiedSamples(List<Sample> samples, List<Family> origins) implements Samples {

        @Override
        public SampleReader read(int suffixes, Consumer<Throwable> losses) {
            Iterator<Sample> remaining = samples.iterator();
            return new SampleReader(suffixes, losses) {
                @Override
                protected boolean readStep() {
                    boolean more = remaining.hasNext();
                    if (more) {
                        add(remaining.next());
                    }
                    return more;
                }
            };
        }

        @Override
        public void served(boolean withNativeBuckets) {
            origins.forEach(origin -> origin.content().served(withNativeBuckets));
        }
    }
}
