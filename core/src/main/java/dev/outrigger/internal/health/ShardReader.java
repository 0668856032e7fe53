package dev.outrigger.internal.health;

import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the shards of a provider and repairs their flaws, so that all parts of the sidecar see the same shards. A visitor gets each id once,
 * in ascending order, and no null. An id may be negative: the status of such a shard must still count.
 *
 * <p>Shards in ascending order pass straight through, without allocating memory. At the first other id, the reader starts again and sorts a copy.
 */
public final class ShardReader implements ShardVisitor, NamedShardListener {

    private final ShardVisitor next;
    private final ReportFlaws flaws;

    /** Whether the next visitor accepts any order. */
    private final boolean sorts;

    private long lastId = Long.MIN_VALUE;
    private boolean stopped;
    private boolean disordered;
    private boolean hasEntry;
    private boolean hasStatus;
    private boolean repeated;

    private ShardReader(ShardVisitor next, ReportFlaws flaws, boolean sorts) {
        this.next = next;
        this.flaws = flaws;
        this.sorts = sorts;
    }

    /**
     * Passes the shards to a visitor, and returns it.
     *
     * @param start returns a visitor that has seen no shard; called a second time if the shards must be sorted
     * @throws Exception if the provider throws, or reports shards of which none has a status
     */
    public static <V extends ShardVisitor> V read(ShardProvider provider, ReportFlaws flaws, Supplier<V> start)
            throws Exception {
        V visitor = start.get();
        if (new ShardReader(visitor, flaws, false).visit(provider)) {
            return visitor;
        }
        SortedCopy copy = new SortedCopy(flaws);
        new ShardReader(copy, flaws, true).visit(provider);
        visitor = start.get();
        copy.passTo(visitor);
        return visitor;
    }

    /** Returns false if the visit was given up because of its order. */
    private boolean visit(ShardProvider provider) throws Exception {
        provider.visitShards(this);
        if (hasEntry && !hasStatus && !stopped) { // Such a host knows nothing about its shards.
            throw new ExceptionText.UnusableReportException("it reports shards, but none of them with a status.");
        }
        return !disordered;
    }

    @Override
    public void beginNamedShards() {
        if (next instanceof NamedShardListener listener) {
            listener.beginNamedShards();
        }
    }

    @Override
    public void census(ShardCensus census) {
        if (next instanceof NamedShardListener listener) {
            listener.census(census);
        }
    }

    @Override
    public void nextShard(ShardFacts facts) {
        repeated = facts.repeated();
        if (next instanceof NamedShardListener listener) {
            listener.nextShard(facts);
        }
    }

    @Override
    public boolean shard(
            int id,
            @Nullable String newName,
            @Nullable ShardStatus status,
            @Nullable Leadership leadership,
            long term,
            long commitIndex,
            long lastApplied) {
        if (stopped) {
            return false;
        }
        String name = newName == null ? ShardNameCheck.NONE : newName;
        hasEntry = true;
        hasStatus |= status != null;
        if (status == null && id < 0) {
            flaws.add(ReportFlaw.SHARD_NULL, "an entry without an id");
            return true;
        }
        if (id <= lastId && !sorts) {
            flaws.add(id == lastId ? ReportFlaw.SHARD_REPEATED : ReportFlaw.SHARD_ORDER, describe(id, name));
            disordered = true;
            stopped = true;
            return false;
        }
        if (repeated) {
            flaws.add(ReportFlaw.SHARD_REPEATED, describe(id, name));
        }
        if (id < 0) {
            flaws.add(ReportFlaw.SHARD_NEGATIVE_ID, describe(id, name));
        }
        if (status == null) { // It may hide a failure, so it must not look healthy.
            flaws.add(ReportFlaw.SHARD_WITHOUT_STATUS, describe(id, name));
        }
        if (leadership == null) {
            flaws.add(ReportFlaw.SHARD_WITHOUT_LEADERSHIP, describe(id, name));
        }
        lastId = id;
        Leadership known = leadership == null ? Leadership.NONE : leadership;
        stopped = !next.shard(
                id, name, status == null ? ShardStatus.DEGRADED : status, known, term, commitIndex, lastApplied);
        return !stopped;
    }

    private static String describe(int id, String name) {
        return "shard " + ShardNameCheck.describe(id, ShardNameCheck.validOrNone(name));
    }

    /** Keeps the worst entry of each id. Synchronized, because a parallel stream of the host is one cause of a wrong order. */
    private static final class SortedCopy implements ShardVisitor {

        private final SortedMap<Integer, ShardState> shards = new TreeMap<>();
        private final ReportFlaws flaws;

        SortedCopy(ReportFlaws flaws) {
            this.flaws = flaws;
        }

        @Override
        public synchronized boolean shard(
                int id,
                String name,
                ShardStatus status,
                Leadership leadership,
                long term,
                long commitIndex,
                long lastApplied) {
            ShardState state =
                    new ShardState(id, Optional.of(name), status, leadership, term, commitIndex, lastApplied);
            ShardState earlier = shards.putIfAbsent(id, state);
            if (earlier != null) {
                flaws.add(ReportFlaw.SHARD_REPEATED, describe(id, name));
                shards.put(id, severity(state) > severity(earlier) ? state : earlier);
            }
            return true;
        }

        synchronized void passTo(ShardVisitor visitor) {
            for (ShardState state : shards.values()) {
                if (!state.accept(visitor)) {
                    return;
                }
            }
        }

        private static int severity(ShardState state) {
            int ofStatus = switch (state.status()) {
                case HEALTHY -> 0;
                case DEGRADED -> 2;
                case UNAVAILABLE -> 4;
            };
            return ofStatus + (state.leadership() == Leadership.NONE ? 1 : 0);
        }
    }
}
