package dev.outrigger.backup.internal.format.archive.tar;

import com.github.luben.zstd.util.Native;
import dev.outrigger.ops.UnsupportedLibraryException;
import java.nio.file.Path;

/** The native library of zstd, which is unpacked from its jar into a temporary file. */
public final class ZstdNativeLibrary {

    private ZstdNativeLibrary() {}

    /**
     * Loads the library, by way of another directory if the temporary one is read-only or may not hold programs, as in many containers.
     *
     * @throws UnsupportedLibraryException if that fails too
     */
    public static void load(Path otherDirectory) {
        try {
            Native.load();
        } catch (LinkageError e) {
            try {
                Native.load(otherDirectory.toFile());
            } catch (LinkageError again) {
                again.addSuppressed(e);
                throw new UnsupportedLibraryException(
                        "Cannot load the native library of com.github.luben:zstd-jni, which compresses backups."
                                + " Make java.io.tmpdir or the state directory writable, on a volume that is not mounted noexec."
                                + " If one is, check that the jar has the library for " + System.getProperty("os.name")
                                + " on " + System.getProperty("os.arch") + ".",
                        again);
            }
        }
    }
}
