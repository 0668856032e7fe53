package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Changes the members and the leader of a group. Every method blocks, and throws the exceptions of {@link Router}. */
final class GroupAdmin {

    private final Router router;
    private final LocalDivisions divisions;
    private final Router transfers;

    GroupAdmin(Router router, LocalDivisions divisions, Duration electionTimeout) {
        this.router = requireNonNull(router, "router");
        this.divisions = requireNonNull(divisions, "divisions");
        // A group refuses writes during a transfer, so all attempts must end before a waiting write times out.
        this.transfers = router.withTimeout(electionTimeout.multipliedBy(4));
    }

    /** Adds a waiting member to a group when it has caught up with the log. */
    void add(GroupName group, RaftPeer peer) {
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInNewConf(List.of(peer))
                .setMode(SetConfigurationRequest.Mode.ADD)
                .build();
        setConfiguration(group, arguments);
    }

    /** Removes a member from a group. Does nothing if it is not a member. */
    void remove(GroupName group, RaftPeerId member) {
        Collection<RaftPeer> current = currentMembers(group);
        if (current.stream().noneMatch(peer -> peer.getId().equals(member))) {
            return;
        }
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInCurrentConf(List.copyOf(current))
                .setServersInNewConf(current.stream()
                        .filter(peer -> !peer.getId().equals(member))
                        .toList())
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .build();
        setConfiguration(group, arguments);
    }

    /** Returns whether another node counts this one as a member of a group. */
    boolean isMemberOnPeers(GroupName group) {
        return router.isMemberOnPeers(group);
    }

    /** Returns the members of a group from its leader, or from this node if the leader does not answer. */
    private Collection<RaftPeer> currentMembers(GroupName group) {
        Optional<RaftPeerId> leader = divisions.leader(group).filter(id -> !id.equals(divisions.self()));
        return leader.flatMap(id -> router.fetchMembers(group, id)).orElseGet(() -> divisions.members(group));
    }

    /** Transfers the leadership of a group to another member. Does nothing if this node is not the leader or is the only member. */
    void transferLeadership(GroupName group) {
        Optional<RaftPeerId> successor = successor(group);
        if (!divisions.isLeader(group) || successor.isEmpty()) {
            return;
        }
        try {
            transfers.administer(
                    group,
                    (client, server, callId, millis) -> new TransferLeadershipRequest(
                            client, server, divisions.groupId(group), callId, successor.get(), millis));
        } catch (StoreException e) {
            // If the successor refuses the connection, Ratis 3.3.0 may go on refusing writes until the next election.
            stepDown(group);
            throw e;
        }
    }

    /** Causes an election if this node is the leader. */
    private void stepDown(GroupName group) {
        if (divisions.isLeader(group)) {
            transfers.administer(
                    group,
                    (client, server, callId, millis) -> new TransferLeadershipRequest(
                            client, divisions.self(), divisions.groupId(group), callId, null, millis));
        }
    }

    /**
     * Returns the follower with the most complete log. Any other one would have to catch up first, and the group would be unavailable
     * meanwhile.
     */
    private Optional<RaftPeerId> successor(GroupName group) {
        return divisions.division(group).map(RaftServer.Division::getInfo).flatMap(GroupAdmin::mostCaughtUp);
    }

    private static Optional<RaftPeerId> mostCaughtUp(DivisionInfo division) {
        List<ServerRpcProto> followers =
                division.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long @Nullable [] matches = division.getFollowerMatchIndices();
        if (matches == null) {
            return Optional.empty(); // this node is no longer the leader
        }
        return IntStream.range(0, Math.min(followers.size(), matches.length))
                .boxed()
                .max(Comparator.comparingLong(follower -> matches[follower]))
                .map(follower ->
                        RaftPeerId.valueOf(followers.get(follower).getId().getId()));
    }

    private void setConfiguration(GroupName group, SetConfigurationRequest.Arguments arguments) {
        router.administer(
                group,
                (client, server, callId, millis) ->
                        new SetConfigurationRequest(client, server, divisions.groupId(group), callId, arguments));
    }
}
