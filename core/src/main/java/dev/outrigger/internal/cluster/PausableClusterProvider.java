package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.LastAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The host's provider, which is not asked while the {@linkplain HostCalls calls of the host} are paused. The last state stands in then.
 * {@link #leave} and {@link #down} go on while the node stops, since an operator has asked for them. Safe for use by any thread.
 */
public final class PausableClusterProvider implements ClusterProvider {

    private final ClusterProvider host;
    private final boolean handsOverShards;
    private final HostCalls calls;
    private final LastAnswer<ClusterState> state;

    /** @param nanoTime monotonic, in nanoseconds */
    public PausableClusterProvider(ClusterProvider host, HostCalls calls, LongSupplier nanoTime) {
        this.host = host;
        this.handsOverShards = host.handsOverShards();
        this.calls = calls;
        this.state = new LastAnswer<>(calls, nanoTime, host::state);
    }

    /** Returns the time since the host has last told the state; empty if it never has. */
    public Optional<Duration> age() {
        return state.age();
    }

    /** Returns the age if readers must be told of it. */
    public Optional<Duration> ageIfOld() {
        return state.ageIfOld();
    }

    @Override
    public ClusterState state() throws Exception {
        return state.call();
    }

    @Override
    public Set<String> shardTypes() throws Exception {
        return calls.call(host::shardTypes);
    }

    @Override
    public List<ShardRegion> shardRegions(String type) throws Exception {
        return calls.call(() -> host.shardRegions(type));
    }

    @Override
    public void leave() throws Exception {
        calls.callDespiteStop(() -> {
            host.leave();
            return true;
        });
    }

    @Override
    public boolean handsOverShards() {
        return handsOverShards;
    }

    @Override
    public void down(NodeAddress address) throws Exception {
        calls.callDespiteStop(() -> {
            host.down(address);
            return true;
        });
    }
}
