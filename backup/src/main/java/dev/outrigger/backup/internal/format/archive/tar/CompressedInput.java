package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import java.io.IOException;

/** The compressed data of a tar, from one file or from pieces. Not thread-safe. */
public abstract class CompressedInput extends BlockInputStream {

    /** Rethrows the store's failure, if there was one. The decoders that read this stream hide where a failure came from. */
    public abstract void rethrowFailure() throws IOException;

    /** Compares length and hash of the stored bytes with the expected ones. Called at the end. */
    public abstract void verify() throws CorruptArchiveException;
}
