package dev.outrigger.backup.internal.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.store.StoredObject;
import java.util.HexFormat;
import java.util.OptionalLong;

/**
 * The table of the {@link BackupCache}, which has a number for each version of a stored object, in at most 4 MiB. When it is full,
 * it starts again empty, since it cannot tell which versions still exist. Safe for use by many threads.
 */
public final class ObjectVersionMap {

    static final int MAX_VERSIONS = 200_000;
    private static final int FIRST_SLOTS = 64;
    private static final long FREE = 0;

    private long[] keys = new long[FIRST_SLOTS]; // guarded by this
    private long[] values = new long[FIRST_SLOTS]; // guarded by this
    private int size; // guarded by this

    /** Identifies a version of an object by a hash, which is never 0. */
    public record Key(long hash) {

        /**
         * Returns the key of an object as it was listed.
         *
         * @param scope the location, and whatever else must stay the same
         */
        static Key of(String scope, StoredObject object) {
            // The name counts too: on S3, objects with the same content have the same version.
            String text = scope + '\n' + object.name() + '\n' + object.version();
            return new Key(HexFormat.fromHexDigitsToLong(
                            Sha256.of(text.getBytes(UTF_8)).hex(), 0, 16)
                    | Long.MIN_VALUE);
        }
    }

    /** Returns the number for a version, if it is remembered. */
    synchronized OptionalLong get(Key key) {
        int slot = slotOf(key.hash());
        return keys[slot] == FREE ? OptionalLong.empty() : OptionalLong.of(values[slot]);
    }

    synchronized void put(Key key, long value) {
        if (get(key).isEmpty()) {
            makeSpace();
            size++;
        }
        set(key.hash(), value);
    }

    private void makeSpace() {
        if (size == MAX_VERSIONS) {
            allocate(FIRST_SLOTS);
            size = 0;
        } else if (size >= keys.length / 5 * 4) {
            long[] oldKeys = keys;
            long[] oldValues = values;
            allocate(2 * oldKeys.length);
            for (int i = 0; i < oldKeys.length; i++) {
                if (oldKeys[i] != FREE) {
                    set(oldKeys[i], oldValues[i]);
                }
            }
        }
    }

    private void allocate(int slots) {
        keys = new long[slots];
        values = new long[slots];
    }

    private void set(long hash, long value) {
        int slot = slotOf(hash);
        keys[slot] = hash;
        values[slot] = value;
    }

    /** Returns the slot that has the hash, or the free one for it. */
    private int slotOf(long hash) {
        int slot = (int) hash & (keys.length - 1);
        while (keys[slot] != FREE && keys[slot] != hash) {
            slot = (slot + 1) & (keys.length - 1);
        }
        return slot;
    }
}
