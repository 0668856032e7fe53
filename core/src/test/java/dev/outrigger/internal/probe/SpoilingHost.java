package dev.outrigger.internal.probe;

import static dev.outrigger.shard.ReplicaLocation.LOCAL;
import static dev.outrigger.shard.ReplicaLocation.REMOTE;
import static dev.outrigger.shard.ReplicaRole.VOTER;
import static dev.outrigger.shard.ReplicaState.IN_SYNC;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.UniqueAddress;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A member of a cluster whose every report has new random flaws, whether the member works or fails. */
@SuppressWarnings("NullAway")
final class SpoilingHost implements ShardProvider, ClusterProvider {

    static final String SECRET = "hunter2";

    /** The log may have it, but anonymous readers must not see it. */
    static final String FAILURE = "no leader at 10.0.0.7";

    private final Random random;
    private final List<Integer> ids;

    /** How rare each flaw is. With 1, every report has all flaws. */
    private final int rarity;

    private Failure failure = Failure.NONE;
    private boolean spoils = true;
    private boolean lostReplicas;

    enum Failure {
        NONE,
        SHARDS_UNAVAILABLE,
        SHARD_PROVIDER_THROWS,
        MEMBER_DOWN,
        CLUSTER_PROVIDER_THROWS
    }

    SpoilingHost(Random random) {
        this.random = random;
        this.ids = random.ints(1 + random.nextInt(12), 0, 40)
                .distinct()
                .sorted()
                .boxed()
                .toList();
        this.rarity = 1 + random.nextInt(8);
    }

    List<Integer> ids() {
        return ids;
    }

    void fail(Failure newFailure) {
        failure = newFailure;
    }

    void stopSpoiling() {
        spoils = false;
    }

    /** Tells whether the last report of the replicas was incomplete. */
    boolean hasLostReplicas() {
        return lostReplicas;
    }

    @Override
    public int totalShards() {
        if (flaw() && random.nextBoolean()) {
            throw new IllegalStateException(FAILURE);
        }
        return flaw() ? random.nextInt(ids.size() + 2) - 2 : 40;
    }

    @Override
    public void onChange(Runnable shardsChanged) {
        if (flaw()) {
            throw new UnsupportedOperationException();
        }
    }

    @Override
    public void visitShards(ShardVisitor visitor) {
        ShardStatus status = failure == Failure.SHARDS_UNAVAILABLE ? ShardStatus.UNAVAILABLE : ShardStatus.HEALTHY;
        List<ShardState> states = new ArrayList<>();
        for (int id : ids) {
            states.add(shard(id, status));
            if (flaw()) { // An outdated entry, which must not hide a failure.
                states.add(states.size() - random.nextInt(2), shard(id, ShardStatus.HEALTHY));
            }
        }
        if (flaw()) {
            states.add(0, shard(oneOf(-1, -7, Integer.MIN_VALUE), status));
        }
        if (flaw()) {
            states.add(shard(oneOf(ids.get(0), -1), null));
        }
        boolean stopsWhenTold = random.nextBoolean();
        for (ShardState state : shuffled(states)) {
            if (!state.accept(visitor) && stopsWhenTold) {
                break;
            }
        }
        if (failure == Failure.SHARD_PROVIDER_THROWS) {
            throw new IllegalStateException("the engine is gone");
        }
    }

    private ShardState shard(int id, ShardStatus status) {
        return new ShardState(id, status, flaw() ? null : Leadership.LOCAL, flaw() ? Long.MIN_VALUE : 1, 1, 1)
                .withName(flaw() ? odd() : "orders-" + id);
    }

    @Override
    public void visitReplicas(ReplicaVisitor visitor) {
        List<Integer> reported = new ArrayList<>(ids);
        if (flaw()) {
            reported.add(-1);
        }
        lostReplicas = flaw();
        int loss = lostReplicas ? random.nextInt(8) : -1;
        if (loss == 6) {
            reported.add(ids.get(0));
        } else if (loss == 7) {
            return;
        }
        int spoiled = random.nextInt(reported.size());
        if (loss == 0) {
            visitor.replica(REMOTE, VOTER, IN_SYNC);
        }
        for (int id : shuffled(reported)) {
            int kind = spoiled-- == 0 ? loss : -1;
            visitor.shard(id, flaw() ? odd() : "", kind == 1 ? -1 : 0);
            if (kind != 2) {
                visitor.replica(LOCAL, VOTER, IN_SYNC);
                for (int i = 0; i < 4; i++) { // So many that the others alone would allow a restart.
                    visitor.replica(REMOTE, VOTER, IN_SYNC);
                }
                visitor.replica(kind == 3 ? null : REMOTE, kind == 4 ? null : VOTER, kind == 5 ? null : IN_SYNC);
            }
        }
    }

    @Override
    public ClusterState state() {
        if (failure == Failure.CLUSTER_PROVIDER_THROWS) {
            throw new IllegalStateException("the gossip is gone");
        }
        List<Member> members = new ArrayList<>();
        members.add(member("n1", failure == Failure.MEMBER_DOWN ? MemberStatus.DOWN : MemberStatus.UP));
        members.add(member("n2", MemberStatus.UP));
        if (flaw()) {
            members.add(member("n1", MemberStatus.UP));
        }
        if (flaw()) {
            members.add(member("n2", oneOf(MemberStatus.values())));
        }
        if (flaw()) {
            members.add(null);
        }
        return new ClusterState(UniqueAddress.of("n1", 0), flaw() ? null : Optional.empty(), shuffled(members));
    }

    private Member member(String name, MemberStatus status) {
        String url = "http://" + name + ":8080";
        return Member.of(name, 0, status)
                .roles("data", flaw() ? odd() : "index")
                .version(flaw() ? odd() : "1.0")
                .opsUrl(flaw() ? oneOf(odd(), "http://me:" + SECRET + "@n", url + "?key=" + SECRET, url + "0") : url);
    }

    @Override
    public void leave() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void down(NodeAddress address) {
        throw new UnsupportedOperationException();
    }

    private boolean flaw() {
        return spoils && random.nextInt(rarity) == 0;
    }

    private String odd() {
        return oneOf(null, "", "two\nlines", "größe", "\uD800", "x".repeat(300));
    }

    @SafeVarargs
    private <T> T oneOf(T... values) {
        return values[random.nextInt(values.length)];
    }

    private <T> List<T> shuffled(List<T> values) {
        if (flaw()) {
            Collections.shuffle(values, random);
        }
        return values;
    }
}
