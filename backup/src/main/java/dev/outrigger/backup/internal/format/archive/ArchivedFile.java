package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.EntryName;

/**
 * A file in the list at the beginning of an archive.
 *
 * @param name the path of the file within the shard
 */
record ArchivedFile(EntryName name, long bytes) {

    ArchivedFile {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of " + name + ": " + bytes + " (expected: >= 0)");
        }
    }
}
