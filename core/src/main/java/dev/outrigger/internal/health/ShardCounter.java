package dev.outrigger.internal.health;

import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the shards of a provider without allocating memory per shard, and passes them on to the observers. For one visit. */
final class ShardCounter implements ShardVisitor, NamedShardListener {

    private final int quickId;
    private final IsolatedObserver[] observers;
    private final List<String> atFault = new ArrayList<>();
    private int worstSeverity;
    private int active;
    private int healthy;
    private int degraded;
    private int unavailable;
    private int leaderless;
    private int onlyLeaderless;
    private @Nullable ShardStatus quickStatus;
    private String quickAtFault = "";
    private final RecoveryTracker recoveries;

    /** Null unless the shards are named. */
    private RecoveryTracker.@Nullable Poll recovery;

    /** Those of the shard that comes next; null unless the shards are named. */
    private @Nullable ShardFacts facts;

    private ShardCounter(int quickId, IsolatedObserver[] observers, RecoveryTracker recoveries) {
        this.recoveries = recoveries;
        this.observers = observers;
        this.quickId = quickId;
    }

    /**
     * What the rules learn about the node beside its shards.
     *
     * @param recovered whether its {@link FirstRecovery} was over when the poll began
     */
    record Node(boolean single, boolean recovered) {}

    /**
     * Counts the shards of the provider.
     *
     * @param previous the result of the last poll, whose total stands in for one that the provider does not know
     * @throws Exception if the visit or the rule throws, or the provider tells neither a total nor a shard
     */
    static ShardPollResult poll(
            ShardProvider provider,
            @Nullable ShardPollResult previous,
            ShardRules rules,
            Node node,
            IsolatedObserver[] observers,
            RecoveryTracker recoveries,
            ReportFlaws flaws)
            throws Exception {
        int lastTotal = previous == null ? -1 : previous.counts().total();
        int reported = -1;
        Exception totalFailure = null;
        try {
            // Named shards have no total of their own, and asking for it would call the host twice.
            reported = previous != null && previous.named() ? -1 : provider.totalShards();
        } catch (Exception e) {
            totalFailure = e;
        }
        ShardCounter counter = ShardReader.read(provider, flaws, () -> begin(rules.quickId(), observers, recoveries));
        if (counter.recovery != null) {
            return counter.complete(counter.active, rules, node);
        }
        if (reported < 0 && lastTotal < 0 && counter.active == 0) {
            // A total of 0 would make a node ready that has lost all its shards.
            throw totalFailure != null
                    ? totalFailure
                    : new IllegalStateException("it reports " + reported + " shards in total, and none that is open.");
        }
        if (totalFailure != null) {
            flaws.add(ReportFlaw.TOTAL_UNKNOWN, "totalShards()", totalFailure);
        } else if (reported < counter.active) {
            flaws.add(reported < 0 ? ReportFlaw.TOTAL_UNKNOWN : ReportFlaw.TOTAL_TOO_LOW, "the total " + reported);
        }
        return counter.complete(reported < 0 ? lastTotal : reported, rules, node);
    }

    private ShardPollResult complete(int total, ShardRules rules, Node node) {
        ShardRecovery recovering = recovery == null ? ShardRecovery.NONE : recovery.complete();
        ShardCounts counts = counts(total, !node.recovered() && recovering.shards() > 0, node.single());
        for (IsolatedObserver observer : observers) {
            observer.complete(counts.total());
        }
        boolean named = recovery != null;
        boolean ready = rules.ready().holds(counts);
        if (rules.quick().isEmpty() && !named && quickStatus != null) {
            boolean allowTraffic = quickStatus != ShardStatus.UNAVAILABLE;
            return new ShardPollResult(counts, false, shardsAtFault(quickAtFault), recovering, ready, allowTraffic);
        }
        boolean allowTraffic = rules.quick().isPresent() ? rules.quick().get().holds(counts) : ready;
        return new ShardPollResult(counts, named, shardsAtFault(""), recovering, ready, allowTraffic);
    }

    private ShardsAtFault shardsAtFault(String quick) {
        return atFault.isEmpty() ? ShardsAtFault.NONE : new ShardsAtFault(List.copyOf(atFault), quick, onlyLeaderless);
    }

    private static ShardCounter begin(int quickId, IsolatedObserver[] observers, RecoveryTracker recoveries) {
        for (IsolatedObserver observer : observers) {
            observer.begin();
        }
        return new ShardCounter(quickId, observers, recoveries);
    }

    @Override
    public void beginNamedShards() {
        recovery = recoveries.new Poll();
        for (IsolatedObserver observer : observers) {
            observer.beginNamedShards();
        }
    }

    @Override
    public void census(ShardCensus census) {
        for (IsolatedObserver observer : observers) {
            observer.census(census);
        }
    }

    @Override
    public void nextShard(ShardFacts next) {
        facts = next;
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
        count(status, leadership);
        if (recovery != null && facts != null) {
            recovery.shard(id, name, status, facts);
        }
        if ((status != ShardStatus.HEALTHY || leadership == Leadership.NONE)
                && (facts == null || !facts.isRecovering())) {
            noteFault(id, name, status);
        }
        if (id < 0) { // Its status counts, but nothing can refer to it.
            return true;
        }
        if (quickStatus == null || id == quickId) {
            quickStatus = status;
            quickAtFault = status == ShardStatus.UNAVAILABLE ? describe(id, name) : "";
        }
        for (IsolatedObserver observer : observers) {
            observer.shard(id, name, status, leadership, term, commitIndex, lastApplied);
        }
        return true;
    }

    private void noteFault(int id, String name, ShardStatus status) {
        int severity = switch (status) {
            case HEALTHY -> 0;
            case DEGRADED -> 1;
            case UNAVAILABLE -> 2;
        };
        if (severity > worstSeverity) {
            worstSeverity = severity;
            atFault.clear();
        }
        if (severity == worstSeverity && atFault.size() < ShardsAtFault.MAX_NAMED) {
            atFault.add(describe(id, name));
        }
    }

    /** Leaves out the id of a named shard, which means nothing to an operator. */
    private String describe(int id, String name) {
        if (facts == null) {
            return ShardNameCheck.describe(id, ShardNameCheck.validOrNone(name));
        }
        String reason = ShardNameCheck.printable(facts.reason());
        return shownName(id, name) + (reason.isBlank() ? "" : " (" + reason + ")");
    }

    /** Returns what messages call a named shard. */
    static String shownName(int id, String name) {
        return name.isEmpty() ? Integer.toString(id) : name;
    }

    private void count(ShardStatus status, Leadership leadership) {
        active++;
        switch (status) {
            case HEALTHY -> healthy++;
            case DEGRADED -> degraded++;
            case UNAVAILABLE -> unavailable++;
        }
        if (leadership == Leadership.NONE) {
            leaderless++;
            onlyLeaderless += status == ShardStatus.HEALTHY ? 1 : 0;
        }
    }

    private ShardCounts counts(int total, boolean firstRecovery, boolean singleNode) {
        return new ShardCounts(
                Math.max(total, active), active, healthy, degraded, unavailable, leaderless, firstRecovery, singleNode);
    }
}
