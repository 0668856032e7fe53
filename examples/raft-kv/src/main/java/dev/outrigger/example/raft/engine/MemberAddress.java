package dev.outrigger.example.raft.engine;

import java.util.regex.Pattern;

/**
 * The address of a member. The host and the Raft port of an id must not change: the other members would not notice.
 *
 * @param id the permanent name of the member: 1 to 32 letters, digits and {@code -}
 * @param host the host of all its ports
 * @param raftPort the port for Raft messages between members
 * @param respPort the port for clients
 * @param opsPort the port of the sidecar
 */
public record MemberAddress(String id, String host, int raftPort, int respPort, int opsPort) {

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9-]{1,32}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]{1,253}");
    private static final int HIGHEST_PORT = 65_535;

    /**
     * @throws IllegalArgumentException if the id, the host or a port is invalid
     */
    public MemberAddress {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("id: '" + id + "' (expected: " + ID + ")");
        }
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException("host: '" + host + "' (expected: a name or an IPv4 address)");
        }
        requirePort("raftPort", raftPort);
        requirePort("respPort", respPort);
        requirePort("opsPort", opsPort);
    }

    /** Returns {@code host:port} for Raft messages. */
    String raftEndpoint() {
        return host + ":" + raftPort;
    }

    /** Returns whether {@code host:port} is the address for Raft messages, perhaps under another name of the host. */
    boolean isAt(String endpoint) {
        return RaftIds.socketAddress(endpoint).equals(RaftIds.socketAddress(raftEndpoint()));
    }

    /** Returns the message for a member that the others know at another address. */
    String movedFrom(String endpoint) {
        return id + " has the address " + raftEndpoint() + ", but the other members look for it at " + endpoint + "."
                + " Start it there, or start a node with another name and --join. POST /cluster/down on another member"
                + " removes the former one.";
    }

    private static void requirePort(String name, int port) {
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException(name + ": " + port + " (expected: 1 to " + HIGHEST_PORT + ")");
        }
    }
}
