package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleSuffix;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a family before it is written, and finds the samples that OpenMetrics does not allow for its type.
 *
 * <p>Such a sample costs the family its type. It is left out instead if the host wrote it {@linkplain Sample#typed for
 * that type}, or if thousands of samples before it are valid, which would all lose their type and their exemplars.
 */
final class OpenMetricsCheck {

    /** The first samples of a family, which decide whether it keeps its type. */
    private static final int DECIDING_SAMPLES = 4_096;

    private final FamilyMetadata family;
    private final int wanted;
    private final HistogramSeriesCheck series = new HistogramSeriesCheck();

    /** This and the next field are by the position of the sample in the family. */
    private final BitSet leftOut = new BitSet();

    private final Map<Integer, Double> corrected = new HashMap<>();
    private boolean losesType;
    private boolean losesSamples;

    private OpenMetricsCheck(FamilyMetadata family, int wanted) {
        this.family = family;
        this.wanted = wanted;
    }

    /** Returns the valid samples among those with a wanted suffix, or nothing if the family cannot keep its type. */
    static Optional<Family> withItsType(Family family, int wanted, Consumer<Throwable> losses) {
        // To read a large family twice takes time, so it is avoided where the result is known.
        boolean unrestricted =
                family.metadata().allowsAnyValue() && (family.content().suffixes() & SuffixSet.OTHER) == 0;
        if (unrestricted || family.content().isValidOpenMetrics()) {
            return Optional.of(family.select(wanted));
        }
        OpenMetricsCheck check = new OpenMetricsCheck(family.metadata(), wanted);
        check.readAll(family.read(losses));
        if (check.losesType) {
            return Optional.empty();
        }
        if (check.losesSamples) {
            losses.accept(new UnservableException("OpenMetrics allows no count that is negative, fractional or NaN, so "
                    + check.leftOut.cardinality() + " of its samples are left out. Correct the values in the host."));
        }
        boolean valid = check.leftOut.isEmpty() && check.corrected.isEmpty();
        return Optional.of((valid ? family : check.applyTo(family)).select(wanted));
    }

    private void readAll(SampleReader reader) {
        int position = 0;
        for (Sample sample = reader.next(); sample != null && !losesType; sample = reader.next()) {
            check(sample, position++);
        }
        if (series.isOpen()) {
            refuse(series.abandon(position), position, false);
        }
    }

    private void check(Sample sample, int position) {
        SampleSuffix suffix = sample.suffix;
        if (suffix == null) {
            refuse(position, position + 1, false);
        } else if (family.hasBuckets()) {
            checkInSeries(sample, suffix, position);
        } else if (sample.typed && suffix == SampleSuffix.SUM && !isValid(sample, suffix)) {
            refuse(position - 1, position + 1, true); // Its count goes with it.
        } else if (SuffixSet.has(wanted, suffix) && !isValid(sample, suffix)) {
            refuse(position, position + 1, sample.typed);
        }
    }

    private void checkInSeries(Sample sample, SampleSuffix suffix, int position) {
        if (suffix == SampleSuffix.BUCKET && series.lacksSum()) {
            refuse(series.abandon(position), position, false);
        }
        if (sample.typed && suffix == SampleSuffix.SUM && series.hasNegativeBound()) {
            leftOut.set(series.abandon(position + 1), position + 1); // No error: such bounds are allowed.
        } else if (!series.accepts(sample, suffix, position)) {
            refuse(series.abandon(position + 1), position + 1, sample.typed);
        } else if (isCount(suffix) && sample.value != series.count()) {
            corrected.put(position, series.count());
        }
    }

    private static boolean isCount(SampleSuffix suffix) {
        return suffix == SampleSuffix.BUCKET || suffix == SampleSuffix.COUNT || suffix == SampleSuffix.GCOUNT;
    }

    private boolean isValid(Sample sample, SampleSuffix suffix) {
        return switch (suffix) {
            case NONE ->
                family.hasSingleValues()
                        || (family.type() == MetricType.SUMMARY ? isQuantile(sample) : isState(sample));
            case TOTAL, SUM -> sample.value >= 0;
            case COUNT -> HistogramSeriesCheck.isCount(sample.value);
            case INFO -> sample.value == 1;
            case CREATED, BUCKET, GCOUNT, GSUM -> true;
        };
    }

    private static boolean isQuantile(Sample sample) {
        int label = sample.indexOfLabel("quantile");
        double quantile = label < 0 ? Double.NaN : HistogramSeriesCheck.number(sample.labelValue(label));
        return quantile >= 0 && quantile <= 1 && !(sample.value < 0);
    }

    private boolean isState(Sample sample) {
        return sample.indexOfLabel(family.base()) >= 0 && (sample.value == 0 || sample.value == 1);
    }

    private void refuse(int from, int to, boolean typed) {
        leftOut.set(from, to);
        losesSamples = true;
        losesType |= !typed && from < DECIDING_SAMPLES;
    }

    private Family applyTo(Family original) {
        return original.with((suffixes, losses) -> new SampleReader(suffixes, losses) {
            private final SampleReader all = original.read(losses);
            private int next;

            @Override
            protected boolean readStep() {
                Sample sample = all.next();
                if (sample != null && !leftOut.get(next)) {
                    add(sample).value = corrected.getOrDefault(next, sample.value);
                }
                next++;
                return sample != null;
            }
        });
    }
}
