package dev.outrigger.example.kv.store;

import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads the native library of RocksDB from its jar.
 *
 * <p>By default RocksDB writes the library of 17 MB to the temporary directory under a new name at each start, and every {@code kill -9}
 * leaves one behind. This class writes it to a fixed place in the data directory, which the next start overwrites. {@code
 * ROCKSDB_SHAREDLIB_DIR} selects another place.
 */
public final class NativeLibrary {

    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private NativeLibrary() {}

    /** Loads the library. Does nothing if it is loaded already. The data directory must be locked. */
    static void load(DataDirectory data) {
        load(data.nativeLibraries());
    }

    /**
     * Loads the library. Does nothing if it is loaded already.
     *
     * @param place a directory for the library, which no other process uses
     * @throws StoreException with {@link Reason#UNUSABLE} if the library cannot be loaded
     */
    public static void load(Path place) {
        try {
            if (System.getenv(DIRECTORY_VARIABLE) == null) {
                Files.createDirectories(place);
                NativeLibraryLoader.getInstance().loadLibrary(place.toString());
            }
            RocksDB.loadLibrary();
        } catch (IOException | UnsatisfiedLinkError e) {
            throw new StoreException(
                    Reason.UNUSABLE,
                    "RocksDB's native library does not load: " + e.getMessage() + ". Set " + DIRECTORY_VARIABLE
                            + " to a directory that is writable, has space and is not mounted with noexec.",
                    e);
        }
    }
}
