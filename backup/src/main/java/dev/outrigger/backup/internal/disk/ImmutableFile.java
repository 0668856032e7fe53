package dev.outrigger.backup.internal.disk;

import java.io.IOException;
import java.util.Optional;

/**
 * A file of a snapshot that the host has declared immutable, so that a backup may skip it. The opener of such a file implements this
 * interface. Safe for use by many threads.
 */
public interface ImmutableFile {

    /**
     * Returns the identity that the file has now. Reads both of its ends.
     *
     * @return empty on any doubt, also if the file may have changed since the snapshot. The caller then reads the file, which reports
     *     what is wrong
     */
    Optional<FileIdentity> identity() throws IOException;

    /**
     * Tells whether a later write would change the identity: the file is two seconds old, and this process has it neither open nor mapped
     * for writing. An append-only file may be open. Returns false on any doubt. Ask before you read the file.
     */
    boolean isAtRest(FileIdentity identity, IdleFileCheck idleCheck);

    /** Called if the host has changed the file while it was read, so that the next snapshot can copy it. */
    default void markChanged() {}
}
