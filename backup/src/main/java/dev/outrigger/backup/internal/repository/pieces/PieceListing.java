package dev.outrigger.backup.internal.repository.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.file.Digests;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * One listing of the pieces of a series, which all shards of a backup share. One request covers 1,000 pieces.
 *
 * <p>A {@link SpillingBuffer} has a hash of each piece's name, length and version, in the order of the names. The memory has only the first name of
 * each block of hashes. Safe for use by many threads.
 */
public final class PieceListing implements Closeable {

    private static final int HASH_BYTES = 16;
    private static final int BLOCK_BYTES = 512 * HASH_BYTES;

    // Guarded by this.
    private final SpillingBuffer hashes;
    private final NavigableMap<String, Long> blocks = new TreeMap<>();
    private final MessageDigest sha256 = Digests.sha256();

    /** Creates a listing without pieces. */
    public PieceListing(Path spoolDirectory) {
        this.hashes = new SpillingBuffer(spoolDirectory);
    }

    /** Returns the visitor for one listing of objects, ascending by name. */
    ObjectStore.Visitor collector(JobControl control) {
        return object -> {
            control.throwIfStopped();
            add(object);
        };
    }

    private synchronized void add(StoredObject object) throws IOException {
        String name = object.name().value();
        if (hashes.length() % BLOCK_BYTES == 0) {
            blocks.put(name, hashes.length());
        }
        hashes.append(hash(name, object.bytes(), Piece.versionOf(object)));
    }

    /**
     * Tells whether a piece is listed with its name, length and version. If not, only a request for the piece tells what has become of it: a
     * listing may lack new pieces.
     */
    synchronized boolean has(Piece piece) throws IOException {
        String name = piece.name().file().value();
        Map.Entry<String, Long> start = blocks.floorEntry(name);
        if (start == null) {
            return false;
        }
        byte[] wanted = hash(name, piece.bytes(), piece.version());
        byte[] block = hashes.read(start.getValue(), BLOCK_BYTES);
        for (int at = 0; at < block.length; at += HASH_BYTES) {
            if (block[at] == wanted[0] && Arrays.equals(block, at, at + HASH_BYTES, wanted, 0, HASH_BYTES)) {
                return true;
            }
        }
        return false;
    }

    private byte[] hash(String name, long bytes, String version) {
        return Arrays.copyOf(sha256.digest((name + " " + bytes + " " + version).getBytes(US_ASCII)), HASH_BYTES);
    }

    /** Afterwards the listing has no pieces. */
    @Override
    public synchronized void close() throws IOException {
        blocks.clear();
        hashes.close();
    }
}
