package dev.outrigger.backup.internal.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.archive.tar.Digests;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.names.PieceName;
import dev.outrigger.backup.internal.names.RunId;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoredObject;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Learns from listings which pieces of one shard are unchanged. One request covers 1,000 pieces.
 *
 * <p>A run is listed when the first of its pieces is needed. Its names have a prefix of their own, so the cost does not
 * depend on other shards and tables, and no listing is older than the work on this shard. The entries are in a
 * {@link Spool}, so the memory does not depend on their number. Used by one thread.
 *
 * <p>A listing does not confirm a piece of the classes GLACIER, DEEP_ARCHIVE and INTELLIGENT_TIERING. In a directory
 * each piece is looked up by its name, because each listing would read the whole directory.
 */
final class ListedPieces implements Closeable {

    private static final int HASH_BYTES = 32;

    /** The number of a piece, and the SHA-256 of its name, length and version. */
    private static final int ENTRY_BYTES = Long.BYTES + HASH_BYTES;

    private final ObjectStore store;
    private final Spool entries;
    private final JobControl control;
    private final MessageDigest sha256 = Digests.sha256();
    private final Map<RunId, Range> runs = new HashMap<>();

    /** Null until the first piece is needed. */
    private @Nullable Function<ObjectName, Optional<StoredObject>> lookup;

    /** The entries of one run, in the order of their names. The end is exclusive. */
    private record Range(long from, long to) {}

    /** @param store that of the pieces */
    ListedPieces(ObjectStore store, Path spoolDirectory, JobControl control) {
        this.store = store;
        this.entries = new Spool(spoolDirectory);
        this.control = control;
    }

    /**
     * Tells whether a piece is listed with its name, length and version, in a class that is never archived. If not, only a request for the piece
     * tells what has become of it: a listing may lack new pieces.
     */
    boolean confirm(Piece piece) throws IOException {
        return isListed(piece) || isFound(piece);
    }

    private boolean isFound(Piece piece) {
        if (lookup == null) {
            lookup = store.quickLookup();
        }
        return lookup.apply(piece.name().file())
                .filter(found ->
                        found.bytes() == piece.bytes() && Piece.versionOf(found).equals(piece.version()))
                .isPresent();
    }

    private boolean isListed(Piece piece) throws IOException {
        PieceName name = piece.name();
        Range run = runs.get(name.run());
        if (run == null) {
            run = list(name.runPrefix());
            runs.put(name.run(), run);
        }
        // Names are sorted as text, so piece 10 comes before piece 2.
        String number = Long.toString(name.number());
        long from = run.from();
        long to = run.to();
        while (from < to) {
            long middle = (from + to) / 2;
            byte[] found = entries.read(middle * ENTRY_BYTES, ENTRY_BYTES);
            int order = Long.toString(ByteBuffer.wrap(found).getLong()).compareTo(number);
            if (order == 0) {
                return Arrays.equals(found, entry(name, piece.bytes(), piece.version()));
            }
            if (order < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return false;
    }

    private Range list(String prefix) throws IOException {
        long from = entries.length() / ENTRY_BYTES;
        store.forEachReadable(prefix, object -> {
            control.throwIfStopped();
            Optional<PieceName> name = PieceName.parse(object.name());
            if (name.isPresent()) {
                entries.append(entry(name.get(), object.bytes(), Piece.versionOf(object)));
            }
        });
        return new Range(from, entries.length() / ENTRY_BYTES);
    }

    private byte[] entry(PieceName name, long bytes, String version) {
        return ByteBuffer.allocate(ENTRY_BYTES)
                .putLong(name.number())
                .put(sha256.digest((name + " " + bytes + " " + version).getBytes(US_ASCII)))
                .array();
    }

    @Override
    public void close() throws IOException {
        entries.close();
    }
}
