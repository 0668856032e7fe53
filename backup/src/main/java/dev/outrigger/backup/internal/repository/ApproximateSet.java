package dev.outrigger.backup.internal.repository;

/**
 * A set of names in at most 8 MiB of memory, whatever their number. Like a Bloom filter, it may take a name for one that it contains, but never
 * misses one. Stores a hash of each name. If there are more than half a million, the set
 * stores every second one only, then every fourth, and so on; of the others it does not know whether it contains them. Used by one thread.
 */
public final class ApproximateSet {

    private static final int MAX_SLOTS = 1 << 20;
    private static final long EMPTY = 0;

    private final long seed;
    private long[] slots = new long[1 << 10];
    private int size;

    /** Only hashes without any of these bits are stored. */
    private long skipped;

    /** @param seed decides which names are left out if there are too many */
    public ApproximateSet(long seed) {
        this.seed = seed;
    }

    public void add(String name) {
        addFingerprint(fingerprint(name));
    }

    /** Adds a name of which only the {@linkplain #fingerprint fingerprint} is known. */
    void addFingerprint(long fingerprint) {
        add(hash(fingerprint));
    }

    private void add(long hash) {
        if ((hash & skipped) != 0) {
            return;
        }
        int slot = slotOf(hash);
        if (slots[slot] == EMPTY) {
            slots[slot] = hash;
            size++;
            if (size > slots.length / 2) {
                makeSpace();
            }
        }
    }

    /** Returns false only if the name was certainly not added. */
    public boolean mayContain(String name) {
        long hash = hash(fingerprint(name));
        return (hash & skipped) != 0 || slots[slotOf(hash)] != EMPTY;
    }

    private void makeSpace() {
        long[] all = slots;
        if (all.length < MAX_SLOTS) {
            slots = new long[2 * all.length];
        } else {
            slots = new long[all.length];
            skipped = 2 * skipped + 1;
        }
        size = 0;
        for (long hash : all) {
            if (hash != EMPTY) {
                add(hash);
            }
        }
    }

    /** Returns the slot that has the hash, or the free slot for it. Uses the high bits, because the low bits decide which hashes are skipped. */
    private int slotOf(long hash) {
        int slot = (int) (hash >>> 32) & (slots.length - 1);
        while (slots[slot] != EMPTY && slots[slot] != hash) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    /** Returns the 64-bit FNV-1a hash of the characters, which is the same for all sets. */
    static long fingerprint(String name) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    /** Mixes the bits as SplitMix64 does. */
    private long hash(long fingerprint) {
        long hash = fingerprint ^ seed;
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        hash ^= hash >>> 31;
        return hash == EMPTY ? 1L << 63 : hash;
    }
}
