package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.MetricFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the collection of one source into {@linkplain HostCall calls}. The abstract methods run no code of the host. Safe for use by any thread.
 *
 * @param <T> the type of the values of the calls
 */
public abstract class SourceCalls<T> {

    private final RunningCalls running = new RunningCalls();

    /** Returns the calls with which a collection starts. They are few, since the event loop asks for them. */
    protected abstract List<? extends HostCall<T>> first();

    /** Makes families of the values, which are in the order of the calls. Writing these families runs no code of the host. */
    protected abstract List<FamilyResult> families(List<T> values);

    /** Returns whether this source loses a metric name to every other source, and not only to earlier ones. */
    public boolean yieldsNames() {
        return false;
    }

    /** Makes all calls on this thread, for a host that wraps the source. */
    public final List<MetricFamily> collectHere() {
        return new ArrayList<>(CollectionRun.runHere(this).families());
    }

    /** Makes the calls on threads of their own, for a host that wraps the source. */
    public final List<MetricFamily> collectWithin(Duration timeout) throws InterruptedException {
        return new ArrayList<>(CollectionRun.runWithin(this, timeout).families());
    }

    final RunningCalls running() {
        return running;
    }
}
