package dev.outrigger.backup.internal.store;

/**
 * The metadata of an object.
 *
 * @param version changes whenever the object is replaced: an ETag, or attributes of a file
 */
public record StoredObject(ObjectName name, long bytes, String version) {

    public StoredObject {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of " + name + ": " + bytes + " (expected: >= 0)");
        }
    }

    /**
     * Returns this object, which was just written.
     *
     * @throws StoreException if it has another length than what was written
     */
    public StoredObject requireBytes(long written) throws StoreException {
        if (bytes != written) {
            throw new StoreException(
                    StoreException.Kind.DAMAGED,
                    "The store has " + bytes + " bytes of the file " + name + ", but " + written + " were written.",
                    "Check the store or its disk, and any proxy in front of it, and back up again.");
        }
        return this;
    }
}
