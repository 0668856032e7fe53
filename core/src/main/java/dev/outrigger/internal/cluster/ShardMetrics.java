package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.ShardObserver;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exposes as metrics which shards have come and gone, and whether this node may go down now. The host is asked in the background, since a
 * scrape must not wait for it.
 *
 * <p>Updated by one thread at a time, read by any.
 */
public final class ShardMetrics {

    /** The age up to which a verdict may rest on the host's report of its replicas. */
    public static final Duration MAX_AGE = Duration.ofSeconds(15);

    private final ShardChangeCounter changes = new ShardChangeCounter();
    private final Callable<RestartSafety> shardSafety;
    private final ProviderCallTracker calls;
    private final BooleanSupplier onlyMember;
    private final LongSupplier nanoTime;

    private volatile @Nullable Safety safety;

    /**
     * @param shardSafety reads the replicas
     * @param calls tracks the calls of {@link #update}
     * @param onlyMember returns whether there is no other node
     */
    public ShardMetrics(
            Callable<RestartSafety> shardSafety,
            ProviderCallTracker calls,
            BooleanSupplier onlyMember,
            LongSupplier nanoTime) {
        this.shardSafety = shardSafety;
        this.calls = calls;
        this.onlyMember = onlyMember;
        this.nanoTime = nanoTime;
    }

    private record Safety(RestartSafety risks, long nanos) {}

    /** Returns what must take part in the polls of the shards. */
    public ShardObserver observer() {
        return changes;
    }

    /**
     * Asks the host for its replicas.
     *
     * @throws Exception if the host throws
     */
    public void update() throws Exception {
        RestartSafety current = calls.call(shardSafety).abridged();
        safety = new Safety(onlyMember.getAsBoolean() ? current.forOnlyMember() : current, nanoTime.getAsLong());
    }

    /** Tells whether the host's last report had a replica on another node. */
    public boolean hasRemoteReplica() {
        Safety latest = safety;
        return latest != null && latest.risks().hasRemoteReplica();
    }

    /**
     * Returns the metrics.
     *
     * @param prefix the start of their names, such as {@code outrigger}
     * @param restartSafe whether this node can go down now, if that is known; must not block
     */
    public MetricsSource source(String prefix, Supplier<Optional<Boolean>> restartSafe) {
        return MetricsSource.of(
                "shards",
                List.of(
                        MetricFamily.counter(
                                prefix + "_shard_arrivals_total",
                                "Shards that were opened on this node.",
                                changes::arrived),
                        MetricFamily.counter(
                                prefix + "_shard_departures_total",
                                "Shards that were closed on this node.",
                                changes::left),
                        MetricFamily.ofEach(
                                MetricType.GAUGE,
                                prefix + "_restart_safe",
                                "1 if it is safe to stop this node, otherwise 0. Missing if the host does not answer.",
                                () -> restartSafe.get().stream().toList(),
                                safe -> Labels.none(),
                                safe -> safe ? 1 : 0)));
    }

    /** Returns the last risks of the shards, with only one shard for each; empty if they are older than {@link #MAX_AGE}. */
    public Optional<RestartSafety> recentRisks() {
        return Optional.ofNullable(safety)
                .filter(latest -> nanoTime.getAsLong() - latest.nanos() <= MAX_AGE.toNanos())
                .map(Safety::risks);
    }
}
