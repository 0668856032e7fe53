package dev.outrigger.internal.cluster;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/** Shard ids in ascending order, each once, in four bytes each. Unlike a {@link ShardIdSet}, it takes any id. Immutable. */
final class SortedIds extends AbstractList<Integer> implements RandomAccess {

    private final int[] ids;

    /** Sorts the array in place, and may keep it. */
    SortedIds(int[] all) {
        Arrays.sort(all);
        int distinct = 0;
        for (int id : all) {
            if (distinct == 0 || all[distinct - 1] != id) {
                all[distinct++] = id;
            }
        }
        ids = distinct == all.length ? all : Arrays.copyOf(all, distinct);
    }

    static SortedIds of(List<Integer> ids) {
        return ids instanceof SortedIds sorted
                ? sorted
                : new SortedIds(ids.stream().mapToInt(Integer::intValue).toArray());
    }

    @Override
    public Integer get(int index) {
        return ids[index];
    }

    @Override
    public int size() {
        return ids.length;
    }
}
