package dev.outrigger.backup.internal.host;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What a POSIX file system tells about a file or a directory.
 *
 * @param mode the type and the permissions, as in stat(2)
 * @param names the number of its hard links
 */
public record UnixFileAttributes(Object identity, int mode, int group, int names) {

    public static final int GROUP = 0070;

    static final int SETGID = 02000;
    static final int STICKY = 01000;
    static final int OWNER = 0700;

    private static final int OTHERS = 0007;
    private static final int PERMISSIONS = 07777;
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;

    /** Tells whether the file system of a path has these attributes. That of Windows does not. */
    public static boolean isSupported(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Does not follow a symbolic link. Empty if the file system has no modes. */
    public static Optional<UnixFileAttributes> read(Path path) throws IOException {
        if (!isSupported(path)) {
            return Optional.empty();
        }
        Map<String, Object> found = Files.readAttributes(path, "unix:fileKey,mode,gid,nlink", NOFOLLOW_LINKS);
        return Optional.of(new UnixFileAttributes(
                requireNonNull(found.get("fileKey")),
                (int) requireNonNull(found.get("mode")),
                (int) requireNonNull(found.get("gid")),
                (int) requireNonNull(found.get("nlink"))));
    }

    /** Returns false if the system refuses, as on a mount that fixes the modes. The caller knows that the path is no symbolic link. */
    public static boolean tryChangeMode(Path path, int mode) throws IOException {
        try {
            // With NOFOLLOW_LINKS, Java would open the file, which needs the permission to read it.
            Files.setAttribute(path, "unix:mode", mode);
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }

    public boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    boolean hasTypeOf(UnixFileAttributes other) {
        return (mode & TYPE) == (other.mode & TYPE);
    }

    public int permissions() {
        return mode & PERMISSIONS;
    }

    /**
     * Returns the permissions of the owner and of {@code otherGroup}, and the sticky bit of a directory. A restore gives all files the same group,
     * which must not inherit the permissions of a different group.
     */
    public int modeFor(int otherGroup) {
        int ofGroup = otherGroup == group ? mode & GROUP : (mode & OTHERS) << 3;
        return (mode & (isDirectory() ? STICKY | OWNER : OWNER)) | ofGroup;
    }
}
