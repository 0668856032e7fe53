package dev.outrigger.cluster.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.shard.internal.ShardNames;
import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notes once a second which shards are open on this node, for the other members of the cluster.
 *
 * <p>Called by one thread at a time, read by any.
 */
public final class LocalShards implements HealthCheck {

    /** The options of the background check. */
    public static final CheckOptions OPTIONS =
            CheckOptions.readiness().interval(Duration.ofSeconds(1)).timeout(Duration.ofSeconds(1));

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(15).toNanos();

    /** What a summary has to spare for the ids of the shards that this node leads: enough for every second one of 10,000. */
    private static final int MAX_LED_LENGTH = 32 * 1024;

    private final ShardProvider provider;
    private final LongSupplier nanoTime;

    private volatile @Nullable Visit latest;

    public LocalShards(ShardProvider provider, LongSupplier nanoTime) {
        this.provider = provider;
        this.nanoTime = nanoTime;
    }

    private record Visit(Optional<ShardSummary> shards, int leading, ShardIds led, long nanos) {}

    @Override
    public HealthResult check() throws Exception {
        long start = nanoTime.getAsLong();
        Collector collector = new Collector();
        int total = provider.totalShards();
        provider.visitShards(collector);
        ShardIds led = ShardIds.of(collector.led);
        latest = new Visit(
                collector.summary(total),
                led.count(),
                led.toString().length() <= MAX_LED_LENGTH ? led : ShardIds.NONE,
                start);
        return HealthResult.healthy();
    }

    /** Returns the shards; empty if they are not known, if they are too many, or if the provider has not answered for 15 s. */
    public Optional<ShardSummary> latest() {
        Visit visit = latest;
        return visit == null || nanoTime.getAsLong() - visit.nanos() > MAX_AGE_NANOS
                ? Optional.empty()
                : visit.shards();
    }

    /** Returns how many shards this node led at the last visit. */
    public int leading() {
        Visit visit = latest;
        return visit == null ? 0 : visit.leading();
    }

    /** Returns the shards that this node leads; none if they are not known, or too many to tell. */
    public ShardIds led() {
        Visit visit = latest;
        return visit == null || latest().isEmpty() ? ShardIds.NONE : visit.led();
    }

    /** Collects the ids of one visit. */
    private static final class Collector implements ShardVisitor {

        private final BitSet open = new BitSet();
        private final BitSet impaired = new BitSet();
        private final BitSet unavailable = new BitSet();
        private final BitSet led = new BitSet();
        private final SortedMap<Integer, String> names = new TreeMap<>();
        private int openNames;
        private int impairedNames;
        private boolean tooHigh;

        @Override
        public boolean shard(
                int id,
                @Nullable String name,
                ShardStatus status,
                Leadership leadership,
                long term,
                long commitIndex,
                long lastApplied) {
            if (id > ShardIds.MAX_ID) {
                tooHigh = true;
                return false;
            }
            boolean isImpaired = requireNonNull(status) != ShardStatus.HEALTHY || leadership == Leadership.NONE;
            led.set(id, leadership == Leadership.LOCAL);
            open.set(id);
            impaired.set(id, isImpaired);
            unavailable.set(id, status == ShardStatus.UNAVAILABLE);
            addName(id, ShardNames.validOrNone(name), isImpaired);
            return true;
        }

        private void addName(int id, String name, boolean isImpaired) {
            if (openNames++ < ShardSummary.SHOWN || (isImpaired && impairedNames++ < ShardSummary.SHOWN)) {
                if (!name.isEmpty()) {
                    names.put(id, name);
                }
            }
        }

        Optional<ShardSummary> summary(int total) {
            return Optional.of(new ShardSummary(
                            total, ShardIds.of(open), ShardIds.of(impaired), ShardIds.of(unavailable), names))
                    .filter(shards -> !tooHigh && shards.isShort());
        }
    }
}
