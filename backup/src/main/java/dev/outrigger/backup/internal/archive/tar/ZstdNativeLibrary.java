package dev.outrigger.backup.internal.archive.tar;

import com.github.luben.zstd.util.Native;
import dev.outrigger.log.Log;
import java.nio.file.Path;

/** The native library of zstd, which is unpacked from its jar into a temporary file. */
public final class ZstdNativeLibrary {

    private static final Log LOG = Log.of("outrigger.backup");

    private ZstdNativeLibrary() {}

    /** Loads the library, by way of another directory if the temporary one is read-only or may not hold programs, as in many containers. */
    public static void load(Path otherDirectory) {
        try {
            Native.load();
        } catch (LinkageError e) {
            try {
                Native.load(otherDirectory.toFile());
            } catch (LinkageError again) { // The first job tries once more, and fails with the reason.
                LOG.warn("The native library of zstd cannot be loaded, so no backup or restore works", again);
            }
        }
    }
}
