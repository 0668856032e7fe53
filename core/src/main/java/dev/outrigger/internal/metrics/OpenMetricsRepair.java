package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Fits the families of one response to OpenMetrics, whose reference parser rejects a whole scrape because of one
 * invalid sample. A family that {@link OpenMetricsCheck} or its name rules out is split into one family of type unknown
 * for each name of a sample. Such a family can have any series, but no exemplars.
 *
 * <p>For one thread at a time.
 */
final class OpenMetricsRepair {

    private final NameFilter filter;

    /** The names of all families and samples in the text format. */
    private final Set<String> names;

    /** The other names that samples have had so far. */
    private final Set<String> otherNames = new HashSet<>();

    /** The names of the counters and infos so far, which have no suffix in OpenMetrics. */
    private final Set<String> bareNames = new HashSet<>();

    public OpenMetricsRepair(NameFilter filter, Set<String> names) {
        this.filter = filter;
        this.names = names;
    }

    /** Returns the families that are written for what the filter selects of one. */
    public List<Family> repair(Family family, Consumer<Throwable> losses) {
        FamilyMetadata metadata = family.metadata();
        int wanted = filter.suffixesOf(metadata);
        // A histogram is written completely or not at all: a strict parser rejects counts without buckets.
        Optional<Family> typed = sharesName(metadata)
                ? Optional.empty()
                : OpenMetricsCheck.withItsType(family, metadata.hasBuckets() ? SuffixSet.ALL : wanted, losses);
        if (typed.isEmpty()) {
            return split(family, wanted, losses);
        }
        if (FamilyMetadata.suffixOf(family.type()) != SampleSuffix.NONE) {
            bareNames.add(metadata.base());
        }
        return List.of(typed.get());
    }

    /** Returns whether another family has the same name without a suffix. In the text format, the two names differ. */
    private boolean sharesName(FamilyMetadata family) {
        String base = family.base();
        return switch (family.type()) {
            case COUNTER -> names.contains(base) || otherNames.contains(base);
            case INFO -> names.contains(base) || otherNames.contains(base) || names.contains(base + "_total");
            case UNKNOWN, GAUGE, STATE_SET, HISTOGRAM, GAUGE_HISTOGRAM, SUMMARY -> false;
        };
    }

    /** The order of the parts has no meaning. It stays as it is, since people compare the responses of two versions. */
    private List<Family> split(Family family, int wanted, Consumer<Throwable> losses) {
        List<Family> parts = new ArrayList<>();
        for (SampleSuffix suffix : family.type().suffixes()) {
            if (SuffixSet.has(wanted, suffix)) {
                parts.add(0, family.part(family.metadata().nameOf(suffix), MetricType.UNKNOWN));
            }
        }
        for (String name : selectedOtherNames(family, losses)) {
            boolean free =
                    family.metadata().usedNames().contains(name) || !(names.contains(name) || bareNames.contains(name));
            if (free && otherNames.add(name)) {
                parts.add(1, family.part(name, MetricType.UNKNOWN));
            } else {
                losses.accept(new UnservableException(
                        "Another metric already uses the name of its samples " + name + ". Rename one of them."));
            }
        }
        return parts;
    }

    private Set<String> selectedOtherNames(Family family, Consumer<Throwable> losses) {
        Set<String> found = new LinkedHashSet<>();
        SampleReader reader = family.content().read(SuffixSet.OTHER, losses);
        for (Sample sample = reader.next(); sample != null; sample = reader.next()) {
            found.add(family.metadata().nameOf(sample));
        }
        found.removeIf(name -> !filter.selects(family.metadata(), name));
        return found;
    }
}
