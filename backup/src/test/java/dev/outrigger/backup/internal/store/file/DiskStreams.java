package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.FileLocation;
import java.io.InputStream;

/** Lets tests of other packages play a disk below a directory store. */
public final class DiskStreams {

    private DiskStreams() {}

    /** Returns a stream that reports the errors of another as the store reports those of a file. */
    public static InputStream ofFile(InputStream disk, FileLocation location, String name) {
        return new DirectoryInputStream(disk, location.directory().resolve(name), location);
    }
}
