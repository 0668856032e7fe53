package dev.outrigger.backup.internal.disk;

import java.io.IOException;

/** Forces a whole file system to the disk with one call. Safe for use by several threads until it is closed. */
interface FileSystemSync extends AutoCloseable {

    /** Tells whether {@link #sync} reports each error. Finding that out costs more than forcing a few files. */
    boolean isReliable();

    /**
     * Waits until all data that was written to the file system before the call is on the disk.
     *
     * @throws IOException if some data could not be written, possibly of another process
     */
    void sync() throws IOException;

    /** Releases the file system. A second call has no effect. */
    @Override
    void close();
}
