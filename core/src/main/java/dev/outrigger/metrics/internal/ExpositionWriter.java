package dev.outrigger.metrics.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.metrics.BucketBounds;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleExtras;
import dev.outrigger.metrics.SampleSuffix;
import dev.outrigger.metrics.SampleWriter;
import java.util.List;

/**
 * Writes samples into a buffer. Its two subclasses contain the differences between the formats.
 *
 * <p>A family is written in one or more parts. Each part iterates over all samples and writes some of them: the text format 0.0.4 has no
 * {@code _created} in a counter, so these samples follow the counter as a separate gauge. The metadata is written with the first
 * sample, so a family without samples is left out.
 */
abstract sealed class ExpositionWriter implements SampleWriter, SeriesWriter permits TextWriter, OpenMetricsWriter {

    private static final CollectedFamily NO_FAMILY = CollectedFamily.of("", MetricFamily.gauge("none", "", () -> 0));
    private static final int SENT = -1;

    private final Utf8Buffer out;
    private final LabelPrefixes labelPrefixes = new LabelPrefixes();
    private final BucketLines bucketLines = new BucketLines();
    private final byte[][] sampleNames = new byte[SampleSuffix.values().length][];
    private final Utf8Buffer name = new Utf8Buffer(64);
    private CollectedFamily family = NO_FAMILY;
    private int allowed;
    private int wanted;
    private int seenSuffixes;
    private int refused;
    private boolean metadataWritten;
    private boolean misfit;
    /** The position of the family in the buffer, until a part of it is sent. */
    private int familyStart;

    /** Used if the format is {@linkplain #isStrict() strict}. */
    private final HistogramSeries series;

    ExpositionWriter(Utf8Buffer out) {
        this.out = out;
        this.series = new HistogramSeries(out, this::refuseFamily);
    }

    /** Returns those of the wanted suffixes that the first part of a family contains. */
    abstract int firstPart(MetricType type, int wantedSuffixes);

    /** Writes the metadata of the part that contains samples with this suffix. */
    abstract void writeMetadata(Utf8Buffer out, CollectedFamily family, SampleSuffix suffix);

    abstract void writeExtras(Utf8Buffer out, SampleSuffix suffix, SampleExtras extras);

    /** Returns whether a strict parser of this format misses the label of the quantile or the state in a line without a suffix. */
    abstract boolean lacksLabel(CollectedFamily family, List<String> names, List<String> values);

    /** Returns whether a strict parser of this format rejects the whole scrape because of this sample. */
    abstract boolean isRefused(CollectedFamily family, SampleSuffix suffix, double value);

    /** Returns whether this format restricts which lines a family has, and in which order. */
    abstract boolean isStrict();

    /** Writes the end of the exposition. */
    abstract void writeEnd(Utf8Buffer out);

    /** Starts a part of a family. Samples with other suffixes are not written, but {@linkplain #takeSeenSuffixes() recorded}. */
    void begin(CollectedFamily next, int suffixes) {
        family = next;
        allowed = SuffixSet.of(next.type());
        wanted = suffixes;
        metadataWritten = false;
        familyStart = out.size();
        misfit = false;
        series.begin();
        for (SampleSuffix suffix : next.type().suffixes()) {
            name.truncate(0);
            name.ascii(next.name().base());
            name.ascii(suffix.text());
            sampleNames[suffix.ordinal()] = name.toByteArray();
        }
    }

    /** Returns the suffixes of all samples since the last call, written or not. */
    int takeSeenSuffixes() {
        int taken = seenSuffixes;
        seenSuffixes = 0;
        return taken;
    }

    /** Returns the number of invalid samples since the last call. */
    int takeRefused() {
        int taken = refused;
        refused = 0;
        return taken;
    }

    /** Called when the content of the buffer is sent: it cannot be rolled back any more. */
    void flushed() {
        familyStart = metadataWritten ? SENT : 0;
        series.flushed();
    }

    HistogramSeries series() {
        return series;
    }

    /** Returns whether this format cannot have the family as it is. Then what was written of the family is removed. */
    boolean takeMisfit() {
        boolean taken = misfit;
        if (taken) {
            misfit = false;
            refused = 0;
            rollBack(familyStart, false);
        }
        return taken;
    }

