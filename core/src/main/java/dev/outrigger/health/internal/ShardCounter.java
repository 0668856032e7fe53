package dev.outrigger.health.internal;

import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.shard.internal.ShardNameCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts and validates the shards of a provider without allocating memory per shard, and passes them on to the observers. For one visit. */
final class ShardCounter implements ShardVisitor {

    private final int quickId;
    private final IsolatedObserver[] observers;
    private final List<String> atFault = new ArrayList<>();
    private int worstSeverity;
    private int lastId = -1;
    private int active;
    private int healthy;
    private int degraded;
    private int unavailable;
    private int leaderless;
    private @Nullable ShardStatus quickStatus;
    private String quickAtFault = "";
    private @Nullable String error;

    private ShardCounter(int quickId, IsolatedObserver[] observers) {
        this.observers = observers;
        this.quickId = quickId;
    }

    /**
     * Counts the shards of the provider.
     *
     * @throws Exception if the provider or the rule throws, or the provider reports contradictory states
     */
    static ShardPollResult poll(ShardProvider provider, int quickId, ShardRule rule, IsolatedObserver[] observers)
            throws Exception {
        ShardCounter counter = new ShardCounter(quickId, observers);
        for (IsolatedObserver observer : observers) {
            observer.begin();
        }
        int total = provider.totalShards();
        provider.visitShards(counter);
        ShardCounts counts = counter.counts(total);
        for (IsolatedObserver observer : observers) {
            observer.complete(total);
        }
        return new ShardPollResult(
                counts,
                Optional.ofNullable(counter.quickStatus),
                counter.atFault.isEmpty()
                        ? ShardsAtFault.NONE
                        : new ShardsAtFault(List.copyOf(counter.atFault), counter.quickAtFault),
                rule.holds(counts),
                rule.holds(counts.allUnavailable()));
    }

    @Override
    public boolean shard(
            int id,
            @Nullable String name,
            ShardStatus status,
            Leadership leadership,
            long term,
            long commitIndex,
            long lastApplied) {
        if (error == null) {
            error = validate(id, status, leadership);
        }
        if (error != null) {
            return false;
        }
        lastId = id;
        count(status, leadership);
        if (status != ShardStatus.HEALTHY || leadership == Leadership.NONE) {
            noteFault(id, name, status);
        }
        if (quickStatus == null || id == quickId) {
            quickStatus = status;
            quickAtFault = status == ShardStatus.UNAVAILABLE ? describe(id, name) : "";
        }
        for (IsolatedObserver observer : observers) {
            observer.shard(
                    id, name == null ? ShardNameCheck.NONE : name, status, leadership, term, commitIndex, lastApplied);
        }
        return true;
    }

    private void noteFault(int id, @Nullable String name, ShardStatus status) {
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

    private static String describe(int id, @Nullable String name) {
        return ShardNameCheck.describe(id, ShardNameCheck.validOrNone(name));
    }

    private @Nullable String validate(int id, @Nullable ShardStatus status, @Nullable Leadership leadership) {
        if (id == lastId && id >= 0) {
            return "it reports shard " + id + " twice.";
        }
        if (id <= lastId) {
            return "it reports shard " + id + (lastId < 0 ? "" : " after shard " + lastId)
                    + ", but ids must ascend from 0 or higher.";
        }
        if (status == null || leadership == null) {
            return "it reports shard " + id + " with null as its status or leadership.";
        }
        return null;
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
        }
    }

    private ShardCounts counts(int total) {
        if (error != null) {
            throw new IllegalStateException(error);
        }
        if (total < active) {
            throw new IllegalStateException(
                    "it reports " + total + " shards in total, but " + active + " that are open on this node.");
        }
        return new ShardCounts(total, active, healthy, degraded, unavailable, leaderless);
    }
}
