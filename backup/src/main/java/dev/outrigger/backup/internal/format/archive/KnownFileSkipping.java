package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.spi.ShardFile;
import java.io.IOException;
import java.util.OptionalInt;

/** Adds the content of known files to a tar without reading them, and records the files that are read. Used by one thread. */
public interface KnownFileSkipping {

    /** Skips no file. */
    KnownFileSkipping NONE = new KnownFileSkipping() {};

    /**
     * Adds the content of a file and its padding to the sink, if that needs no reading. Called after the header of each file.
     *
     * @return the CRC32C of the content; empty if nothing was added, so that the file must be read
     */
    default OptionalInt trySkip(ShardFile file) throws IOException, InterruptedException {
        return OptionalInt.empty();
    }

    /** Receives the CRC32C of the file that was not skipped, right after it was read. */
    default void wasRead(ShardFile file, int checksum) throws IOException, InterruptedException {}
}
