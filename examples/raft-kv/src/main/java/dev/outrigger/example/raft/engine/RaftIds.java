package dev.outrigger.example.raft.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** The ids of groups and members in Raft. They are the same on all nodes and never change. */
final class RaftIds {

    private RaftIds() {}

    /** Returns the names of all groups: metadata first, then shards by id. */
    static List<GroupName> groups(int shards) {
        return Stream.concat(
                        Stream.of(GroupName.METADATA),
                        IntStream.range(0, shards).mapToObj(GroupName::ofShard))
                .toList();
    }

    /** Returns the id of a group. It depends on the name of the cluster, so Raft refuses messages from clusters with other names. */
    static RaftGroupId groupId(String cluster, GroupName name) {
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(("outrigger-" + cluster + "/" + name).getBytes(UTF_8)));
    }

    static RaftPeerId peerId(String node) {
        return RaftPeerId.valueOf(node);
    }

    /** Resolves the {@code host:port} of a peer. The result is unresolved if the host is unknown. */
    static InetSocketAddress socketAddress(String endpoint) {
        int colon = endpoint.lastIndexOf(':');
        return new InetSocketAddress(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
    }

    static RaftPeer peer(MemberAddress member) {
        return RaftPeer.newBuilder()
                .setId(peerId(member.id()))
                .setAddress(member.raftEndpoint())
                .build();
    }
}
