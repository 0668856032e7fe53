package dev.outrigger.internal.jmx;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Lets rule caches share equal names and labels. A newer value displaces an older one, so the table does not grow while
 * MBeans come and go. Thread-safe.
 */
final class Interner {

    private static final int SLOTS = 1 << 12;

    private final AtomicReferenceArray<Object> slots = new AtomicReferenceArray<>(SLOTS);

    /** Returns a stored value that equals the given one, or else stores and returns the given one. The value must be immutable. */
    @SuppressWarnings("unchecked") // Equal values have the same type.
    <T> T share(T value) {
        int hash = value.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
        Object known = slots.get(slot);
        if (value.equals(known)) {
            return (T) known;
        }
        slots.set(slot, value);
        return value;
    }
}
