package dev.outrigger.shard;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.text.Bounds;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Reports the shards that are open on this node, and their states. Most hosts call {@link #named}. An engine with a fixed
 * table of numbered shards calls {@link #of}, or implements this interface to report quorums or very many shards.
 *
 * <p>Called on sidecar threads, never on an event loop. The sidecar reads the shards once a second, for the probes, the
 * metrics and the other members of a cluster. Clients cause further calls: at most one a second for the list of shards,
 * up to ten a second for pages of a list of over 10,000 shards, and one for each request about replicas. The default of
 * {@link #visitReplicas} makes calls too. So calls of {@link #visitShards} may overlap, but never two for the same
 * purpose. While a call hangs or throws, the last states stay valid until they are 15 s old. After that, every shard
 * counts as unavailable, and the probes fail unless the rule is {@link ShardRule#none()}.
 *
 * <p>A flaw in a report costs only the description that has it. The sidecar repairs it or leaves it out, logs it, and
 * shows it among the {@code warnings} of {@code /health} and {@code /ready}.
 */
public interface ShardProvider {

    /**
     * Returns the number of shards in the whole system, on this node or elsewhere. If it is below the number of shards
     * that are open on this node, that number counts.
     *
     * @throws Exception if the number is not known now. The last known one then stands in, as it does for a negative
     *     one. The call counts as failed only if there is none, and no shard is open
     */
    int totalShards() throws Exception;

    /**
     * Passes each shard that is open on this node to the visitor, in ascending order of the ids, until the visitor
     * returns {@code false}.
     *
     * <p>If an id is repeated or out of order, the sidecar calls this method again and sorts a copy. Of two entries
     * with the same id, the worse status counts. A shard with a negative id is counted, but not listed. A null
     * leadership counts as {@link Leadership#NONE}. A null status counts as {@link ShardStatus#DEGRADED}. If no shard
     * has a status, the call counts as failed. A null in the collection of {@link #named} or {@link #of} is left out.
     *
     * @throws Exception if the states are not known now; the message is never shown to anonymous readers
     */
    void visitShards(ShardVisitor visitor) throws Exception;

    /**
     * Passes all replicas of each shard that has a replica on this node to the visitor, in ascending order of the shard
     * ids, until the visitor returns {@code false}. The sidecar derives from them whether this node can be restarted
     * safely. Shards without a replica on this node may be passed or omitted. Called on demand and every 5 s, never by two
     * threads at once; a call may take 3 seconds. A restart does not count as safe if an id is repeated, a shard
     * has no replica or a negative {@code minInSync}, a replica has a null, or shards are open but no replica is local.
     *
     * <p>Also pass the replicas of this node that are not open yet, as {@code LOCAL} and {@code OFFLINE}. Otherwise the
     * node seems to have recovered as soon as its first replica is in sync.
     *
     * <p>Default: an engine without replication. Each shard that is open on this node has one replica, which is in sync
     * unless the shard is unavailable.
     *
     * @throws Exception if the replicas are not known now
     */
    default void visitReplicas(ReplicaVisitor visitor) throws Exception {
        visitShards((id, name, status, leadership, term, commitIndex, lastApplied) -> {
            boolean more = visitor.shard(id, name, 0);
            if (status != null) {
                visitor.replica(
                        ReplicaLocation.LOCAL,
                        ReplicaRole.NON_VOTER,
                        status == ShardStatus.UNAVAILABLE ? ReplicaState.OFFLINE : ReplicaState.IN_SYNC);
            }
            return more;
        });
    }

    /**
     * Registers a listener that the host should run whenever the state of a shard changes, so that the sidecar sees the
     * change at once and not at the next poll. Called once, when the sidecar starts. The listener returns at once,
     * throws nothing, and may run on any thread. It has no effect after the sidecar is closed. If this method throws,
     * the sidecar polls as usual, and calls it again before each poll. Default: no listener is called.
     */
    default void onChange(Runnable shardsChanged) {}

    /**
     * Returns a provider of shards that have names, and that may come, go and move between nodes.
     *
     * <pre>{@code
     * ShardProvider.named(() -> engine.partitions().stream().map(p -> NamedShard.of(p.name())).toList())
     * }</pre>
     *
     * <p>The total is the number of listed shards, so a node without shards is ready. The sidecar cannot notice that a
     * shard is missing: keep a lost shard in the list, as unavailable, or {@linkplain #named(Callable, Callable) state
     * the total}. The shard rule decides {@code /health/quick} too, unless there is a quick rule.
     *
     * <p>The sidecar gives each name an id, which it keeps while the shard is listed. The id means nothing on another
     * node or after a restart, so members never compare it. Of two entries with the same name, the worse one counts. A
     * host that wraps this provider must pass the sidecar's visitors on unchanged.
     *
     * @param localShards returns the shards on this node, in any order. The sidecar calls it on its own threads, and
     *     calls may overlap, so return a new or a thread-safe collection. It may throw if the shards are not known now
     */
    static ShardProvider named(Callable<? extends Collection<NamedShard>> localShards) {
        return new NamedShardProvider(requireNonNull(localShards, "localShards"), null);
    }

    /**
     * Returns a provider of {@linkplain #named(Callable) named shards} that also states how many the cluster should
     * have, so that the members can count the missing ones.
     *
     * <pre>{@code
     * ShardProvider.named(() -> 1024, () -> engine.partitions().stream().map(p -> NamedShard.of(p.name())).toList())
     * }</pre>
     *
     * <p>A shard is missing if it neither serves requests nor recovers on any member that answers. All members must
     * state the total, and give a shard the same name. Its replicas then count once. Nothing is counted while the
     * members have more names than the total, or one of them has over 32,768.
     *
     * <p>The stated total affects no probe, and no node without a cluster asks for it. {@link #totalShards()} and
     * {@link ShardCounts#total()} remain the number of listed shards.
     *
     * @param totalShards returns the number of shards in the whole cluster, without their replicas, from 0 to
     *     1,000,000. The sidecar calls it once a second on a thread of its own. While it hangs, throws or returns
     *     another value, the last usable one stands in, and {@code /health} has a warning
     * @param localShards returns the shards on this node, as for {@link #named(Callable)}
     */
    static ShardProvider named(Callable<Integer> totalShards, Callable<? extends Collection<NamedShard>> localShards) {
        return new NamedShardProvider(
                requireNonNull(localShards, "localShards"), requireNonNull(totalShards, "totalShards"));
    }

    /**
     * Returns a provider that reads the states of numbered shards from a collection, for a host with few shards.
     *
     * @param totalShards the number of shards in the whole system
     * @param localShards returns the shards that are open on this node, in any order. The sidecar copies the
     *     collection on its own threads, so return a new or a thread-safe one
     * @throws IllegalArgumentException if the total is negative
     */
    static ShardProvider of(int totalShards, Supplier<? extends Collection<ShardState>> localShards) {
        Bounds.requireAtLeast(0, "totalShards", totalShards);
        requireNonNull(localShards, "localShards");
        return new ShardProvider() {
            @Override
            public int totalShards() {
                return totalShards;
            }

            @Override
            public void visitShards(ShardVisitor visitor) {
                for (ShardState state : sortedById(localShards.get())) {
                    if (!state.accept(visitor)) {
                        return;
                    }
                }
            }
        };
    }

    private static ShardState[] sortedById(Collection<ShardState> shards) {
        ShardState[] states = shards.toArray(new ShardState[0]);
        for (int i = 0; i < states.length; i++) {
            if (states[i] == null) {
                states[i] = withoutStatus();
            }
        }
        for (int i = 1; i < states.length; i++) {
            if (states[i - 1].id() > states[i].id()) {
                Arrays.sort(states, Comparator.comparingInt(ShardState::id));
                break;
            }
        }
        return states;
    }

    /** Stands for a null in the host's collection, so that the sidecar warns about it. */
    @SuppressWarnings("NullAway")
    private static ShardState withoutStatus() {
        return ShardState.unreplicated(-1, null);
    }
}
