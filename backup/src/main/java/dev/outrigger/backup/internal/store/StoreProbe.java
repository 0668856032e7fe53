package dev.outrigger.backup.internal.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.internal.runtime.Log;
import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;

/** Tests the capabilities of a store that backups depend on. */
public final class StoreProbe {

    /** Begins the names of the objects of all probes. */
    public static final String PREFIX = "outrigger-probe-";

    private static final Log LOG = Log.of("outrigger.backup");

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
            removeLeftover(left.name().value(), () -> store.delete(left.name()));
        }
    }

    /** Removes the unfinished writes of such a probe. */
    public void removeUnfinished() throws IOException {
        removeLeftover("." + prefix + "*", () -> store.removeUnfinished(prefix, false));
    }

    /** Goes on unless the whole store fails. This probe uses new names, and finds out by itself whether the store deletes objects. */
    private static void removeLeftover(String name, IoAction removal) throws IOException {
        try {
            removal.run();
        } catch (StoreException e) {
            if (!e.mayConcernOneObject()) {
                throw e;
            }
            LOG.warn(
                    "Cannot remove the old test file {} from a location. Backups go on, and you can delete it",
                    name,
                    e);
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