    boolean isMetadataWritten() {
        return metadataWritten;
    }

    /** Removes the output of a failed sample, and the metadata if it was written with that sample. */
    void rollBack(int size, boolean hadMetadata) {
        // A histogram may have removed earlier lines too, and written this one in their place.
        out.truncateToLine(size);
        metadataWritten = hadMetadata;
    }

    @Override
    public void value(Labels labels, double value) {
        SampleSuffix suffix = SampleChecks.singleValue(family);
        if (startLine(suffix, value)) {
            endLine(labels, value);
        }
    }

    @Override
    public void value(Labels labels, long value) {
        SampleSuffix suffix = SampleChecks.singleValue(family);
        if (startLine(suffix, (double) value)) {
            endLine(labels, value);
        }
    }

    @Override
    public void state(Labels labels, String state, boolean holds) {
        SampleChecks.requireType(family, MetricType.STATE_SET);
        SampleChecks.requireNoLabel(labels, family.name().base());
        if (startLine(SampleSuffix.NONE, 0)) {
            out.put('{');
            writeLabelsAndComma(labels);
            out.label(family.name().base(), state, true);
            out.ascii("} ");
            out.put(holds ? '1' : '0');
            out.put('\n');
        }
    }

    @Override
    public void histogram(Labels labels, BucketBounds bounds, long[] counts, double sum) {
        SampleChecks.requireHistogram(family, labels, bounds, counts);
        bucketLines.begin(sampleNames[SampleSuffix.BUCKET.ordinal()], labels);
        countAndSum(labels, writeBuckets(bounds, counts), sum, bounds.hasNegative());
    }

    @Override
    public void histogram(LabelEncoder labels, BucketBounds bounds, long[] counts, double sum) {
        bucketLines.begin(sampleNames[SampleSuffix.BUCKET.ordinal()], labels);
        sample(SampleSuffix.COUNT, labels, (double) writeBuckets(bounds, counts));
        sample(SampleSuffix.SUM, labels, sum);
    }

    @Override
    public void sample(SampleSuffix suffix, LabelEncoder labels, double value) {
        if (isWanted(suffix) && startSample(suffix, value)) {
            labels.write(out);
            out.number(value);
            out.put('\n');
        }
    }

    /** Returns the number of observations. */
    private long writeBuckets(BucketBounds bounds, long[] counts) {
        long total = 0;
        for (int bucket = 0; bucket < counts.length; bucket++) {
            total += counts[bucket];
            if (isWritten(SampleSuffix.BUCKET, (double) total)) {
                bucketLines.write(out, bounds.label(bucket), total);
            }
        }
        return total;
    }

    @Override
    public void quantile(Labels labels, double quantile, double value) {
        SampleChecks.requireQuantile(family, labels, quantile);
        if (startLine(SampleSuffix.NONE, value)) {
            out.put('{');
            writeLabelsAndComma(labels);
            out.label("quantile", CanonicalFloat.of(quantile), true);
            out.ascii("} ");
            out.number(value);
            out.put('\n');
        }
    }

    @Override
    public void summary(Labels labels, long count, double sum) {
        SampleChecks.requireType(family, MetricType.SUMMARY);
        countAndSum(labels, count, sum, false);
    }

    /** Writes both or neither: a strict parser rejects a count without a sum. */
    private void countAndSum(Labels labels, long count, double sum, boolean negative) {
        if (negative && isStrict()) {
            return;
        }
        if (isRefused(family, SampleSuffix.SUM, sum)) {
            refused++;
            return;
        }
        if (startLine(SampleSuffix.COUNT, (double) count)) {
            endLine(labels, count);
        }
        if (startLine(SampleSuffix.SUM, sum)) {
            endLine(labels, sum);
        }
    }

    @Override
    public void sample(SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value) {
        if (startLine(suffix, labelNames, labelValues, value)) {
            out.put('\n');
        }
    }

