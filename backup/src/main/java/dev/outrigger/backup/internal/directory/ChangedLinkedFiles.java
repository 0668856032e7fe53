package dev.outrigger.backup.internal.directory;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** The linked files of a table that have changed after its last snapshot. The next snapshot copies them. Safe for use by many threads. */
final class ChangedLinkedFiles {

    /** The identities of the files, or their names if the file system has no identities. Guarded by this. */
    private final Set<Object> files = new HashSet<>();

    synchronized void add(LiveFile file) {
        files.add(keyOf(file));
    }

    synchronized boolean isEmpty() {
        return files.isEmpty();
    }

    /** Moves the files to a new object, so that they count for one snapshot only. */
    synchronized ChangedLinkedFiles take() {
        ChangedLinkedFiles taken = new ChangedLinkedFiles();
        taken.files.addAll(files);
        files.clear();
        return taken;
    }

    /**
     * Tells whether a file may still be linked although the last snapshot was stale. Copying all immutable files could take hours.
     *
     * @param isIdle see {@link LiveTable#isIdle}
     */
    synchronized boolean spares(LiveFile file, boolean isImmutable, boolean isIdle) {
        return isImmutable && isIdle && !files.contains(keyOf(file));
    }

    private static Object keyOf(LiveFile file) {
        return Objects.requireNonNullElse(file.identity(), file.name());
    }
}
