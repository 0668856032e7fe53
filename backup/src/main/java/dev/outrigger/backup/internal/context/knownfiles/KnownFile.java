package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.format.names.BackupId;
import org.jspecify.annotations.Nullable;

/**
 * One version of a file's content. Piece lists refer to this object, and changed content gets a new object. So the lines of a list are never paired
 * with the checksum of other content. Guarded by its {@link KnownLocation}.
 */
final class KnownFile {

    final KnownShard.Key key;
    final long endsHash;

    /** The CRC32C of the content. */
    final int checksum;

    /** The device in the last backup. A volume that is attached again can have another number. */
    long device;

    /** The hash of the file's first path in the last backup. A file has several paths if the shard has hard links to it. */
    int pathHash;

    /** The {@linkplain BackupNumbering number} of the shard's backup that has read the file last. */
    int readIn;

    /** Whether the {@link RereadRotation} has chosen the file. */
    boolean isDue;

    /** Whether it must be read before it is skipped again, whichever backup is the base. */
    boolean isInDoubt;

    /** Whether the file had other content before. It keeps this mark for as long as it exists. */
    boolean hasChanged;

    /** Whether it has changed, and was not read since the node started. The operator may have reverted the volume, so a difference is no finding. */
    boolean mayBeRepaired;

    /** The last backup that has read or skipped this content. It may have failed. */
    BackupId storedIn;

    /** The last backup with this content that was found as a base, and so was committed. */
    @Nullable
    BackupId committedIn;

    KnownFile(FileIdentity identity, int checksum, BackupId storedIn) {
        this.device = identity.device();
        this.key = KnownShard.Key.of(identity);
        this.endsHash = identity.endsHash();
        this.checksum = checksum;
        this.storedIn = storedIn;
    }

    /**
     * Tells whether a file with the same {@link KnownShard.Key} is this one. Any one of device, path and ends may have changed: by a new attachment
     * of the volume, a rename, or bit rot. If two have, it is a new file with a reused inode and a copied time.
     */
    boolean isSameFile(FileIdentity identity, String path) {
        boolean hasDevice = device == identity.device();
        boolean hasPath = pathHash == path.hashCode();
        return endsHash == identity.endsHash() ? hasDevice || hasPath : hasDevice && hasPath;
    }
}