    @Override
    public void sample(
            SampleSuffix suffix, List<String> labelNames, List<String> labelValues, double value, SampleExtras extras) {
        requireNonNull(extras, "extras");
        if (startLine(suffix, labelNames, labelValues, value)) {
            writeExtras(out, suffix, extras);
            out.put('\n');
        }
    }

    @Override
    public void other(String sampleName, List<String> names, List<String> values, double value, SampleExtras extras) {
        if (isStrict()) {
            refuseFamily();
        } else if (wanted == firstPart(family.type(), allowed)) {
            writeMetadataOnce(SampleSuffix.NONE);
            out.ascii(new FamilyName(sampleName).base());
            writeLabels(names, values);
            out.number(value);
            writeExtras(out, SampleSuffix.NONE, extras);
            out.put('\n');
        }
    }

    private boolean startLine(SampleSuffix suffix, List<String> names, List<String> values, double value) {
        SampleChecks.requireSuffix(family, suffix, names, values);
        if (suffix == SampleSuffix.NONE && isWanted(suffix) && lacksLabel(family, names, values)) {
            refuseFamily();
            return false;
        }
        boolean bucket = false;
        double written = value;
        if ((allowed & SuffixSet.of(SampleSuffix.BUCKET)) != 0 && isStrict()) {
            if (!series.accepts(suffix, value)) {
                return false;
            }
            bucket = suffix == SampleSuffix.BUCKET;
            boolean count = suffix == SampleSuffix.COUNT || suffix == SampleSuffix.GCOUNT;
            written = bucket || count ? series.count() : value;
        }
        if (!isWanted(suffix) || !startSample(suffix, written)) {
            return false;
        }
        writeLabels(names, values);
        out.number(written);
        return !bucket || series.acceptsBound(names, values);
    }

    /** Writes the name of a sample of an adapter. Returns false, and writes nothing, if the format does not allow the sample. */
    private boolean startSample(SampleSuffix suffix, double value) {
        if (isRefused(family, suffix, value)) {
            refuseFamily();
            return false;
        }
        writeMetadataOnce(suffix);
        out.put(sampleNames[suffix.ordinal()]);
        return true;
    }

    private void writeLabels(List<String> names, List<String> values) {
        byte[][] prefixes = labelPrefixes.of(names);
        out.labelValues(prefixes, values);
        if (prefixes.length > 0) {
            out.put('"');
            out.put('}');
        }
        out.put(' ');
    }

    /** Called for lines that the format does not allow. If nothing of the family is sent yet, it is written in another way. */
    private void refuseFamily() {
        if (familyStart == SENT) {
            refused++;
        } else {
            misfit = true;
        }
    }

    /** Writes the name of a sample. Returns false, and writes nothing, if the sample is left out. */
    private boolean startLine(SampleSuffix suffix, double value) {
        boolean written = isWritten(suffix, value);
        if (written) {
            out.put(sampleNames[suffix.ordinal()]);
        }
        return written;
    }

    /** Returns whether a sample is written. Writes the metadata before the first one. */
    private boolean isWritten(SampleSuffix suffix, double value) {
        if (!isWanted(suffix)) {
            return false;
        }
        if (isRefused(family, suffix, value)) {
            refused++;
            return false;
        }
        writeMetadataOnce(suffix);
        return true;
    }

    private boolean isWanted(SampleSuffix suffix) {
        seenSuffixes |= SuffixSet.of(suffix);
        return (wanted & SuffixSet.of(suffix)) != 0;
    }

    private void writeMetadataOnce(SampleSuffix suffix) {
        if (!metadataWritten) {
            writeMetadata(out, family, suffix);
            metadataWritten = true;
        }
    }

    private void writeLabelsAndComma(Labels labels) {
        if (!labels.isEmpty()) {
            out.put(labels.encoded());
            out.put(',');
        }
    }

    private void writeLabels(Labels labels) {
        if (!labels.isEmpty()) {
            out.put('{');
            out.put(labels.encoded());
            out.put('}');
        }
        out.put(' ');
    }

    private void endLine(Labels labels, double value) {
        writeLabels(labels);
        out.number(value);
        out.put('\n');
    }

    private void endLine(Labels labels, long value) {
        writeLabels(labels);
        out.number(value);
        out.put('\n');
    }
}
