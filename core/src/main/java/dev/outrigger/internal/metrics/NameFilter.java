package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.SampleSuffix;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The metrics that a client requested with {@code name[]=}: by the name of a family, which selects all its samples, or by the name of
 * a sample ({@code requests_total}, {@code latency_seconds_count}).
 *
 * @param names the names; an empty set selects everything
 */
public record NameFilter(Set<String> names) {

    /** Limits the work of the event loop if many scrapers share a collection. */
    private static final int MAX_JOINED = 1_000;

    /** Returns a filter that selects everything. */
    public static NameFilter everything() {
        return new NameFilter(Set.of());
    }

    /** Returns a filter for these names; it selects everything if there are none. */
    public static NameFilter of(Collection<String> names) {
        return new NameFilter(Set.copyOf(names));
    }

    /** Returns a filter that selects at least what this one or another one does. */
    public NameFilter or(NameFilter other) {
        if (names.isEmpty() || other.names.isEmpty() || names.size() > MAX_JOINED) {
            return everything();
        }
        Set<String> both = new HashSet<>(names);
        both.addAll(other.names);
        return new NameFilter(both);
    }

    /** Returns the {@link SuffixSet} of the requested samples of a family. */
    public int suffixesOf(FamilyMetadata family) {
        int all = SuffixSet.ofType(family.type());
        if (names.isEmpty() || names.contains(family.base())) {
            return all;
        }
        int wanted = 0;
        for (SampleSuffix suffix : family.type().suffixes()) {
            wanted |= names.contains(family.nameOf(suffix)) ? SuffixSet.of(suffix) : 0;
        }
        return wanted;
    }

    /** Returns whether samples of a family are requested that have a name of their own. */
    public boolean selects(FamilyMetadata family, String sampleName) {
        return names.isEmpty() || names.contains(family.base()) || names.contains(sampleName);
    }
}
