package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.cluster.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Identifies the members that had a replica of a shard when it was backed up. It is a short hash of their addresses, since the size of a manifest
 * limits the number of shards.
 */
public record ReplicaDigest(String hex) {

    private static final int DIGITS = 8;

    public static ReplicaDigest of(Set<NodeAddress> replicas) {
        String addresses = replicas.stream().map(NodeAddress::value).sorted().collect(Collectors.joining("\n"));
        return new ReplicaDigest(
                Sha256.of(addresses.getBytes(StandardCharsets.UTF_8)).hex().substring(0, DIGITS));
    }
}
