package dev.outrigger.example.raft.observe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import dev.outrigger.cluster.UniqueAddress;
import dev.outrigger.example.raft.engine.DivisionRole;
import dev.outrigger.example.raft.engine.DivisionState;
import dev.outrigger.example.raft.engine.DivisionView;
import dev.outrigger.example.raft.engine.GroupName;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.example.raft.engine.MemberView;
import dev.outrigger.example.raft.engine.RaftEngine;
import dev.outrigger.shard.ReplicaState;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Shows the members of the metadata group to the sidecar, as this node knows them. Never blocks.
 *
 * <p>The address of a member is its id. A member is unreachable if the leader of the metadata group cannot reach it. While this node knows
 * of no leader, all other members count as unreachable.
 */
final class RaftClusterProvider implements ClusterProvider {

    private static final String TYPE = "kv";

    private final RaftEngine engine;
    private final MemberAddress self;
    private final ReplicaReports reports;
    private final LeaderTracker leaderTracker;
    private final MemberInfo memberInfo;
    private volatile boolean left;
    private volatile Optional<ClusterState> lastState = Optional.empty();

    RaftClusterProvider(
            RaftEngine engine, MemberAddress self, ReplicaReports reports, LeaderTracker leaders, MemberInfo facts) {
        this.engine = requireNonNull(engine, "engine");
        this.self = requireNonNull(self, "self");
        this.reports = requireNonNull(reports, "reports");
        this.leaderTracker = requireNonNull(leaders, "leaders");
        this.memberInfo = requireNonNull(facts, "facts");
    }

    /**
     * Information about the members that the cluster does not store.
     *
     * @param scheme the URL scheme of the sidecars: {@code http} or {@code https}
     * @param version the version of this node; those of the others are unknown
     */
    record MemberInfo(String scheme, String version) {

        MemberInfo {
            requireNonNull(scheme, "scheme");
            requireNonNull(version, "version");
        }
    }

    @Override
    public ClusterState state() {
        ClusterState state = readState();
        // A node that stops can no longer read the members, and would take itself for a new one.
        boolean stops =
                metadata().filter(view -> view.state() == DivisionState.CLOSED).isPresent();
        if (stops && !isRemoved()) {
            return lastState.orElse(state);
        }
        lastState = Optional.of(state);
        return state;
    }

    private ClusterState readState() {
        Optional<DivisionView> metadata = metadata();
        List<Member> members = new ArrayList<>();
        for (MemberView view : engine.membership().members()) {
            members.add(member(view.address(), view.uid(), status(view, metadata)));
        }
        Member own = members.stream()
                .filter(member -> member.address().value().equals(self.id()))
                .findFirst()
                .orElseGet(() -> member(self, 0, isRemoved() ? MemberStatus.REMOVED : MemberStatus.JOINING));
        if (!members.contains(own)) {
            members.add(own);
        }
        Optional<NodeAddress> leader = metadata.flatMap(DivisionView::leader).map(NodeAddress::new);
        return new ClusterState(own.uniqueAddress(), leader, members);
    }

    private boolean isRemoved() {
        return left || engine.membership().isRemoved();
    }

    private Optional<DivisionView> metadata() {
        return engine.divisions().stream()
                .filter(view -> view.group().equals(GroupName.METADATA))
                .findFirst();
    }

    private Member member(MemberAddress address, long uid, MemberStatus status) {
        boolean here = address.id().equals(self.id());
        URI opsUrl = URI.create(memberInfo.scheme() + "://" + address.host() + ":" + address.opsPort());
        return new Member(
                UniqueAddress.of(address.id(), uid),
                status,
                new TreeSet<>(Set.of("data")),
                here ? Optional.of(memberInfo.version()) : Optional.empty(),
                Optional.of(opsUrl));
    }

    private MemberStatus status(MemberView member, Optional<DivisionView> metadata) {
        boolean here = member.address().id().equals(self.id());
        return switch (member.state()) {
            case JOINING -> MemberStatus.JOINING;
            case LEAVING -> MemberStatus.LEAVING;
            case DOWN -> member.groups() > 0 ? MemberStatus.DOWN : MemberStatus.REMOVED;
            case UP ->
                here || isReachable(member.address().id(), metadata) ? MemberStatus.UP : MemberStatus.UNREACHABLE;
        };
    }

    private boolean isReachable(String node, Optional<DivisionView> metadata) {
        if (metadata.isEmpty() || leaderTracker.isLeaderless(GroupName.METADATA)) {
            return false;
        }
        boolean leads = metadata.get().role() == DivisionRole.LEADER;
        boolean missedHere = metadata.get().replicas().stream()
                .filter(replica -> replica.node().equals(node))
                .anyMatch(replica -> !replica.reachable());
        boolean missedByLeader = !leads
                && reports.report(metadata.get())
                        .map(report -> report.replicas().get(node))
                        .filter(state -> state == ReplicaState.OFFLINE)
                        .isPresent();
        return !missedHere && !missedByLeader;
    }

    @Override
    public Set<String> shardTypes() {
        return Set.of(TYPE);
    }

    /** Returns the shards of each leader, as far as this node knows. */
    @Override
    public List<ShardRegion> shardRegions(String type) {
        List<DivisionView> divisions = engine.divisions();
        return state().members().stream()
                .filter(member -> !member.status().isGone())
                .map(member ->
                        new ShardRegion(member.address(), ledBy(member.address().value(), divisions)))
                .toList();
    }

    private static List<Integer> ledBy(String node, List<DivisionView> divisions) {
        return divisions.stream()
                .filter(view -> view.leader().equals(Optional.of(node)))
                .flatMap(view -> view.group().shard().stream().boxed())
                .toList();
    }

    @Override
    public void leave() {
        engine.membership().leave();
        left = true;
    }

    @Override
    public void down(NodeAddress address) {
        engine.membership().down(address.value());
    }
}
