package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleSuffix;
import java.util.function.Consumer;

/**
 * A metric family, whatever its source. Repairs turn one family into others, and writers read them. Immutable.
 *
 * @param fromRegistry whether it comes from a metrics library, which may allow more than the exposition formats do
 */
public record Family(FamilyMetadata metadata, Samples content, boolean fromRegistry) implements FamilyResult {

    /** Returns a new reader of all samples, which passes the errors of invalid ones to {@code losses}. */
    public SampleReader read(Consumer<Throwable> losses) {
        return content.read(SuffixSet.ALL, losses);
    }

    /** Returns a view with the samples whose suffixes are in a {@link SuffixSet}. */
    public Family select(int selected) {
        return (content.suffixes() & ~selected) == 0
                ? this
                : with((suffixes, losses) -> content.read(suffixes & selected, losses));
    }

    /** Returns a view of the samples with one name, as a family of that name whose samples have no suffix. */
    public Family part(String sampleName, MetricType type) {
        SampleSuffix suffix = metadata.suffixOf(sampleName);
        Samples part = (suffixes, losses) -> new SampleReader(suffixes, losses) {
            private final SampleReader whole = content.read(SuffixSet.of(suffix), losses);

            @Override
            protected boolean readStep() {
                Sample sample = whole.next();
                if (sample != null && (suffix != null || sampleName.equals(sample.otherName))) {
                    add(sample).suffix = SampleSuffix.NONE;
                }
                return sample != null;
            }
        };
        return new Family(metadata.ofPart(sampleName, type), part, fromRegistry);
    }

    /** Returns the same family with other samples. */
    public Family with(Samples samples) {
        return new Family(metadata, samples, fromRegistry);
    }

    @Override
    public String name() {
        return metadata.name();
    }

    @Override
    public MetricType type() {
        return metadata.type();
    }

    @Override
    public String help() {
        return metadata.help();
    }

    @Override
    public String unit() {
        return metadata.unit();
    }

    /** Refuses, so that a host that copies this family gets an error in its scrape, and not a family without samples. */
    @Override
    public SampleCursor samples() {
        throw new UnservableException("The samples of " + name() + " come from a source of Outrigger, so only the"
                + " sidecar can read them. Return the family unchanged from your source.");
    }
}
