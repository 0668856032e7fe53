package dev.outrigger.internal.metrics;

import dev.outrigger.internal.metrics.RunningCalls.Running;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call and what came of it in one collection. Guarded by the lock of its {@link SourceRun}. */
final class HostCallNode<T> {

    final HostCall<T> call;

    /** The call in whose fallback this one is. */
    final @Nullable HostCallNode<T> replaces;

    /** The calls that follow from the result; without a result, the fallback. */
    List<HostCallNode<T>> next = List.of();

    /** This call while it runs, or the one with its key from an earlier collection. */
    @Nullable
    Running running;

    @Nullable
    List<T> values;

    /** Read only after {@link #running} is null again. */
    volatile @Nullable Throwable failure;

    boolean selected = true;
    long startNanos;

    HostCallNode(HostCall<T> call, @Nullable HostCallNode<T> replaces) {
        this.call = call;
        this.replaces = replaces;
    }

    /** Returns whether this is the fallback of a call that has returned after all. */
    boolean isObsolete() {
        return replaces != null && (replaces.values != null || replaces.isObsolete());
    }

    void giveUpAfter(long nanos) {
        if (running != null) {
            running.awaitedNanos = Math.max(running.awaitedNanos, nanos);
        }
    }

    void release() {
        next.forEach(HostCallNode::release);
        next = List.of();
        values = null;
    }
}
