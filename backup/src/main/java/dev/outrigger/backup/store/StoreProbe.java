package dev.outrigger.backup.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.store.StoreException.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;

/** Tests the capabilities of a store that backups depend on. */
public final class StoreProbe {

    /** Begins the names of the objects of all probes. */
    public static final String PREFIX = "outrigger-probe-";

    private static final int MAX_LEFTOVERS = 1_000;

    private final ObjectStore store;
    private final String prefix;

    public StoreProbe(ObjectStore store, String owner) {
        this.store = store;
        this.prefix = PREFIX + UUID.nameUUIDFromBytes(owner.getBytes(UTF_8)) + "-";
    }

    /** Removes the objects of an earlier probe of the same owner whose process died. */
    public void removeLeftovers() throws IOException {
        for (StoredObject left : store.list(prefix, "", MAX_LEFTOVERS)) {
            store.delete(left.name());
        }
    }

    /** Returns the prefix of the names of all objects of this probe. */
    public String prefix() {
        return prefix;
    }

    /** Returns an unused name for a temporary object. */
    public ObjectName newName() {
        return new ObjectName(prefix + UUID.randomUUID());
    }

    /** A write that must not replace an object. */
    @FunctionalInterface
    public interface ConditionalWrite {

        void write(ObjectName name, byte[] content) throws IOException;
    }

    /**
     * Returns whether the store refuses a second write to the same name.
     *
     * @throws IOException if the store cannot be written to, or does not show a new object
     */
    public boolean supportsConditionalPut(ConditionalWrite put) throws IOException {
        ObjectName name = newName();
        Closeable removal = () -> store.delete(name);
        try (removal) { // If both fail, the reason is that of the write.
            boolean supported = firstWriteIsConditional(put, name);
            requireVisible(name);
            return supported && isSecondWriteRefused(put, name);
        }
    }

    /** Checks that a new object is listed and can be read. Reading needs other permissions than writing. */
    private void requireVisible(ObjectName name) throws IOException {
        boolean listed = !store.list(name.value(), "", 1).isEmpty();
        if (store.read(name, 1).isEmpty()) { // Another process with the same owner may have removed it.
            throw new StoreException(
                    Kind.WAIT,
                    "A test file is gone right after it was written.",
                    "Check that no other process has the same node id,"
                            + " and that no other program deletes files at the location.");
        }
        if (!listed) {
            throw new StoreException(
                    Kind.DAMAGED,
                    "The store does not list a test file that was just written, so backups could be overlooked.",
                    "Use a store whose listings are up to date at once, without a cache in front of it.");
        }
    }

    private boolean firstWriteIsConditional(ConditionalWrite put, ObjectName name) throws IOException {
        try {
            put.write(name, "first".getBytes(US_ASCII));
            return true;
        } catch (ConditionalPutUnsupportedException e) {
            store.replace(name, "first".getBytes(US_ASCII));
            return false;
        }
    }

    private static boolean isSecondWriteRefused(ConditionalWrite put, ObjectName name) throws IOException {
        try {
            put.write(name, "second".getBytes(US_ASCII));
            return false;
        } catch (ObjectExistsException e) {
            return true;
        }
    }
}
