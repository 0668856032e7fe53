package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.SelfTriggeringCheck;
import java.util.List;

/**
 * The check {@code backup-replacement}: fails while the replacement notice names backups of the node's own writer. Those of other writers do not
 * count, since nodes may share a location. Safe for use by many threads, and never blocks.
 */
public final class ReplacementCheck implements SelfTriggeringCheck {

    public static final String NAME = "backup-replacement";

    /** Not critical, since the tables may have outlasted the state directory. */
    public static final CheckOptions OPTIONS = CheckOptions.readiness().nonCritical();

    private final ReplacementSearch search;

    private volatile Runnable onChange = () -> {};

    /** Guarded by this. */
    private boolean failed;

    public ReplacementCheck(ReplacementSearch search) {
        this.search = search;
    }

    @Override
    public void watch(Runnable listener) {
        onChange = listener;
    }

    /** Called when the replacement notice may have changed. */
    public synchronized void update() {
        boolean fails = search.notice().flatMap(ReplacementNotice::own).isPresent();
        if (fails != failed) {
            failed = fails;
            onChange.run();
        }
    }

    @Override
    public HealthResult check() {
        // An unfinished search is normal at a first start, so it passes. The location check reports a silent store.
        List<String> unsearched = search.unsearched();
        HealthResult passing = unsearched.isEmpty()
                ? HealthResult.healthy()
                : HealthResult.healthy().withDetail("notes", String.join(" ", unsearched));
        return search.notice()
                .filter(found -> found.own().isPresent())
                .map(found -> HealthResult.unhealthy(found.cause()).withAction(found.remedy()))
                .orElse(passing);
    }
}
