package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.SampleCursor;
import dev.outrigger.metrics.SampleWriter;
import java.util.function.Consumer;

/** A cursor that writes all samples of a family in one call. */
public final class SingleCursor implements SampleCursor {

    private final Consumer<SampleWriter> samples;
    private boolean written;

    private SingleCursor(Consumer<SampleWriter> samples) {
        this.samples = samples;
    }

    public static SampleCursor of(Consumer<SampleWriter> samples) {
        return new SingleCursor(samples);
    }

    @Override
    public boolean writeNext(SampleWriter out) {
        if (written) {
            return false;
        }
        written = true;
        samples.accept(out);
        return true;
    }
}
