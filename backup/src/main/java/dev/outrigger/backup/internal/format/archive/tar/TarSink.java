package dev.outrigger.backup.internal.format.archive.tar;

import java.io.IOException;

/** Receives a tar, and stores it: as one archive, or in pieces. Not thread-safe. */
public interface TarSink {

    /** Begins an entry. The header may change after the call. */
    void beginEntry(String name, byte[] header, long contentBytes) throws IOException;

    /** Receives content of the entry: the first bytes of a buffer. */
    void write(byte[] buffer, int length) throws IOException;

    void endEntry(byte[] padding) throws IOException;

    /** Marks a boundary between metadata, which changes with each backup, and file data, which may stay the same. */
    default void separate() throws IOException {}

    /**
     * Ends the tar.
     *
     * @param end its last blocks
     * @return the given numbers, with length and hash of the file that a manifest names
     */
    ArchiveSummary finish(byte[] end, long rawBytes, long entries) throws IOException;
}
