package dev.outrigger.internal.metrics;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.Exemplar;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** One line of the text format. Mutable: its {@link SampleReader} fills it again. */
public final class Sample {

    private static final SampleExtras NO_EXTRAS = new SampleExtras(OptionalLong.empty(), Optional.empty());
    private static final int MAX_EXEMPLAR_CHARACTERS = 128;

    /** Null if the type of the family has no samples with this name, such as a percentile of a histogram. */
    public @Nullable SampleSuffix suffix;

    /** The whole name, if there is no suffix. */
    public @Nullable String otherName;

    public LabelSet labels = FixedLabels.NONE;

    /** One more label, such as {@code le}, so that the samples of a series can share the others. */
    public @Nullable FixedLabels lastLabel;

    public double value;

    /** The value, if it is an integer that a double may not represent; otherwise 0. */
    public long largeValue;

    /** Whether the host wrote it with a method for one type, such as {@link SampleWriter#histogram}, and not as a line. */
    public boolean typed;

    /** The data point of client_java, which has the native buckets. An object, since a host may lack that library. */
    public @Nullable Object dataPoint;

    private @Nullable SampleExtras extras;

    Sample set(@Nullable SampleSuffix newSuffix, LabelSet newLabels, double newValue) {
        suffix = newSuffix;
        labels = newLabels;
        value = newValue;
        otherName = null;
        lastLabel = null;
        largeValue = 0;
        typed = false;
        dataPoint = null;
        extras = null;
        return this;
    }

    Sample set(Sample other) {
        set(other.suffix, other.labels, other.value);
        otherName = other.otherName;
        lastLabel = other.lastLabel;
        largeValue = other.largeValue;
        typed = other.typed;
        dataPoint = other.dataPoint;
        extras = other.extras;
        return this;
    }

    /** Returns a copy that stays valid when the reader goes on. */
    public Sample copy() {
        Sample copy = new Sample().set(this);
        copy.labels = FixedLabels.copyOf(labels);
        return copy;
    }

    public boolean hasExtras() {
        return extras != null;
    }

    public SampleExtras extras() {
        return extras == null ? NO_EXTRAS : extras;
    }

    /** Sets the timestamp, and the exemplar unless a scraper would reject it. */
    public void setExtras(SampleExtras given) {
        extras = new SampleExtras(
                requireNonNull(given.timestampMillis(), "timestamp"),
                given.exemplar().filter(Sample::isValid));
    }

    /** Returns the number of labels. This and the next three methods include {@link #lastLabel}. */
    public int labelCount() {
        return labels.size() + (lastLabel == null ? 0 : 1);
    }

    public String labelName(int index, boolean asHostWrote) {
        if (lastLabel != null && index == labels.size()) {
            return asHostWrote ? lastLabel.hostName(0) : lastLabel.name(0);
        }
        return asHostWrote ? labels.hostName(index) : labels.name(index);
    }

    public String labelValue(int index) {
        return lastLabel != null && index == labels.size() ? lastLabel.value(0) : labels.value(index);
    }

    /** Returns the index of a label, or -1. */
    public int indexOfLabel(String name) {
        int index = labelCount() - 1;
        while (index >= 0 && !labelName(index, false).equals(name)) {
            index--;
        }
        return index;
    }

    private static boolean isValid(Exemplar exemplar) {
        int characters = 0;
        for (int i = 0; i < exemplar.labelNames().size(); i++) {
            String name = exemplar.labelNames().get(i);
            String text = exemplar.labelValues().get(i);
            if (!NameSyntax.isLabel(name) || exemplar.labelNames().indexOf(name) < i) {
                return false;
            }
            characters += name.codePointCount(0, name.length()) + text.codePointCount(0, text.length());
        }
        return characters <= MAX_EXEMPLAR_CHARACTERS;
    }
}
