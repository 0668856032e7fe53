package dev.outrigger.internal.cluster;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;

/**
 * A set of shard names that members can exchange and count, whatever the length of the names. It keeps a 64-bit hash of each name. Among a
 * million names, two have the same hash with a probability of about 1 in 37 million. Immutable.
 */
public final class ShardNameSet {

    /** How many names a member tells at most. Their text takes about half of {@link MemberSummary#MAX_BYTES}. */
    static final int MAX_PER_MEMBER = 32_768;

    static final ShardNameSet NONE = new ShardNameSet(new long[0]);

    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** Ascending, and each once. */
    private final long[] hashes;

    /** Sorts the array in place. */
    private ShardNameSet(long[] all) {
        Arrays.sort(all);
        int distinct = 0;
        for (long hash : all) {
            if (distinct == 0 || all[distinct - 1] != hash) {
                all[distinct++] = hash;
            }
        }
        hashes = distinct == all.length ? all : Arrays.copyOf(all, distinct);
    }

    static ShardNameSet of(Collection<String> names) {
        return new ShardNameSet(names.stream().mapToLong(ShardNameSet::hash).toArray());
    }

    static ShardNameSet union(List<ShardNameSet> sets) {
        LongBuffer all =
                LongBuffer.allocate(sets.stream().mapToInt(ShardNameSet::count).sum());
        sets.forEach(set -> all.put(set.hashes));
        return new ShardNameSet(all.array());
    }

    /**
     * Reads the text of a set.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static ShardNameSet parse(String text) {
        byte[] bytes = Base64.getDecoder().decode(text);
        if (bytes.length % Long.BYTES != 0) {
            throw new IllegalArgumentException("name_hashes: not usable (expected: 8 bytes for each name)");
        }
        long[] all = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).asLongBuffer().get(all);
        return new ShardNameSet(all);
    }

    /** FNV-1a over the UTF-16 units. It must not change, since members of different versions compare the results. */
    private static long hash(String name) {
        long hash = FNV_OFFSET_BASIS;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        return hash;
    }

    int count() {
        return hashes.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ShardNameSet that && Arrays.equals(that.hashes, hashes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(hashes);
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        ByteBuffer bytes = ByteBuffer.allocate(hashes.length * Long.BYTES);
        bytes.asLongBuffer().put(hashes);
        return Base64.getEncoder().encodeToString(bytes.array());
    }
}
