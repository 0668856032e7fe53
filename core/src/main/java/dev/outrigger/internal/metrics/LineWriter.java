package dev.outrigger.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.metrics.SampleSuffix;
import java.util.function.Consumer;

/**
 * Writes what the two text formats have in common: a line for each sample. The comments come with the first sample, so a
 * family without samples is left out.
 */
abstract sealed class LineWriter implements FamilyWriter permits TextWriter, OpenMetricsWriter {

    private static final int SUFFIXES = SampleSuffix.values().length;

    final FamilyMetadata family;

    /** The name of the family without a suffix, as the scraper gets it. */
    final String base;

    private final boolean utf8Names;
    private final boolean quoted;
    private final SampleReader samples;

    /** The encoded names of the samples, by their suffix. */
    private final byte[][] names = new byte[SUFFIXES][];

    /** The text before the last label of a line. The buckets of a series share it, so it is encoded once. */
    private final Utf8Buffer sharedStart = new Utf8Buffer(0);

    private boolean begun;

    LineWriter(Family family, boolean utf8Names, Consumer<Throwable> losses) {
        this.family = family.metadata();
        this.base = utf8Names ? this.family.hostBase() : this.family.base();
        this.utf8Names = utf8Names && family.fromRegistry();
        this.quoted = utf8Names && !NameSyntax.isMetric(base);
        this.samples = family.read(losses);
    }

    abstract void writeComments(Utf8Buffer out);

    /** Writes the timestamp and the exemplar of a sample. */
    abstract void writeExtras(Utf8Buffer out, Sample sample);

    @Override
    public final boolean writeUpTo(Utf8Buffer out, int bytes) {
        while (out.size() < bytes) {
            Sample sample = samples.next();
            if (sample == null) {
                return true;
            }
            if (!begun) {
                begun = true;
                writeComments(out);
            }
            if (samples.isAtStartOfStep()) {
                sharedStart.clear();
            }
            writeLine(out, sample);
        }
        return false;
    }

    /** Writes the start of a comment, such as {@code # TYPE requests_total}, and a space. */
    final void beginComment(Utf8Buffer out, String start, SampleSuffix suffix) {
        out.ascii(start);
        out.put(nameWith(suffix));
        out.put(' ');
    }

    private void writeLine(Utf8Buffer out, Sample sample) {
        byte[] name = sample.suffix == null ? family.nameOf(sample).getBytes(UTF_8) : nameWith(sample.suffix);
        if (sample.lastLabel != null) {
            writeSeries(out, name, sample, sample.lastLabel);
        } else if (beginSeries(out, name, sample)) {
            out.put('}');
        }
        out.put(' ');
        if (sample.largeValue == 0) {
            out.number(sample.value);
        } else {
            out.number(sample.largeValue);
        }
        if (sample.hasExtras()) {
            writeExtras(out, sample);
        }
        out.put('\n');
    }

    private void writeSeries(Utf8Buffer out, byte[] name, Sample sample, FixedLabels lastLabel) {
        if (sharedStart.size() == 0) {
            boolean inBraces = beginSeries(sharedStart, name, sample);
            sharedStart.put(inBraces ? ',' : '{');
        }
        out.put(sharedStart, 0, sharedStart.size());
        writeLabels(out, lastLabel);
        out.put('}');
    }

    /**
     * Writes the name and the labels, and returns whether a brace is open. With UTF-8 names, {@code a_b{c_d="1"}} may be
     * <code>{"a.b","c.d"="1"}</code>.
     *
     * @see <a href="https://prometheus.io/docs/instrumenting/escaping_schemes/">Escaping schemes</a>
     */
    private boolean beginSeries(Utf8Buffer out, byte[] name, Sample sample) {
        boolean inBraces = quoted && sample.suffix != null;
        if (inBraces) {
            out.put('{');
        }
        out.put(name);
        if (sample.labels.size() == 0) {
            return inBraces;
        }
        out.put(inBraces ? ',' : '{');
        writeLabels(out, sample.labels);
        return true;
    }

    private void writeLabels(Utf8Buffer out, LabelSet labels) {
        if (utf8Names && labels.hasHostNames()) {
            writeWithHostNames(out, labels);
        } else {
            labels.writeTo(out);
        }
    }

    private static void writeWithHostNames(Utf8Buffer out, LabelSet labels) {
        for (int i = 0; i < labels.size(); i++) {
            if (i > 0) {
                out.put(',');
            }
            String name = labels.hostName(i);
            if (NameSyntax.isLabel(name)) {
                out.ascii(name);
            } else {
                out.quoted(name);
            }
            out.put('=');
            out.quoted(labels.value(i));
        }
    }

    private byte[] nameWith(SampleSuffix suffix) {
        if (names[suffix.ordinal()] == null) {
            names[suffix.ordinal()] = encode(base.concat(suffix.text()));
        }
        return names[suffix.ordinal()];
    }

    private byte[] encode(String name) {
        if (!quoted) {
            return name.getBytes(UTF_8);
        }
        Utf8Buffer text = new Utf8Buffer(name.length() + 2);
        text.quoted(name);
        return text.toByteArray();
    }
}
