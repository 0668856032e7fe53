package dev.outrigger.netty.internal.server;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Counts the audit events of one listener that wait for room in the log. Each holds memory, also after its client has left, and may
 * hold a connection that probes need. Safe for use by any thread.
 */
public final class AuditBacklog {

    static final int MAX_WAITING = 64;

    private final AtomicInteger waiting = new AtomicInteger();
    private final int limit;

    /** Creates a backlog that takes at most a quarter of the listener's connections. */
    public AuditBacklog(int maxConnections) {
        this.limit = Math.max(1, Math.min(MAX_WAITING, maxConnections / 4));
    }

    /** Returns whether further requests that write must be turned away. */
    boolean isFull() {
        return waiting.get() >= limit;
    }

    /** Counts an event until the log has accepted it. The result completes after that. */
    CompletionStage<@Nullable Void> add(CompletionStage<@Nullable Void> accepted) {
        waiting.incrementAndGet();
        return accepted.whenComplete((done, failure) -> waiting.decrementAndGet());
    }
}
