package dev.outrigger.shard;

import dev.outrigger.internal.health.ShardNameCheck;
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
 * <p>Most lists have the same names as the one before. Such a list costs one lookup for each shard, and no sorting.
 *
 * <p>Safe for use by any thread. The host is never called under the lock, which guards all fields.
 */
final class ShardNumbering {

    /** By the name of the shard, or by its position among those without a name. */
    private final Map<Object, Slot> slots = new HashMap<>();

    /** The ids of all slots in ascending order. The array is replaced, and never changed. */
    private int[] ids = {};

    /** The names to show, in the order of the ids. The array is replaced, and never changed. */
    private String[] names = {};

    private int nextId;

    /** How many lists have been numbered. Also read without the lock. */
    private volatile long lists;

    ShardNumbering() {}

    /** For tests, which cannot wait for two billion names. */
    ShardNumbering(int firstId) {
        nextId = firstId;
    }

    private static final class Slot {
        final String shownName;
        int id = -1;

        /** The index of the id; negative until the slot has one. */
        int position = -1;

        long lastList;

        Slot(String name) {
            shownName = ShardNameCheck.printable(name);
        }
    }

    /** One list of the host, with each name once and by ascending id. It does not change after it has been returned. */
    static final class Numbered {
        private final int[] ids;
        private final String[] names;
        private final @Nullable NamedShard[] shards;
        private int size;
        private boolean hasNull;

        private Numbered(int[] ids, String[] names) {
            this.ids = ids;
            this.names = names;
            this.shards = new NamedShard[ids.length];
        }

        int size() {
            return size;
        }

        /** Tells whether the host's list had a null, which is left out. */
        boolean hasNull() {
            return hasNull;
        }

        /** Passes the shards to the receiver until it returns false. */
        void forEach(Receiver receiver) {
            for (int i = 0; i < ids.length; i++) {
                NamedShard shard = shards[i];
                if (shard != null && !receiver.accept(ids[i], names[i], shard)) {
                    return;
                }
            }
        }

        private void put(int position, NamedShard shard) {
            NamedShard earlier = shards[position];
            shards[position] = earlier == null ? shard : earlier.repeatedBy(shard);
            size += earlier == null ? 1 : 0;
        }
    }

    @FunctionalInterface
    interface Receiver {
        boolean accept(int id, String shownName, NamedShard shard);
    }

    /**
     * Asks the host for its shards, and numbers them.
     *
     * @throws Exception if the host throws, or returns null
     */
    Numbered read(Callable<? extends Collection<NamedShard>> host) throws Exception {
        long listsBefore = lists;
        Collection<NamedShard> listed = host.call();
        if (listed == null) {
            throw new IllegalStateException("it returns null. A node without shards must return an empty list.");
        }
        return number(listed.toArray(), listsBefore);
    }

    private synchronized Numbered number(@Nullable Object[] listed, long listsBefore) {
        long list = lists + 1;
        lists = list;
        Numbered result = match(listed, list);
        if (result.size == slots.size() && result.size == ids.length) {
            return result;
        }
        // Calls overlap, so this list may be older than one that was numbered meanwhile. The names of that one stay.
        slots.values().removeIf(slot -> slot.lastList <= listsBefore);
        arrange();
        return match(listed, list);
    }

    /** Returns the shards that have an id, and adds a slot for each new name. */
    private Numbered match(@Nullable Object[] listed, long list) {
        Numbered result = new Numbered(ids, names);
        int unnamed = 0;
        for (Object element : listed) {
            if (!(element instanceof NamedShard shard)) {
                result.hasNull = true;
                continue;
            }
            Object key = shard.name.isEmpty() ? unnamed++ : shard.name;
            Slot slot = slots.get(key);
            if (slot == null) {
                slot = new Slot(shard.name);
                slots.put(key, slot);
            }
            slot.lastList = list;
            if (slot.position >= 0) {
                result.put(slot.position, shard);
            }
        }
        return result;
    }

    /** Gives the new slots their ids, in the order of their names, and all slots their positions. */
    private void arrange() {
        List<Slot> all = new ArrayList<>(slots.values());
        all.stream()
                .filter(slot -> slot.position < 0)
                .sorted(Comparator.comparing(slot -> slot.shownName))
                .forEachOrdered(slot -> slot.id = freeId());
        all.sort(Comparator.comparingInt(slot -> slot.id));
        int[] newIds = new int[all.size()];
        String[] newNames = new String[all.size()];
        for (int i = 0;
                i < newIds.length;
                i++) { // Nothing is allocated from here on, so a lack of memory leaves no wrong position.
            Slot slot = all.get(i);
            slot.position = i;
            newIds[i] = slot.id;
            newNames[i] = slot.shownName;
        }
        ids = newIds;
        names = newNames;
    }

    /** Ids begin at 0 again after the highest one, and then skip those in use. */
    private int freeId() {
        while (true) {
            int id = nextId;
            nextId = (id + 1) & Integer.MAX_VALUE;
            if (Arrays.binarySearch(ids, id) < 0) {
                return id;
            }
        }
    }
}
