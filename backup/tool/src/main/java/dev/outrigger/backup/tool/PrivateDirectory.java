package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.host.UnixFileAttributes;
import dev.outrigger.internal.file.FileModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A directory that the Unix group cannot access until the files in it have their final modes.
 *
 * @param sharedMode the mode that the directory would normally have; empty if the file system has no modes
 */
record PrivateDirectory(Path path, Optional<Integer> sharedMode) {

    private static final int OWNER = 0700;
    private static final int GROUP_SEARCH = 0010;

    static PrivateDirectory create(Path path, FileModes modes) throws IOException {
        // Java cannot read the umask, so this creates a directory to see its mode. That directory is then replaced,
        // since a chmod can clear the setgid bit.
        Optional<Integer> sharedMode =
                UnixFileAttributes.read(modes.createDirectory(path)).map(UnixFileAttributes::permissions);
        Files.delete(path);
        return new PrivateDirectory(FileModes.PRIVATE.createDirectory(path), sharedMode);
    }

    /** Tells whether {@code root}, or a directory between it and the file, denies the group access. */
    static boolean hides(Path root, Path file) throws IOException {
        for (Path above = file.getParent(); above != null && above.startsWith(root); above = above.getParent()) {
            if (UnixFileAttributes.read(above)
                    .filter(found -> (found.mode() & GROUP_SEARCH) == 0)
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    static void closeToGroup(Path file) throws IOException {
        Optional<UnixFileAttributes> found = UnixFileAttributes.read(file);
        if (found.isPresent()) {
            UnixFileAttributes.tryChangeMode(file, found.get().mode() & OWNER);
        }
    }

    /** Gives the group its permissions, if it has any and the file system allows it. */
    void share() throws IOException {
        if (sharedMode.filter(mode -> (mode & GROUP_SEARCH) != 0).isPresent()) {
            UnixFileAttributes.tryChangeMode(path, sharedMode.get());
        }
    }
}
