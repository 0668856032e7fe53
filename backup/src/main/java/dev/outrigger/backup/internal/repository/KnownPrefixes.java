package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.BackupId;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the backups are among the names of a location, as a listing of all names has shown.
 *
 * @param listedAt the {@code nanoTime} when that listing began
 * @param indexes how the entries in the index of each writer begin
 * @param unindexed the backups that have neither an entry in an index nor an id that a node has made
 */
public record KnownPrefixes(long listedAt, Set<String> indexes, Set<BackupId> unindexed) {

    private static final int FIXED_BYTES = 300;
    private static final int NAME_BYTES = 70;

    public KnownPrefixes {
        indexes = Set.copyOf(indexes);
        unindexed = Set.copyOf(unindexed);
    }

    /** Returns roughly how many bytes of memory the prefixes need. */
    long memory() {
        return FIXED_BYTES
                + Stream.concat(indexes.stream(), unindexed.stream().map(BackupId::value))
                        .mapToLong(name -> NAME_BYTES + name.length())
                        .sum();
    }
}
