package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Sends requests to the leader of a group, without the network if it is on this node. Repeats a request until it is answered or the timeout
 * has passed. The call id stays the same, so that the group executes the request once. Blocks. Safe for use by many threads.
 */
final class Router {

    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final ClientId client = ClientId.randomId();
    private final LocalDivisions divisions;
    private final PeerConnections peers;
    private final RequestSender sender;
    private final Duration timeout;

    Router(LocalDivisions divisions, PeerConnections peers, Duration timeout) {
        this.divisions = requireNonNull(divisions, "divisions");
        this.peers = requireNonNull(peers, "peers");
        this.sender = new RequestSender(divisions, peers);
        this.timeout = requireNonNull(timeout, "timeout");
    }

    /** Returns a router with a shorter timeout. */
    Router withTimeout(Duration shorter) {
        return new Router(divisions, peers, shorter.compareTo(timeout) < 0 ? shorter : timeout);
    }

    /** Creates the request for one attempt. */
    @FunctionalInterface
    interface RequestFactory {

        RaftClientRequest create(ClientId client, RaftPeerId server, long callId, long timeoutMillis);
    }

    /** Executes a command. */
    byte[] write(GroupName group, byte[] command) {
        Message message = Message.valueOf(ByteString.copyFrom(command));
        return unwrapReply(call(group, true, requestFactory(group, RaftClientRequest.writeRequestType(), message)));
    }

    /** Sends a query to the leader. */
    byte[] read(GroupName group, byte kind, byte[] question) {
        Message message = Reply.request(kind, question);
        return unwrapReply(call(group, false, requestFactory(group, RaftClientRequest.readRequestType(), message)));
    }

    /** Waits until this node's replica has all writes that were acknowledged before this call. */
    void catchUp(GroupName group) {
        Message message = Reply.request(QueryType.SYNC, new byte[0]);
        RequestFactory requests = requestFactory(group, RaftClientRequest.readRequestType(), message);
        Deadline deadline = Deadline.after(timeout);
        long callId = CallId.getAndIncrement();
        while (!deadline.isOver()) {
            requireOpen();
            Outcome outcome = sender.sendLocally(
                    requests.create(client, divisions.self(), callId, remaining(deadline)), deadline);
            if (outcome instanceof Outcome.Done) {
                return;
            }
            if (outcome instanceof Outcome.Failed failed) {
                throw new StoreException(Reason.FAILED, group + " failed", failed.cause());
            }
            deadline.sleep(RETRY_DELAY);
        }
        throw new StoreException(Reason.SHARD_UNAVAILABLE, group + ": this node did not catch up in time");
    }

    /** Sends an administrative request to the leader. */
    void administer(GroupName group, RequestFactory requests) {
        call(group, true, requests);
    }

    /** Sends a query to the other members, also if this node considers itself the leader. */
    byte[] readFromPeers(GroupName group, byte[] question) {
        Message message = Reply.request(QueryType.STATE, question);
        Targets others = new Targets(group, true);
        return unwrapReply(
                call(group, others, false, requestFactory(group, RaftClientRequest.readRequestType(), message)));
    }

