package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import java.io.IOException;
import java.util.OptionalLong;

/** The compressed data of a tar, from one file or from pieces. Not thread-safe. */
public abstract class CompressedInput extends BlockInputStream {

    /** Rethrows the store's failure, if there was one. The decoders that read this stream hide where a failure came from. */
    public abstract void rethrowFailure() throws IOException;

    /** Tells whether {@link #skipTo} can leave data unfetched. */
    public boolean canSkip() {
        return false;
    }

    /**
     * Leaves out the data that lies wholly before an offset of the tar. First checks the stored bytes that were read so far.
     *
     * @param until the caller reads at least to this offset before it skips again; nothing beyond it is fetched before it is read
     * @return the offset at which the stream continues with a new frame; empty if it continues where it was
     */
    public OptionalLong skipTo(long offset, long until) throws IOException {
        return OptionalLong.empty();
    }

    /** Compares length and hash of the stored bytes with the expected ones. Called at the end. */
    public abstract void verify() throws CorruptArchiveException;
}
