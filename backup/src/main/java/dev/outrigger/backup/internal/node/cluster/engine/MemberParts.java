package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The placement of the only table, which has one shard for each member. The shards are numbered in the order of the members' names. Immutable. */
public final class MemberParts implements ShardPlacement {

    static final TableName TABLE = new TableName("data");

    private final NodeAddress self;
    private final SortedMap<NodeAddress, URI> members = new TreeMap<>();
    private final List<NodeAddress> owners;
    private final boolean rebalances;

    /** @throws IllegalArgumentException if a name or a URL is malformed, or this member is not listed */
    public MemberParts(String self, Map<String, String> sidecars, boolean rebalances) {
        if (!sidecars.containsKey(self)) {
            throw new IllegalArgumentException(
                    "self: '" + self + "' (expected: one of the members " + sidecars.keySet() + ")");
        }
        sidecars.forEach((name, url) -> members.put(new NodeAddress(name), parse(name, url)));
        this.self = new NodeAddress(self);
        this.owners = List.copyOf(members.keySet());
        this.rebalances = rebalances;
    }

    private static URI parse(String member, String url) {
        if (!url.startsWith("http://") && !url.startsWith("https://")) {
            throw new IllegalArgumentException(
                    "sidecar of " + member + ": not usable (expected: a URL such as http://10.0.0.1:8080)");
        }
        return URI.create(url);
    }

    int ownShard() {
        return owners.indexOf(self);
    }

    /** Returns the members by the ids of their shards. */
    List<NodeAddress> owners() {
        return owners;
    }

    @Override
    public NodeAddress self() {
        return self;
    }

    @Override
    public Map<NodeAddress, URI> members() {
        return Collections.unmodifiableMap(members);
    }

    @Override
    public List<TableName> tables() {
        return List.of(TABLE);
    }

    @Override
    public Set<Integer> shards(TableName table) {
        return table.equals(TABLE) ? IntStream.range(0, owners.size()).boxed().collect(Collectors.toSet()) : Set.of();
    }

    @Override
    public Optional<NodeAddress> leader(TableName table, int shard) {
        return table.equals(TABLE) && shard < owners.size() ? Optional.of(owners.get(shard)) : Optional.empty();
    }

    @Override
    public Set<NodeAddress> replicas(TableName table, int shard) {
        return leader(table, shard).map(Set::of).orElse(Set.of());
    }

    @Override
    public Set<NodeAddress> holders(TableName table, int shard) {
        return rebalances ? Set.copyOf(owners) : replicas(table, shard);
    }
}
