package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A family that {@link FamilyMerger} has made of the lines of others.
 *
 * @param origins those of the others that know original names or native buckets
 */
record LineFamily(
        String name,
        String originalName,
        MetricType type,
        String help,
        String unit,
        List<Line> lines,
        List<LibraryFamily> origins)
        implements LibraryFamily {

    @Override
    public void addOriginalLabelNames(Map<String, String> names) {
        origins.forEach(origin -> origin.addOriginalLabelNames(names));
    }

    @Override
    public void writtenAs(ExpositionFormat format) {
        origins.forEach(origin -> origin.writtenAs(format));
    }

    @Override
    public SampleCursor samples() {
        return new DataPointCursor() {
            private int next;

            @Override
            public boolean writeNext(SampleWriter out) {
                if (next == lines.size()) {
                    return false;
                }
                lines.get(next++).writeTo(out);
                return true;
            }

            @Override
            public @Nullable Object dataPoint() {
                return lines.get(next - 1).dataPoint();
            }
        };
    }
}
