package dev.outrigger.internal.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The labels of one data point after another. client_java creates them again for each scrape, but mostly from the same
 * strings in the same order: then the text of the last scrape is used. The strings need not even be read, which would
 * take most of the time, since they are spread over the heap.
 *
 * <p>For one thread at a time.
 */
final class DataPointLabels implements LabelSet {

    private final ListLabels checked = new ListLabels();
    private final List<String> names = new ArrayList<>();
    private final List<String> values = new ArrayList<>();

    /** The labels of the last scrape. */
    private final EncodedLabels known;

    /** The series of the last scrape that probably comes next. */
    private int next;

    /** The labels of this scrape, from the first difference on. */
    private @Nullable EncodedLabels changed;

    private Labels labels = Labels.EMPTY;

    DataPointLabels(EncodedLabels known) {
        this.known = known;
    }

    /** Returns what the host wrote, unless Prometheus does not take that even as a UTF-8 name. */
    static String hostName(String written, String escaped) {
        return NameSyntax.isLabel(written) || PrometheusNaming.isValidLabelName(written)
                ? written
                : NameSyntax.repairLabel(escaped);
    }

    static void addAll(Labels labels, List<String> names, List<String> values) {
        for (int i = 0; i < labels.size(); i++) {
            names.add(labels.getPrometheusName(i));
            values.add(labels.getValue(i));
        }
    }

    /** Moves to the next series, or throws as {@link ListLabels#set} does. */
    void next(Labels series) {
        labels = series;
        if (known.isOf(next, series)) {
            if (changed != null) {
                changed.add(known, next);
            }
            next++;
        } else if (known.isOf(next + 1, series)) { // The one between is gone.
            changes().add(known, next + 1);
            next += 2;
        } else {
            names.clear();
            values.clear();
            addAll(series, names, values);
            changes().add(series, checked.set(names, values));
        }
    }

    /** Returns the labels of this scrape for the next one. Called after the last series. */
    EncodedLabels end() {
        return next == known.size() && changed == null ? known : changes();
    }

    @Override
    public int size() {
        return labels.size();
    }

    @Override
    public String name(int index) {
        return NameSyntax.repairLabel(labels.getPrometheusName(index));
    }

    @Override
    public String hostName(int index) {
        return hostName(labels.getName(index), labels.getPrometheusName(index));
    }

    @Override
    public boolean hasHostNames() {
        return (changed == null ? known : changed).hasRenamedLabels();
    }

    @Override
    public String value(int index) {
        return labels.getValue(index);
    }

    @Override
    public void writeTo(Utf8Buffer out) {
        if (changed == null) {
            known.write(next - 1, out);
        } else {
            changed.write(changed.size() - 1, out);
        }
    }

    private EncodedLabels changes() {
        EncodedLabels texts = changed;
        if (texts == null) {
            texts = new EncodedLabels(Math.max(16, known.size()));
            for (int i = 0; i < next; i++) {
                texts.add(known, i);
            }
            changed = texts;
        }
        return texts;
    }
}
