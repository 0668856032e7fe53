package dev.outrigger.internal.cluster;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.InformationalCheck;
import dev.outrigger.internal.health.ReportFlaw;
import dev.outrigger.internal.health.ReportFlaws;
import dev.outrigger.internal.health.ShardCensus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Asks the host how many named shards the cluster should have. That is a background check of its own, so a call that hangs delays no poll of
 * the shards. It starts with the first poll that has a {@link ShardCensus}.
 *
 * <p>Called by one poll after the other.
 */
final class StatedShardTotal {

    static final int MAX = 1_000_000;

    private static final CheckOptions OPTIONS =
            CheckOptions.readiness().interval(Duration.ofSeconds(1)).timeout(ProviderCallTracker.TIMEOUT);

    private final HealthMonitor monitor;
    private @Nullable InformationalCheck check;

    /** A host that wraps its provider may pass another one at each poll. */
    private volatile Callable<Integer> host = () -> -1;

    private volatile Optional<Integer> lastUsable = Optional.empty();

    StatedShardTotal(HealthMonitor monitor) {
        this.monitor = monitor;
    }

    /** Returns the last usable total, and warns about what keeps the cluster from counting its missing shards. */
    Optional<Integer> update(ShardCensus census) {
        host = census.total();
        if (check == null) {
            check = monitor.startBackgroundCheck("of the total of shards", OPTIONS, this::ask, monitor.hostCalls());
        }
        Optional<Integer> total = lastUsable;
        int present = census.present().size();
        ReportFlaws flaws = new ReportFlaws();
        if (check.report().status().isFailing()) {
            flaws.add(ReportFlaw.STATED_TOTAL_UNKNOWN, "totalShards, which must return 0 to " + MAX + " in time");
        }
        if (total.isPresent() && total.get() < present) {
            flaws.add(ReportFlaw.STATED_TOTAL_TOO_LOW, "the total " + total.get());
        }
        if (present > ShardNameSet.MAX_PER_MEMBER) {
            flaws.add(ReportFlaw.TOO_MANY_NAMES, "shard " + (ShardNameSet.MAX_PER_MEMBER + 1));
        }
        monitor.flawWarnings().update(ReportFlaw.Source.CENSUS, flaws);
        return total;
    }

    private HealthResult ask() throws Exception {
        Integer total = host.call();
        if (total == null || total < 0 || total > MAX) {
            return HealthResult.unhealthy("The total is not usable.");
        }
        lastUsable = Optional.of(total);
        return HealthResult.healthy();
    }
}
