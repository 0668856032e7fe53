package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Returns the state of this node's replicas. Never blocks. */
final class DivisionViews {

    private final LocalDivisions divisions;
    private final long unreachableAfterMillis;

    /**
     * @param electionTimeout the time without a message from the leader after which an election starts
     */
    DivisionViews(LocalDivisions divisions, Duration electionTimeout) {
        this.divisions = requireNonNull(divisions, "divisions");
        this.unreachableAfterMillis = electionTimeout.multipliedBy(4).toMillis();
    }

    List<DivisionView> all() {
        return divisions.groups().stream().map(this::view).toList();
    }

    private DivisionView view(GroupName group) {
        Optional<RaftServer.Division> division = divisions.anyDivision(group);
        if (division.isEmpty()) {
            return new DivisionView(group, DivisionRole.NONE, absentState(), 0, -1, -1, Optional.empty(), List.of());
        }
        DivisionInfo info = division.get().getInfo();
        DivisionState state = state(group, info.getLifeCycleState());
        if (state == DivisionState.OPENING || state == DivisionState.FAILED || state == DivisionState.CLOSED) {
            return new DivisionView(
                    group, DivisionRole.NONE, state, info.getCurrentTerm(), -1, -1, Optional.empty(), List.of());
        }
        return new DivisionView(
                group,
                role(info.getCurrentRole()),
                state,
                info.getCurrentTerm(),
                division.get().getRaftLog().getLastCommittedIndex(),
                info.getLastAppliedIndex(),
                Optional.ofNullable(info.getLeaderId()).map(RaftPeerId::toString),
                replicas(division.get()));
    }

    private DivisionState absentState() {
        return divisions.phase() == LocalDivisions.Phase.CLOSED ? DivisionState.CLOSED : DivisionState.OPENING;
    }

    private DivisionState state(GroupName group, LifeCycle.State life) {
        if (divisions.phase() == LocalDivisions.Phase.CLOSED) {
            return DivisionState.CLOSED; // Ratis has the same states for a replica that has failed
        }
        return switch (life) {
            case NEW, STARTING -> DivisionState.OPENING;
            case RUNNING ->
                divisions
                                .stateMachine(group)
                                .filter(ReplicaStateMachine::isRepairing)
                                .isPresent()
                        ? DivisionState.REPAIRING
                        : DivisionState.SERVING;
            case PAUSING, PAUSED -> DivisionState.REPAIRING;
            case EXCEPTION, CLOSING, CLOSED -> DivisionState.FAILED;
        };
    }

    private static DivisionRole role(RaftPeerRole role) {
        return switch (role) {
            case LEADER -> DivisionRole.LEADER;
            case CANDIDATE -> DivisionRole.CANDIDATE;
            case FOLLOWER, LISTENER -> DivisionRole.FOLLOWER;
            case UNRECOGNIZED -> DivisionRole.NONE;
        };
    }

    private List<ReplicaView> replicas(RaftServer.Division division) {
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        Map<String, ServerRpcProto> heard = lastContacts(role);
        Map<String, Long> matches = matchIndices(role, division.getInfo().getFollowerMatchIndices());
        matches.put(division.getId().toString(), lastIndex(division));
        List<ReplicaView> replicas = new ArrayList<>();
        for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
            String node = peer.getId().toString();
            ServerRpcProto rpc = heard.get(node);
            boolean reachable = rpc == null || rpc.getLastRpcElapsedTimeMs() <= unreachableAfterMillis;
            Long match = matches.get(node);
            replicas.add(new ReplicaView(
                    node, true, match == null ? OptionalLong.empty() : OptionalLong.of(match), reachable));
        }
        replicas.sort(Comparator.comparing(ReplicaView::node));
        return replicas;
    }

    /** Returns the last contact with each member. A leader has contact with all members, a follower with the leader. */
    private static Map<String, ServerRpcProto> lastContacts(RoleInfoProto role) {
        Map<String, ServerRpcProto> heard = new HashMap<>();
        if (role.hasLeaderInfo()) {
            role.getLeaderInfo().getFollowerInfoList().forEach(rpc -> heard.put(node(rpc), rpc));
        } else if (role.hasFollowerInfo() && role.getFollowerInfo().hasLeaderInfo()) {
            ServerRpcProto leader = role.getFollowerInfo().getLeaderInfo();
            heard.put(node(leader), leader);
        }
        return heard;
    }

    /** Returns the match index of each member. The two lists have the same order, unless the members have just changed. */
    private static Map<String, Long> matchIndices(RoleInfoProto role, long @Nullable [] indices) {
        Map<String, Long> matches = new HashMap<>();
        List<ServerRpcProto> followers = role.getLeaderInfo().getFollowerInfoList();
        if (role.hasLeaderInfo() && indices != null && indices.length == followers.size()) {
            for (int i = 0; i < indices.length; i++) {
                matches.put(node(followers.get(i)), indices[i]);
            }
        }
        return matches;
    }

    private static long lastIndex(RaftServer.Division division) {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        return last == null ? division.getInfo().getLastAppliedIndex() : last.getIndex();
    }

    private static String node(ServerRpcProto rpc) {
        return rpc.getId().getId().toStringUtf8();
    }
}
