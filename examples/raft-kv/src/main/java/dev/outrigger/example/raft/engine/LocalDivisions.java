package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.ReplicatedState;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The replicas of this node. Safe for use by many threads. Methods that only return something never block. */
final class LocalDivisions {

    private static final Logger LOG = LoggerFactory.getLogger(LocalDivisions.class);

    private final String cluster;
    private final RaftPeerId self;
    private final List<GroupName> groups;
    private final Map<GroupName, ReplicaStateMachine> stateMachines = new ConcurrentHashMap<>();
    private final Map<GroupName, RaftServer.Division> divisions = new ConcurrentHashMap<>();
    private volatile Optional<RaftServer> server = Optional.empty();
    private volatile Phase phase = Phase.STARTING;

    /**
     * @param cluster the name of the cluster
     * @param groups all groups of the cluster
     */
    LocalDivisions(String cluster, RaftPeerId self, List<GroupName> groups) {
        this.cluster = requireNonNull(cluster, "cluster");
        this.self = requireNonNull(self, "self");
        this.groups = List.copyOf(groups);
    }

    /** The phases of the engine. */
    enum Phase {
        STARTING,
        OPEN,
        CLOSED
    }

    RaftPeerId self() {
        return self;
    }

    List<GroupName> groups() {
        return groups;
    }

    RaftGroupId groupId(GroupName group) {
        return RaftIds.groupId(cluster, group);
    }

    /** Returns the name of the group with an id; empty if this cluster has none. */
    Optional<GroupName> groupName(RaftGroupId id) {
        return groups.stream().filter(group -> groupId(group).equals(id)).findFirst();
    }

    Phase phase() {
        return phase;
    }

    void add(ReplicaStateMachine machine) {
        stateMachines.put(machine.group(), machine);
    }

    /** Sets the Raft server, which is closed together with this object. */
    void setServer(RaftServer made) {
        server = Optional.of(made);
    }

    /**
     * Opens a replica if it is not open, and creates it if it does not exist.
     *
     * @param members the members of the group until its log names others
     */
    void open(GroupName group, Collection<RaftPeer> members) throws IOException {
        if (divisions.containsKey(group)) {
            return;
        }
        RaftServer running = server.orElseThrow();
        RaftGroup definition = RaftGroup.valueOf(groupId(group), members);
        RaftClientReply reply = running.groupManagement(
                GroupManagementRequest.newAdd(ClientId.randomId(), self, CallId.getAndIncrement(), definition, false));
        if (!reply.isSuccess()) {
            throw new IOException("the replica of " + group + " cannot be opened", reply.getException());
        }
        divisions.put(group, running.getDivision(groupId(group)));
    }

    /** Closes a replica and deletes its data. */
    void remove(GroupName group) throws IOException {
        ReplicaStateMachine machine = stateMachines.remove(group);
        if (machine != null) {
            machine.stop();
        }
        if (divisions.remove(group) != null) {
            server.orElseThrow()
                    .groupManagement(GroupManagementRequest.newRemove(
                            ClientId.randomId(), self, CallId.getAndIncrement(), groupId(group), true, false));
        }
        if (machine != null) {
            machine.replicaDirectory().delete();
        }
    }

    void markOpen() {
        phase = Phase.OPEN;
    }

    /** Ends all waiting calls. From now on nothing is applied and no request is accepted. */
    void stop() {
        phase = Phase.CLOSED;
        stateMachines.values().forEach(ReplicaStateMachine::stop);
    }

    /** Closes all replicas. */
    void close() {
        try {
            if (server.isPresent()) {
                server.get().close();
            }
        } catch (IOException e) {
            LOG.warn("The Raft server failed to close", e);
        }
        stateMachines.values().forEach(ReplicaStateMachine::close);
    }

    /** Submits a request to this node's replica of its group. */
    CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
        try {
            return RequestDispatcher.submit(server.orElseThrow(), request);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns a replica if it is running. */
    Optional<RaftServer.Division> division(GroupName group) {
        return Optional.ofNullable(divisions.get(group)).filter(LocalDivisions::isRunning);
    }

    /** Returns a replica in any state. */
    Optional<RaftServer.Division> anyDivision(GroupName group) {
        return Optional.ofNullable(divisions.get(group));
    }

    /** Returns whether a replica was closed. Raft closes those of a member that the others have removed. */
    boolean isClosed(GroupName group) {
        return anyDivision(group)
                .filter(division -> division.getInfo().getLifeCycleState().isClosingOrClosed())
                .isPresent();
    }

    Optional<ReplicaStateMachine> stateMachine(GroupName group) {
        return Optional.ofNullable(stateMachines.get(group));
    }

    Optional<ReplicatedState> state(GroupName group) {
        return stateMachine(group).flatMap(ReplicaStateMachine::state);
    }

    /** Returns whether this node is a member of a group, as far as it knows. */
    boolean isMember(GroupName group) {
        return division(group)
                .filter(division -> division.getRaftConf().getPeer(self) != null)
                .isPresent();
    }

    /** Returns the leader of a group, as far as this node knows. */
    Optional<RaftPeerId> leader(GroupName group) {
        return division(group).map(division -> division.getInfo().getLeaderId());
    }

    boolean isLeader(GroupName group) {
        return division(group).filter(division -> division.getInfo().isLeader()).isPresent();
    }

    /** Returns the members of a group, as far as this node knows them. */
    Collection<RaftPeer> members(GroupName group) {
        return division(group)
                .map(division -> division.getRaftConf().getAllPeers())
                .orElse(List.of());
    }

    private static boolean isRunning(RaftServer.Division division) {
        return division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING;
    }
}
