package dev.outrigger.shard;

import dev.outrigger.shard.internal.ShardNameCheck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Gives each named shard an id, and forgets the name when the host no longer lists it. A new name gets the next id and not a freed one, so that
 * neither a client nor the counter of arrivals takes it for the shard that has left.
 *
 * <p>Safe for use by any thread. The host is never called under the lock.
 */
final class ShardNumbering {

    /** By the name of the shard, or by its position among those without a name. Guarded by this. */
    private final Map<Object, Slot> slots = new HashMap<>();

    /** The same slots, by ascending id. Guarded by this. */
    private final List<Slot> ordered = new ArrayList<>();

    /** Guarded by this. */
    private int nextId;

    /** How many lists have been numbered. Written under the lock. */
    private volatile long lists;

    ShardNumbering() {}

    /** For tests, which cannot wait for two billion names. */
    ShardNumbering(int firstId) {
        nextId = firstId;
    }

    /** A name that has an id. Key, name and id never change once it is in {@link #ordered}; the rest is guarded by the numbering. */
    private static final class Slot {
        final Object key;
        final String shownName;
        int id;
        long lastList;
        NamedShard shard;

        Slot(Object key, NamedShard shard) {
            this.key = key;
            this.shownName = ShardNameCheck.printable(shard.name);
            this.shard = shard;
        }
    }

    /** One list of the host, with each name once and by ascending id. Immutable. */
    static final class Numbered {
        private final Slot[] slots;
        private final NamedShard[] shards;
        private int size;
        private boolean hasNull;

        private Numbered(int capacity) {
            slots = new Slot[capacity];
            shards = new NamedShard[capacity];
        }

        int size() {
            return size;
        }

        /** Tells whether the host's list had a null, which is left out. */
        boolean hasNull() {
            return hasNull;
        }

        int id(int position) {
            return slots[position].id;
        }

        String name(int position) {
            return slots[position].shownName;
        }

        NamedShard shard(int position) {
            return shards[position];
        }
    }

    /**
     * Asks the host for its shards, and numbers them.
     *
     * @throws Exception if the host throws, or returns null
     */
    Numbered read(Callable<? extends @Nullable Collection<NamedShard>> host) throws Exception {
        long listsBefore = lists;
        Collection<NamedShard> listed = host.call();
        if (listed == null) {
            throw new IllegalStateException("it returns null. A node without shards must return an empty list.");
        }
        return number(listed.toArray(), listsBefore);
    }

    /** @param listsBefore a name in a later list is kept, because calls overlap and this list may be older than that one */
    private synchronized Numbered number(@Nullable Object[] listed, long listsBefore) {
        long list = lists + 1;
        lists = list;
        Numbered result = new Numbered(listed.length);
        List<Slot> arrived = new ArrayList<>();
        int unnamed = 0;
        try {
            for (Object element : listed) {
                if (element instanceof NamedShard shard) {
                    record(shard.name.isEmpty() ? unnamed++ : shard.name, shard, list, arrived);
                } else {
                    result.hasNull = true;
                }
            }
            assignIds(arrived);
        } catch (OutOfMemoryError e) { // A name that is only half registered would never be listed.
            slots.clear();
            ordered.clear();
            throw e;
        }
        ordered.removeIf(slot -> slot.lastList <= listsBefore && slots.remove(slot.key, slot));
        for (Slot slot : ordered) {
            if (slot.lastList == list) {
                result.slots[result.size] = slot;
                result.shards[result.size++] = slot.shard;
            }
        }
        return result;
    }

    private void record(Object key, NamedShard shard, long list, List<Slot> arrived) {
        Slot slot = slots.get(key);
        if (slot == null) {
            slot = new Slot(key, shard);
            slots.put(key, slot);
            arrived.add(slot);
        }
        slot.shard = slot.lastList == list ? slot.shard.repeatedBy(shard) : shard;
        slot.lastList = list;
    }

    /** Ids begin at 0 again after the highest one, and then skip those in use. */
    private void assignIds(List<Slot> arrived) {
        if (arrived.isEmpty()) {
            return;
        }
        int[] used = ordered.stream().mapToInt(slot -> slot.id).toArray();
        arrived.sort(Comparator.comparing(slot -> slot.shownName));
        for (Slot slot : arrived) {
            do {
                slot.id = nextId;
                nextId = (nextId + 1) & Integer.MAX_VALUE;
            } while (Arrays.binarySearch(used, slot.id) >= 0);
        }
        ordered.addAll(arrived);
        ordered.sort(Comparator.comparingInt(slot -> slot.id));
    }
}
