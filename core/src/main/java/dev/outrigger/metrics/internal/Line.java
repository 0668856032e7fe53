package dev.outrigger.metrics.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One line of the text format as a value. For what needs a whole family at once: merging, and the protobuf format.
 *
 * @param name the whole name of the sample
 * @param suffix null if the type of the family has no samples with this name
 * @param labels with valid names, in the order in which they are written
 * @param dataPoint see {@link DataPointCursor}
 */
record Line(
        String name,
        @Nullable SampleSuffix suffix,
        Map<String, String> labels,
        double value,
        SampleExtras extras,
        @Nullable Object dataPoint) {

    /** Returns the lines of a family. After an error it ends with its last complete sample, unless it is a {@link LibraryFamily}. */
    static List<Line> allOf(CollectedFamily family, Consumer<Throwable> errors) {
        List<Line> lines = new ArrayList<>();
        SampleCursor cursor = null;
        SampleWriter writer = null;
        for (boolean more = true; more; ) {
            int size = lines.size();
            try {
                if (cursor == null || writer == null) {
                    cursor = family.family().samples();
                    writer = new Recorder(family, cursor, lines);
                }
                more = cursor.writeNext(writer);
            } catch (Throwable e) { // Even an Error must only affect this family.
                lines.subList(size, lines.size()).clear();
                errors.accept(e);
                more = cursor != null && goesOn(family, e);
            }
        }
        return lines;
    }

    /** Returns whether the cursor of a family is at its next sample after an error. */
    static boolean goesOn(CollectedFamily family, Throwable error) {
        CollectedFamily whole = family.family() instanceof SampleFamily part ? part.whole() : family;
        return error instanceof RuntimeException && whole.family() instanceof LibraryFamily;
    }

    /** Returns the labels that all lines of a series have: without that of the bucket, the quantile or the state. */
    Map<String, String> seriesLabels(CollectedFamily family) {
        Map<String, String> shared = new LinkedHashMap<>(labels);
        if (suffix == SampleSuffix.BUCKET) {
            shared.remove("le");
        } else if (suffix == SampleSuffix.NONE && family.type() == MetricType.SUMMARY) {
            shared.remove("quantile");
        } else if (suffix == SampleSuffix.NONE && family.type() == MetricType.STATE_SET) {
            shared.remove(LabelName.repair(family.name().base()));
        }
        return shared;
    }

    void writeTo(SampleWriter out) {
        List<String> names = List.copyOf(labels.keySet());
        List<String> values = List.copyOf(labels.values());
        if (suffix == null) {
            out.other(name, names, values, value, extras);
        } else {
            out.sample(suffix, names, values, value, extras);
        }
    }

    private static final class Recorder extends LineWriter {

        private final SampleCursor cursor;
        private final List<Line> lines;

        Recorder(CollectedFamily family, SampleCursor cursor, List<Line> lines) {
            super(family);
            this.cursor = cursor;
            this.lines = lines;
        }

        @Override
        public void sample(
                SampleSuffix suffix, List<String> names, List<String> values, double value, SampleExtras extras) {
            SampleChecks.requireSuffix(family, suffix, names, values);
            add(family.name().withSuffix(suffix), suffix, names, values, value, extras);
        }

        @Override
        public void other(String name, List<String> names, List<String> values, double value, SampleExtras extras) {
            add(new FamilyName(name).base(), null, names, values, value, extras);
        }

        private void add(
                String name,
                @Nullable SampleSuffix suffix,
                List<String> names,
                List<String> values,
                double value,
                SampleExtras extras) {
            List<String> valid = LabelName.repairAll(names);
            Map<String, String> labels = new LinkedHashMap<>();
            for (int i = 0; i < valid.size(); i++) {
                labels.put(valid.get(i), requireNonNull(values.get(i), "label value"));
            }
            Object point = cursor instanceof DataPointCursor points ? points.dataPoint() : null;
            lines.add(new Line(name, suffix, labels, value, requireNonNull(extras, "extras"), point));
        }
    }
}
