package dev.outrigger.internal.cluster;

import java.util.BitSet;
import java.util.List;

/** A set of shard ids. Its text consists of ids and ranges in ascending order: {@code 0-41,50}. Immutable. */
public final class ShardIdSet {

    /** The highest allowed id. It limits a set to 128 KiB. */
    static final int MAX_ID = (1 << 20) - 1;

    public static final ShardIdSet NONE = new ShardIdSet(new BitSet());

    private final BitSet ids;

    private ShardIdSet(BitSet ids) {
        this.ids = ids;
    }

    /** Returns a copy of a set. */
    static ShardIdSet of(BitSet ids) {
        return new ShardIdSet((BitSet) ids.clone());
    }

    /** Returns all ids below a number. */
    static ShardIdSet below(int end) {
        BitSet all = new BitSet();
        all.set(0, end);
        return new ShardIdSet(all);
    }

    /**
     * Reads the text of a set.
     *
     * @throws IllegalArgumentException if it is malformed, not in ascending order, or has an id that is too high
     */
    public static ShardIdSet parse(String text) {
        BitSet ids = new BitSet();
        if (text.isEmpty()) {
            return NONE;
        }
        for (String range : text.split(",", -1)) {
            int dash = range.indexOf('-');
            int first = Integer.parseInt(dash < 0 ? range : range.substring(0, dash));
            int last = dash < 0 ? first : Integer.parseInt(range.substring(dash + 1));
            // Each id is set once at most, so that a short text cannot cause much work.
            if (first < ids.length() || last < first || last > MAX_ID) {
                throw new IllegalArgumentException("shards: not usable (expected: ascending ids up to " + MAX_ID + ")");
            }
            ids.set(first, last + 1);
        }
        return new ShardIdSet(ids);
    }

    /** Returns the ids that are in this set or in the other one. */
    ShardIdSet plus(ShardIdSet other) {
        BitSet result = (BitSet) ids.clone();
        result.or(other.ids);
        return new ShardIdSet(result);
    }

    /** Returns the ids of this set that are not in the other one. */
    ShardIdSet minus(ShardIdSet other) {
        BitSet result = (BitSet) ids.clone();
        result.andNot(other.ids);
        return new ShardIdSet(result);
    }

    /** Returns the ids that are in both sets. */
    ShardIdSet and(ShardIdSet other) {
        BitSet result = (BitSet) ids.clone();
        result.and(other.ids);
        return new ShardIdSet(result);
    }

    boolean contains(int id) {
        return ids.get(id);
    }

    public int count() {
        return ids.cardinality();
    }

    /** Returns "1 shard" or "4 shards". */
    public static String describeCount(int count) {
        return count == 1 ? "1 shard" : count + " shards";
    }

    public boolean isEmpty() {
        return ids.isEmpty();
    }

    /** Returns the lowest ids. */
    public List<Integer> first(int limit) {
        return ids.stream().limit(limit).boxed().toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ShardIdSet that && that.ids.equals(ids);
    }

    @Override
    public int hashCode() {
        return ids.hashCode();
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int first = ids.nextSetBit(0); first >= 0; ) {
            int end = ids.nextClearBit(first);
            text.append(text.isEmpty() ? "" : ",").append(first);
            if (end - first > 1) {
                text.append('-').append(end - 1);
            }
            first = ids.nextSetBit(end);
        }
        return text.toString();
    }
}
