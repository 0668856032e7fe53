package dev.outrigger.backup.internal.disk;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;

/**
 * What a backup recognizes an immutable file by. The path is no part of it, because engines rename files and use names again. Neither is
 * the ctime, because the hard link of each snapshot changes it.
 *
 * @param modifiedNanos the time of the last write, since the epoch
 * @param endsHash see {@link FileHeadAndTail#hash}
 */
public record FileIdentity(long device, long inode, long bytes, long modifiedNanos, long endsHash) {

    /**
     * Returns the identity of a file whose ends have just been read. In this order, a write in between shows in the modification time.
     *
     * @param bytes the length for which the ends were read
     * @return empty if the file has another length, or the file system has no inodes or no times
     */
    public static Optional<FileIdentity> of(Path file, long bytes, FileHeadAndTail ends) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Optional.empty();
        }
        Map<String, Object> found = Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime");
        FileIdentity identity = new FileIdentity(
                (long) requireNonNull(found.get("dev")),
                (long) requireNonNull(found.get("ino")),
                (long) requireNonNull(found.get("size")),
                ((FileTime) requireNonNull(found.get("lastModifiedTime"))).to(NANOSECONDS),
                ends.hash());
        // Some file systems in user space report zero for what they do not have.
        boolean isSound = identity.bytes == bytes && identity.inode != 0 && identity.modifiedNanos != 0;
        return isSound ? Optional.of(identity) : Optional.empty();
    }
}
