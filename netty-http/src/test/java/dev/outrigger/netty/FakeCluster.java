package dev.outrigger.netty;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A cluster whose state and behaviour the test controls. This node is {@code a:1}. */
final class FakeCluster implements ClusterProvider {

    /** The message of all failures. Clients must not see it. */
    static final String FAILURE = "the ring is broken";

    final List<String> calls = new CopyOnWriteArrayList<>();
    final AtomicInteger stateCalls = new AtomicInteger();

    private volatile List<Member> others =
            List.of(Member.of("b:1", 2, MemberStatus.UP).version("1.2"));
    private volatile List<ShardRegion> regions =
            List.of(ShardRegion.of("a:1", List.of(2, 0, 1)), ShardRegion.of("b:1", List.of()));
    private volatile MemberStatus self = MemberStatus.UP;
    private volatile CountDownLatch stateLatch = new CountDownLatch(0);
    private volatile CountDownLatch regionLatch = new CountDownLatch(0);
    private volatile boolean failing;
    private volatile boolean handsOver;
    private volatile Runnable onLeave = () -> {};

    void self(MemberStatus status) {
        self = status;
    }

    void others(Member... members) {
        others = List.of(members);
    }

    void regions(ShardRegion... newRegions) {
        regions = List.of(newRegions);
    }

    void onLeave(Runnable action) {
        onLeave = action;
    }

    void handOver() {
        handsOver = true;
    }

    void fail(boolean fails) {
        failing = fails;
    }

    /** Blocks calls for the state until the latch is counted down. */
    CountDownLatch hang() {
        CountDownLatch latch = new CountDownLatch(1);
        stateLatch = latch;
        return latch;
    }

    /** Blocks calls for the regions until the latch is counted down. */
    CountDownLatch hangRegions() {
        CountDownLatch latch = new CountDownLatch(1);
        regionLatch = latch;
        return latch;
    }

    @Override
    public ClusterState state() throws Exception {
        stateCalls.incrementAndGet();
        stateLatch.await();
        throwIfFailing();
        List<Member> members = new ArrayList<>(others);
        members.add(Member.of("a:1", 1, self).roles("compute"));
        return new ClusterState(
                members.get(members.size() - 1).uniqueAddress(), Optional.of(new NodeAddress("b:1")), members);
    }

    @Override
    public Set<String> shardTypes() {
        return Set.of("cart");
    }

    @Override
    public List<ShardRegion> shardRegions(String type) throws InterruptedException {
        regionLatch.await();
        return regions;
    }

    @Override
    public void leave() {
        calls.add("leave");
        onLeave.run();
        throwIfFailing();
    }

    @Override
    public boolean handsOverShards() {
        return handsOver;
    }

    @Override
    public void down(NodeAddress address) {
        throwIfFailing();
        calls.add("down " + address);
    }

    private void throwIfFailing() {
        if (failing) {
            throw new IllegalStateException(FAILURE);
        }
    }
}
