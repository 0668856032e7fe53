package dev.outrigger.internal.metrics;

import java.util.List;
import java.util.Set;

/**
 * The families that all sources returned in one collection. Can be rendered any number of times.
 *
 * <p>Immutable, and safe for any thread.
 */
public final class MetricsSnapshot {

    private final List<SourceFamily> families;
    private final Set<String> names;
    private final ScrapeErrors errors;

    /** A family, and the name of the source under which its errors are counted. */
    record SourceFamily(String source, Family family) {}

    /** @param names the names of all families and their samples; not changed any more */
    MetricsSnapshot(List<SourceFamily> families, Set<String> names, ScrapeErrors errors) {
        this.families = List.copyOf(families);
        this.names = names;
        this.errors = errors;
    }

    /** Returns a new exposition, of which nothing is written yet. */
    public Exposition render(ExpositionFormat format, NameFilter filter) {
        return render(format, filter, Exposition.CHUNK_BYTES);
    }

    Exposition render(ExpositionFormat format, NameFilter filter, int chunkBytes) {
        return new Exposition(format, filter, families, names, errors, chunkBytes);
    }
}
