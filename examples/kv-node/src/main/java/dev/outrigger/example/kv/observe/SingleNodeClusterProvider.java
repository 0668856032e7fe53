package dev.outrigger.example.kv.observe;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import dev.outrigger.example.kv.store.ShardView;
import dev.outrigger.example.kv.store.Store;
import java.util.List;
import java.util.Set;

/**
 * A cluster with one member, which is the leader and has all shards. It offers operators the same routes as a cluster of several nodes.
 *
 * <p>To leave the cluster, the node writes all data to the disk and changes its status. Nobody takes its shards over, so the request needs {@code ?force=true}.
 */
final class SingleNodeClusterProvider implements ClusterProvider {

    private static final String TYPE = "kv";

    private final Member self;
    private final Store store;
    private volatile MemberStatus status = MemberStatus.UP;

    /**
     * @param name the name of the node
     * @param incarnation a number that is different at each start
     */
    SingleNodeClusterProvider(String name, long incarnation, String version, Store store) {
        this.self = Member.of(name, incarnation, MemberStatus.UP).roles("data").version(version);
        this.store = store;
    }

    @Override
    public ClusterState state() {
        return ClusterState.standalone(
                new Member(self.uniqueAddress(), status, self.roles(), self.version(), self.opsUrl()));
    }

    @Override
    public Set<String> shardTypes() {
        return Set.of(TYPE);
    }

    @Override
    public List<ShardRegion> shardRegions(String type) {
        List<Integer> open = store.shards().stream().map(ShardView::id).toList();
        return List.of(new ShardRegion(self.address(), open));
    }

    @Override
    public void leave() {
        status = MemberStatus.LEAVING;
        store.sync();
        status = MemberStatus.REMOVED;
    }

    @Override
    public void down(NodeAddress address) {
        throw new IllegalStateException("there is no other member");
    }
}
