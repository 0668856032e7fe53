package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.NamedShardListener;
import dev.outrigger.internal.health.ShardCensus;
import dev.outrigger.internal.health.ShardNameCheck;
import dev.outrigger.internal.health.ShardObserver;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardStatus;
import java.util.BitSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes at each poll which shards are open on this node, for the other members of the cluster.
 *
 * <p>Called by one thread at a time, read by any.
 */
public final class LocalShardObserver implements ShardObserver {

    /** What a summary has to spare for the ids of the shards that this node leads: enough for every second one of 10,000. */
    private static final int MAX_LED_LENGTH = 32 * 1024;

    private final HealthMonitor monitor;
    private final StatedShardTotal statedTotal;

    private volatile @Nullable Polled latest;

    private LocalShardObserver(HealthMonitor monitor) {
        this.monitor = monitor;
        this.statedTotal = new StatedShardTotal(monitor);
    }

    private record Polled(
            Optional<ShardSummary> shards, int leading, ShardIdSet led, Optional<MemberDetails.NamedCounts> named) {}

    /** Returns the shards that a monitor polls. Each poll leads to a report, with which the summary for other members is renewed. */
    public static LocalShardObserver of(HealthMonitor monitor) {
        LocalShardObserver shards = new LocalShardObserver(monitor);
        if (monitor.shardProvider().isEmpty()) {
            shards.beginVisit().complete(0);
        }
        monitor.observeShards(shards);
        return shards;
    }

    @Override
    public Visit beginVisit() {
        return new Collector();
    }

    /** Returns the shards; empty if they are not known, named or too many, or if the report no longer counts their states. */
    public Optional<ShardSummary> latest(HealthReport report) {
        Polled visit = latest;
        return visit != null && statesCount(report) ? visit.shards() : Optional.empty();
    }

    private static boolean statesCount(HealthReport report) {
        return report.shards().counts().isPresent()
                && !report.shards().expired()
                && report.outageBy().isEmpty();
    }

    /** Returns how many shards this node led at the last visit. */
    public int leading() {
        Polled visit = latest;
        return visit == null ? 0 : visit.leading();
    }

    /** Returns the shards that this node leads; none if they are not known, or too many to tell. */
    public ShardIdSet led(HealthReport report) {
        Polled visit = latest;
        return visit == null || latest(report).isEmpty() ? ShardIdSet.NONE : visit.led();
    }

    /** Returns the numbers of the shards at the last visit, if they are named. Their names are left out if the report no longer counts their states. */
    public Optional<MemberDetails.NamedCounts> named(HealthReport report) {
        Polled visit = latest;
        return visit == null
                ? Optional.empty()
                : visit.named().map(counts -> statesCount(report) ? counts : counts.withoutNames());
    }

    /** Collects the ids of one visit. The ids of named shards are left out, so that no member of any version can compare them. */
    private final class Collector implements Visit, NamedShardListener {

        private final BitSet open = new BitSet();
        private final BitSet impaired = new BitSet();
        private final BitSet unavailable = new BitSet();
        private final BitSet led = new BitSet();
        private final SortedMap<Integer, String> names = new TreeMap<>();
        private int openNames;
        private int impairedNames;
        private boolean tooHigh;
        private boolean named;
        private int namedImpaired;
        private int namedUnavailable;
        private int namedLed;
        private Optional<ShardCensus> census = Optional.empty();

        @Override
        public void beginNamedShards() {
            named = true;
        }

        @Override
        public void census(ShardCensus told) {
            census = Optional.of(told);
        }

        @Override
        public boolean shard(
                int id,
                String name,
                ShardStatus status,
                Leadership leadership,
                long term,
                long commitIndex,
                long lastApplied) {
            boolean isImpaired = status != ShardStatus.HEALTHY || leadership == Leadership.NONE;
            if (named) {
                namedImpaired += isImpaired ? 1 : 0;
                namedUnavailable += status == ShardStatus.UNAVAILABLE ? 1 : 0;
                namedLed += leadership == Leadership.LOCAL ? 1 : 0;
                return true;
            }
            if (id > ShardIdSet.MAX_ID) {
                tooHigh = true;
                return false;
            }
            led.set(id, leadership == Leadership.LOCAL);
            open.set(id);
            impaired.set(id, isImpaired);
            unavailable.set(id, status == ShardStatus.UNAVAILABLE);
            addName(id, ShardNameCheck.validOrNone(name), isImpaired);
            return true;
        }

        private void addName(int id, String name, boolean isImpaired) {
            if (openNames++ < ShardSummary.SHOWN || (isImpaired && impairedNames++ < ShardSummary.SHOWN)) {
                if (!name.isEmpty()) {
                    names.put(id, name);
                }
            }
        }

        @Override
        public void complete(int totalShards) {
            latest = named ? counted(totalShards) : withIds(totalShards);
            monitor.requestReport();
        }

        private Polled counted(int totalShards) {
            MemberDetails.NamedCounts counts = new MemberDetails.NamedCounts(
                    totalShards,
                    namedImpaired,
                    namedUnavailable,
                    census.flatMap(statedTotal::update),
                    census.map(ShardCensus::present)
                            .filter(present -> present.size() <= ShardNameSet.MAX_PER_MEMBER)
                            .map(ShardNameSet::of));
            return new Polled(Optional.empty(), namedLed, ShardIdSet.NONE, Optional.of(counts));
        }

        private Polled withIds(int totalShards) {
            ShardIdSet ids = ShardIdSet.of(led);
            return new Polled(
                    summary(totalShards),
                    ids.count(),
                    ids.toString().length() <= MAX_LED_LENGTH ? ids : ShardIdSet.NONE,
                    Optional.empty());
        }

        private Optional<ShardSummary> summary(int total) {
            return Optional.of(new ShardSummary(
                            total, ShardIdSet.of(open), ShardIdSet.of(impaired), ShardIdSet.of(unavailable), names))
                    .filter(shards -> !tooHigh && shards.isShort());
        }
    }
}