    /** Returns whether another node counts this one as a member of a group. Nodes that do not answer are left out. */
    boolean isMemberOnPeers(GroupName group) {
        return peers.all().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(divisions.self()))
                .flatMap(id -> fetchMembers(group, id).orElse(List.of()).stream())
                .anyMatch(member -> member.getId().equals(divisions.self()));
    }

    /** Returns the members of a group from one member; empty if it does not answer. */
    Optional<Collection<RaftPeer>> fetchMembers(GroupName group, RaftPeerId member) {
        return sender.fetchMembers(
                new GroupInfoRequest(client, member, divisions.groupId(group), CallId.getAndIncrement()));
    }

    private RequestFactory requestFactory(GroupName group, RaftClientRequest.Type type, Message message) {
        return (id, server, callId, millis) -> RaftClientRequest.newBuilder()
                .setClientId(id)
                .setServerId(server)
                .setGroupId(divisions.groupId(group))
                .setCallId(callId)
                .setMessage(message)
                .setType(type)
                .setTimeoutMs(millis)
                .build();
    }

    private ByteString call(GroupName group, boolean changes, RequestFactory requests) {
        return call(group, new Targets(group, false), changes, requests);
    }

    private ByteString call(GroupName group, Targets targets, boolean changes, RequestFactory requests) {
        Deadline deadline = Deadline.after(timeout);
        long callId = CallId.getAndIncrement();
        boolean uncertain = false;
        while (!deadline.isOver() && !Thread.currentThread().isInterrupted()) {
            requireOpen();
            Optional<RaftPeerId> target = targets.next();
            if (target.isEmpty()) {
                deadline.sleep(RETRY_DELAY);
                continue;
            }
            Outcome outcome = sender.send(requests.create(client, target.get(), callId, remaining(deadline)), deadline);
            if (outcome instanceof Outcome.Done done) {
                return done.answer();
            }
            if (outcome instanceof Outcome.Failed failed) {
                throw new StoreException(Reason.FAILED, group + " failed", failed.cause());
            }
            uncertain |= changes && outcome instanceof Outcome.Unknown;
            targets.onOutcome(outcome);
            deadline.sleep(RETRY_DELAY);
        }
        throw uncertain
                ? new StoreException(Reason.UNCERTAIN, group + ": no answer in time, it may have been done")
                : new StoreException(Reason.SHARD_UNAVAILABLE, group + ": no leader in time");
    }

    private static byte[] unwrapReply(ByteString reply) {
        if (Reply.isDone(reply)) {
            return Reply.answer(reply);
        }
        throw Reply.isLost(reply)
                ? new StoreException(Reason.UNCERTAIN, "it was done, but its answer was lost with who did it")
                : new StoreException(Reason.FAILED, "a replica did not understand it");
    }

    private void requireOpen() {
        switch (divisions.phase()) {
            case OPEN -> {}
            case STARTING -> throw new StoreException(Reason.LOADING, "the node is starting");
            case CLOSED -> throw new StoreException(Reason.CLOSED, "the node is closed");
        }
    }

    private static long remaining(Deadline deadline) {
        return Math.max(1, deadline.remainingMillis());
    }

    /**
     * Selects the member for the next attempt: the leader that the last member or this node has named, or else one member after another.
     */
    private final class Targets {

        private final GroupName group;
        private final boolean peersOnly;
        private Optional<RaftPeerId> suggestedLeader = Optional.empty();
        private int nextPeer;

        Targets(GroupName group, boolean elsewhere) {
            this.group = group;
            this.peersOnly = elsewhere;
        }

        Optional<RaftPeerId> next() {
            Optional<RaftPeerId> target = suggestedLeader.filter(peers::contains);
            suggestedLeader = Optional.empty();
            if (target.isPresent()) {
                return target;
            }
            if (!peersOnly && divisions.isMember(group)) {
                return leader();
            }
            List<RaftPeer> others = peers.all().stream()
                    .filter(peer -> !peer.getId().equals(divisions.self()))
                    .toList();
            return others.isEmpty()
                    ? Optional.empty()
                    : Optional.of(others.get(nextPeer++ % others.size()).getId());
        }

        private Optional<RaftPeerId> leader() {
            Optional<RaftPeerId> leader = divisions.leader(group);
            if (leader.isPresent() && !peers.contains(leader.get())) {
                peers.add(divisions.members(group)); // it joined after this node had started
            }
            return leader.filter(peers::contains);
        }

        void onOutcome(Outcome outcome) {
            if (outcome instanceof Outcome.Rejected rejected) {
                suggestedLeader = rejected.suggestedLeader();
            } else if (outcome instanceof Outcome.Unknown unknown) {
                suggestedLeader = unknown.suggestedLeader();
            }
        }
    }
}
