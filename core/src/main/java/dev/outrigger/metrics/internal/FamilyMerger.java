package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Merges the families of one source, so that no two of them need the same name.
 *
 * <p>Families with the same name and type become one, with the help and the unit of the first. If several have a series, all its lines come
 * from the first of them, and the others count as an error.
 *
 * <p>A library also allows families of different types that need the same name, such as the counter {@code x} and the gauge {@code
 * x_created}. These are split into one family of type unknown for each name of a sample.
 */
final class FamilyMerger {

    /** The number of names that a histogram needs. */
    private static final int MAX_NAMES = 5;

    private final List<MetricFamily> result = new ArrayList<>();

    /** The first error of each family, by its name. */
    private final Map<String, MetricFamily> failed = new LinkedHashMap<>();

    private FamilyMerger() {}

    /**
     * Returns the families of a source in their order. Reads the samples of those that it merges, and adds a {@link FailedFamily} if it loses
     * some. Invalid families and nulls stay as they are.
     */
    static List<MetricFamily> merge(List<MetricFamily> families) {
        if (!mayShareName(families)) {
            return families;
        }
        Map<Object, List<MetricFamily>> groups = new LinkedHashMap<>();
        for (MetricFamily family : families) {
            groups.computeIfAbsent(keyOf(family), key -> new ArrayList<>(1)).add(family);
        }
        Set<Key> clashing = clashing(groups);
        FamilyMerger merger = new FamilyMerger();
        groups.forEach((key, parts) -> {
            MetricFamily family = parts.size() == 1 ? parts.get(0) : merger.join(parts);
            if (key instanceof Key valid && clashing.contains(valid)) {
                merger.split((LibraryFamily) family);
            } else {
                merger.result.add(family);
            }
        });
        merger.result.addAll(merger.failed.values());
        return clashing.isEmpty() ? merger.result : merge(merger.result);
    }

    /** Compares the hash codes of all names, without building them: almost no scrape has anything to merge. */
    private static boolean mayShareName(List<MetricFamily> families) {
        int[] hashes = new int[MAX_NAMES * families.size()];
        int count = 0;
        for (MetricFamily family : families) {
            try {
                MetricType type = family.type();
                int base = FamilyName.of(family.name(), type).base().hashCode();
                for (int set = namesOf(type); set != 0; set &= set - 1) {
                    hashes[count++] = hashWith(base, SuffixSet.first(set).text());
                }
            } catch (RuntimeException e) {
                return true;
            }
        }
        Arrays.sort(hashes, 0, count);
        for (int i = 1; i < count; i++) {
            if (hashes[i] == hashes[i - 1]) {
                return true;
            }
        }
        return false;
    }

    /** Returns the suffixes of the names that a family needs: for its samples, and for its metadata in the text format. */
    private static int namesOf(MetricType type) {
        return SuffixSet.of(type) | SuffixSet.of(FamilyName.suffixOf(type));
    }

    /** Continues a {@link String#hashCode()}. */
    private static int hashWith(int start, String suffix) {
        int hash = start;
        for (int i = 0; i < suffix.length(); i++) {
            hash = 31 * hash + suffix.charAt(i);
        }
        return hash;
    }

    private static Object keyOf(MetricFamily family) {
        try {
            CollectedFamily checked = CollectedFamily.of("", family);
            return family instanceof FailedFamily ? new Object() : new Key(checked.name(), checked.type());
        } catch (RuntimeException e) {
            return new Object(); // The collector reports what is wrong.
        }
    }

    private static Set<Key> clashing(Map<Object, List<MetricFamily>> groups) {
        Set<Key> clashing = new HashSet<>();
        Map<String, Key> owners = new HashMap<>();
        groups.forEach((any, parts) -> {
            if (any instanceof Key key && parts.get(0) instanceof LibraryFamily) {
                for (int set = namesOf(key.type); set != 0; set &= set - 1) {
                    Key owner = owners.putIfAbsent(key.name.withSuffix(SuffixSet.first(set)), key);
                    if (owner != null) {
                        clashing.addAll(List.of(owner, key));
                    }
                }
            }
        });
        return clashing;
    }

    private LineFamily join(List<MetricFamily> parts) {
        List<Line> lines = new ArrayList<>();
        List<LibraryFamily> origins = new ArrayList<>();
        Set<List<?>> taken = new HashSet<>();
        for (MetricFamily part : parts) {
            taken.addAll(addNew(CollectedFamily.of("", part), taken, lines));
            if (part instanceof LibraryFamily library) {
                origins.add(library);
            }
        }
        CollectedFamily first = CollectedFamily.of("", parts.get(0));
        String name = first.name().withSuffix(FamilyName.suffixOf(first.type()));
        return new LineFamily(
                name, Utf8Names.originalBase(first), first.type(), first.help(), first.unit(), lines, origins);
    }

    /** Adds the lines of the series that are not taken, and returns these series. */
    private List<List<?>> addNew(CollectedFamily part, Set<List<?>> taken, List<Line> lines) {
        List<List<?>> added = new ArrayList<>();
        for (Line line : linesOf(part)) {
            Map<String, String> labels = line.seriesLabels(part);
            labels.values().removeIf(String::isEmpty); // For Prometheus, an empty label is none.
            List<?> series = List.of(line.suffix() == null ? line.name() : "", labels);
            if (taken.contains(series)) {
                failed.computeIfAbsent(
                        part.name().base(),
                        name -> new FailedFamily(
                                name,
                                new IllegalArgumentException("several collectors have the series " + labels
                                        + ": the first is served. Give them labels that differ")));
            } else {
                added.add(series);
                lines.add(line);
            }
        }
        return added;
    }

    private void split(LibraryFamily library) {
        CollectedFamily family = CollectedFamily.of("", library);
        Map<String, List<Line>> byName = new LinkedHashMap<>();
        for (Line line : linesOf(family)) {
            byName.computeIfAbsent(line.name(), name -> new ArrayList<>())
                    .add(new Line(line.name(), SampleSuffix.NONE, line.labels(), line.value(), line.extras(), null));
        }
        String base = family.name().base();
        byName.forEach((name, lines) -> {
            String original =
                    name.startsWith(base) ? Utf8Names.originalBase(family) + name.substring(base.length()) : name;
            result.add(new LineFamily(name, original, MetricType.UNKNOWN, family.help(), "", lines, List.of(library)));
        });
    }

    private List<Line> linesOf(CollectedFamily family) {
        String name = family.name().base();
        return Line.allOf(family, error -> failed.putIfAbsent(name, new FailedFamily(name, error)));
    }

    private record Key(FamilyName name, MetricType type) {}
}
