package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells which pieces of one shard are unchanged, without a request for each. Used by one thread.
 *
 * <p>A listing does not confirm a piece of the classes GLACIER, DEEP_ARCHIVE and INTELLIGENT_TIERING. In a directory
 * each piece is looked up by its name, because a listing would read the whole directory.
 */
final class UnchangedPieceLookup {

    private final ObjectStore store;
    private final PieceListing readable;

    /** Null until the first piece is needed. */
    private @Nullable Function<ObjectName, Optional<StoredObject>> lookup;

    /** @param store the store of {@code pieces/} */
    UnchangedPieceLookup(ObjectStore store, PieceListing readable) {
        this.store = store;
        this.readable = readable;
    }

    /** Tells whether a piece is known to have its length and version, in a class that is never archived. If not, it needs a request. */
    boolean confirm(Piece piece) throws IOException {
        return readable.has(piece) || isFound(piece);
    }

    private boolean isFound(Piece piece) {
        if (lookup == null) {
            lookup = store.quickLookup();
        }
        return lookup.apply(piece.name().file()).filter(piece::isSame).isPresent();
    }
}
