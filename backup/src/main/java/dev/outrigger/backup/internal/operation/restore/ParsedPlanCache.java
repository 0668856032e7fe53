package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.PlanStore;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the plan that was read or written last. Most reads find the same content, and comparing it costs far less than parsing. Safe for use by
 * many threads.
 */
final class ParsedPlanCache {

    private volatile SoftReference<@Nullable Parsed> last = new SoftReference<>(null);

    private record Parsed(byte[] content, RestorePlan plan) {}

    /** Returns the cache that all readers of a node's store share. */
    static ParsedPlanCache of(PlanStore store) {
        return store instanceof UnreadablePlanTracker ofNode ? ofNode.parsed() : new ParsedPlanCache();
    }

    /** @throws RuntimeException if the plan is malformed, or of a later version */
    RestorePlan parse(byte[] content) {
        Parsed known = last.get();
        if (known != null && Arrays.equals(known.content(), content)) {
            return known.plan();
        }
        RestorePlan plan = RestorePlan.decode(content);
        remember(content, plan);
        return plan;
    }

    void remember(byte[] content, RestorePlan plan) {
        last = new SoftReference<>(new Parsed(content.clone(), plan));
    }
}
