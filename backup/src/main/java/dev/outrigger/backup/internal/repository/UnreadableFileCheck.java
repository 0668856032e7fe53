package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.StoredFileReader;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.List;

/** Distinguishes one unreadable file from a store that fails as a whole. Safe for use by many threads. */
record UnreadableFileCheck(ObjectStore store, ObjectName name, int maxBytes) {

    private static final int MAX_LISTED = 100;

    /** Several other files are tried, because the neighbours of the file may be on the same bad sector. */
    private static final int MAX_COMPARED = 5;

    /** Tells whether the document exists, and another read would fail like the last one. */
    boolean isCauseOf(StoreException failure) throws IOException {
        if (failure.isPermanent()) {
            return store.stat(name).isPresent();
        }
        if (!failure.mayConcernOneObject()) {
            return false;
        }
        try {
            StoredFileReader.of(store, name).read(maxBytes);
            return false;
        } catch (FailedReadException e) {
            return e.persistsWhile(this::isAnotherReadable);
        }
    }

    private boolean isAnotherReadable() throws IOException {
        List<StoredObject> others = store.list("", "", MAX_LISTED).stream()
                .filter(other -> other.bytes() > 0 && !other.name().equals(name))
                .limit(MAX_COMPARED)
                .toList();
        for (StoredObject other : others) {
            try {
                if (StoredFileReader.of(store, other.name()).read(1).isPresent()) {
                    return true;
                }
            } catch (FailedReadException | ArchivedObjectsException e) {
                // The next one may be readable.
            }
        }
        return false;
    }
}
