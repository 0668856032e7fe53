package dev.outrigger.example.raft.engine;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All members seen so far, and the connections to them. Safe for use by many threads. */
final class PeerConnections implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final RaftClientRpc rpc;
    private final Map<RaftPeerId, RaftPeer> peers = new ConcurrentHashMap<>();
    private final Map<RaftPeerId, Long> connections = new ConcurrentHashMap<>();

    PeerConnections(RaftClientRpc rpc) {
        this.rpc = rpc;
    }

    RaftClientRpc rpc() {
        return rpc;
    }

    void add(Collection<RaftPeer> others) {
        for (RaftPeer peer : others) {
            if (peers.putIfAbsent(peer.getId(), peer) == null) {
                rpc.addRaftPeers(List.of(peer));
            }
        }
    }

    boolean contains(RaftPeerId id) {
        return peers.containsKey(id);
    }

    /** Returns the {@code host:port} of a peer: the first that was added, as in Raft. */
    Optional<String> endpoint(RaftPeerId id) {
        return Optional.ofNullable(peers.get(id)).map(RaftPeer::getAddress);
    }

    /** Returns the peers, sorted by id. */
    List<RaftPeer> all() {
        return peers.values().stream()
                .sorted((a, b) -> a.getId().toString().compareTo(b.getId().toString()))
                .toList();
    }

    /** Returns the number of the current connection, for {@link #reconnect}. */
    long connectionNumber(RaftPeerId id) {
        return connections.getOrDefault(id, 0L);
    }

    /** Replaces a failed connection, unless another thread has replaced it already. */
    synchronized void reconnect(RaftPeerId id, long failed, Throwable cause) {
        if (connectionNumber(id) == failed) {
            connections.put(id, failed + 1);
            rpc.handleException(id, cause, true);
        }
    }

    @Override
    public void close() {
        try {
            rpc.close();
        } catch (IOException e) {
            LOG.warn("The connections to the other members failed to close", e);
        }
    }
}
