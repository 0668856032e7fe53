package dev.outrigger.cluster;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.ShardNameCheck;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The shards of one type on one member. Immutable.
 *
 * @param shards sorted by id, each once; empty if the member has none. Negative ids and nulls are left out
 * @param names the names of these shards by id, as far as they have names
 */
public record ShardRegion(NodeAddress address, List<Integer> shards, Map<Integer, String> names) {

    public ShardRegion {
        requireNonNull(address, "address");
        shards = shards.stream()
                .filter(id -> id != null && id >= 0)
                .distinct()
                .sorted()
                .toList();
        names = validNames(shards, names);
    }

    /** Creates a region whose shards have no names. */
    public ShardRegion(NodeAddress address, List<Integer> shards) {
        this(address, shards, Map.of());
    }

    /**
     * Returns a region.
     *
     * @throws IllegalArgumentException if the address is not valid
     */
    public static ShardRegion of(String address, List<Integer> shards) {
        return new ShardRegion(new NodeAddress(address), shards);
    }

    /**
     * Returns this region with names for its shards, such as {@code orders-3}.
     *
     * @param newNames by the id of the shard. Names of other shards are ignored, and so are names that are empty, longer
     *     than 256 characters or contain control characters
     */
    public ShardRegion withNames(Map<Integer, String> newNames) {
        return new ShardRegion(address, shards, newNames);
    }

    private static Map<Integer, String> validNames(List<Integer> shards, Map<Integer, String> names) {
        if (names.isEmpty()) {
            return Map.of();
        }
        Map<Integer, String> valid = new TreeMap<>();
        for (int shard : shards) {
            String name = ShardNameCheck.validOrNone(names.get(shard));
            if (!name.isEmpty()) {
                valid.put(shard, name);
            }
        }
        return Collections.unmodifiableMap(valid);
    }
}
