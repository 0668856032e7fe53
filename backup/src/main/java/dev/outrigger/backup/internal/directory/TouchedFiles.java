package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the files that may have changed although their modification time has not. No program can set the ctime of a file, but each link of a snapshot
 * moves it. The directory of all snapshots is modified after the last link is removed, so a later ctime has another cause.
 */
final class TouchedFiles {

    private TouchedFiles() {}

    /** Returns the inodes of these files, and of those that were written since the last snapshot. */
    static Set<Long> of(DataDirectory data, TableName table) {
        Set<Long> inodes = new HashSet<>();
        try {
            if (data.isSupportedSystem()) {
                // Without that directory, nothing says when the files were last linked.
                FileTime lastSnapshot = Files.exists(data.temporary())
                        ? Files.getLastModifiedTime(data.temporary())
                        : FileTime.fromMillis(0);
                DirectorySnapshot.forEachFile(data.directory(table), (file, any) -> add(file, lastSnapshot, inodes));
            }
        } catch (IOException e) {
            return inodes; // The next backup reports a table that cannot be read.
        }
        return inodes;
    }

    private static void add(Path file, FileTime lastSnapshot, Set<Long> inodes) {
        try {
            Map<String, Object> status = Files.readAttributes(file, "unix:ino,ctime", NOFOLLOW_LINKS);
            if (((FileTime) requireNonNull(status.get("ctime"))).compareTo(lastSnapshot) > 0) {
                inodes.add((Long) requireNonNull(status.get("ino")));
            }
        } catch (IOException e) {
            // The engine has deleted the file meanwhile.
        }
    }
}
