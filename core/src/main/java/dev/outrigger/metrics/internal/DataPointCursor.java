package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.SampleCursor;
import org.jspecify.annotations.Nullable;

/** A cursor that knows more about a series than its lines say, such as native buckets. */
public interface DataPointCursor extends SampleCursor {

    /** Returns the data point of client_java that is being written, if there is one. Untyped, since a host may not have that library. */
    @Nullable
    Object dataPoint();
}
