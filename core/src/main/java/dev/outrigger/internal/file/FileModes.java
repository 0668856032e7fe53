package dev.outrigger.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;

/**
 * Creates files and directories that are private, or that the group of a model directory may use too. Other users never get a permission.
 *
 * <p>The mode is part of the call that creates a file. So the system applies the umask, which Java cannot read, and a file system that
 * refuses {@code chmod} works. Safe for use by many threads.
 */
public final class FileModes {

    private static final int SETGID = 02000;
    private static final int OWNER = 0700;
    private static final int GROUP = 0070;
    private static final int GROUP_READ = 0040;
    private static final int GROUP_WRITE = 0020;
    private static final int GROUP_SEARCH = 0010;
    private static final int OTHERS = 0007;
    private static final String MODE = "unix:mode";
    private static final String GID = "unix:gid";
    private static final Set<OpenOption> CREATE = Set.of(CREATE_NEW, WRITE, NOFOLLOW_LINKS);

    /** Only the owner has access. */
    public static final FileModes PRIVATE = new FileModes(0, 0, 0);

    private final int modelMode;
    private final int group;
    private final FileAttribute<?> ofFile;
    private final FileAttribute<?> ofDirectory;

    /** Whether new files get the group by themselves. The first one shows it, which saves a system call for each further one. */
    private volatile Inheritance inheritance = Inheritance.UNKNOWN;

    private enum Inheritance {
        UNKNOWN,
        SAME_GROUP,
        OTHER_GROUP
    }

    private FileModes(int modelMode, int group, int mostForFiles) {
        this.modelMode = modelMode;
        this.group = group;
        this.ofFile = permissions("rw-", modelMode & mostForFiles);
        this.ofDirectory = permissions("rwx", modelMode);
    }

    private static FileAttribute<?> permissions(String owner, int mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(owner
                + ((mode & GROUP_READ) == 0 ? "-" : "r")
                + ((mode & GROUP_WRITE) == 0 ? "-" : "w")
                + ((mode & GROUP_SEARCH) == 0 ? "-" : "x")
                + "---"));
    }

    /** Returns the group of a directory, and the permissions of that group. Private if it is no directory, or has no POSIX mode. */
    public static FileModes like(Path model) throws IOException {
        if (!model.getFileSystem().supportedFileAttributeViews().contains("unix") || !Files.isDirectory(model)) {
            return PRIVATE;
        }
        Map<String, Object> found = Files.readAttributes(model, "unix:mode,gid");
        return new FileModes(
                (int) requireNonNull(found.get("mode")),
                (int) requireNonNull(found.get("gid")),
                GROUP_READ | GROUP_WRITE);
    }

    /** Returns the modes within a directory of the operator: private, unless it has the setgid bit and its group may read it. */
    public static FileModes inShared(Path directory) throws IOException {
        FileModes modes = like(directory);
        return (modes.modelMode & SETGID) != 0 && (modes.modelMode & GROUP_READ) != 0 ? modes : PRIVATE;
    }

    /** Returns the modes within the staging directory of a shard. One that is open to all users has a mode that nobody chose: it shares nothing. */
    public static FileModes inStaged(Path directory) throws IOException {
        FileModes modes = like(directory);
        return (modes.modelMode & OTHERS) == 0 && (modes.modelMode & GROUP) != 0 ? modes : PRIVATE;
    }

    /** Returns these modes for files that never change. The group needs only the directory to add and delete them. */
    public FileModes withReadOnlyFiles() {
        return new FileModes(modelMode, group, GROUP_READ);
    }

    /** Returns these modes for a tree that the group must not change while it is written. */
    public FileModes readOnly() {
        return new FileModes(modelMode & ~GROUP_WRITE, group, GROUP_READ);
    }

    /** Creates a file below the model, and opens it for writing. Fails if the name is taken. */
    public FileChannel createFile(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, CREATE, ifSupported(file, ofFile));
        try {
            giveToGroup(file);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Creates a directory below the model. Fails if the name is taken. */
    public Path createDirectory(Path directory) throws IOException {
        giveToGroup(Files.createDirectory(directory, ifSupported(directory, ofDirectory)));
        return directory;
    }

    /**
     * Creates a directory that will take the place of the model, and so gets its setgid bit too.
     *
     * @return false if the group loses its access, since the process may not give files to it
     */
    public boolean createReplacement(Path directory) throws IOException {
        Files.createDirectory(directory, ifSupported(directory, ofDirectory));
        if (modelMode == 0) {
            return true;
        }
        if (!hasGroup(directory) && !changeGroupOrClose(directory)) {
            return (modelMode & GROUP) == 0;
        }
        int mode = (int) Files.getAttribute(directory, MODE);
        // Only if it is missing: any chmod by a user outside the group clears an inherited bit.
        if ((modelMode & SETGID) != 0 && (mode & SETGID) == 0) {
            tryChangeMode(directory, (mode & (OWNER | GROUP)) | SETGID);
        }
        return true;
    }

    private static FileAttribute<?>[] ifSupported(Path path, FileAttribute<?> permissions) {
        return DurableFile.isPosix(path) ? new FileAttribute<?>[] {permissions} : new FileAttribute<?>[0];
    }

    private void giveToGroup(Path created) throws IOException {
        if ((modelMode & GROUP) == 0) {
            return;
        }
        if (inheritance == Inheritance.UNKNOWN) {
            inheritance = hasGroup(created) ? Inheritance.SAME_GROUP : Inheritance.OTHER_GROUP;
        }
        if (inheritance == Inheritance.OTHER_GROUP) {
            changeGroupOrClose(created);
        }
    }

    private boolean hasGroup(Path path) throws IOException {
        return Files.getAttribute(path, GID, NOFOLLOW_LINKS).equals(group);
    }

    /** The permissions of one group must not go to another. Returns whether the group was changed. */
    private boolean changeGroupOrClose(Path path) throws IOException {
        try {
            Files.setAttribute(path, GID, group, NOFOLLOW_LINKS);
            return true;
        } catch (FileSystemException e) {
            tryChangeMode(path, (int) Files.getAttribute(path, MODE, NOFOLLOW_LINKS) & OWNER);
            return false;
        }
    }

    private static void tryChangeMode(Path path, int mode) throws IOException {
        try {
            Files.setAttribute(path, MODE, mode, NOFOLLOW_LINKS);
        } catch (FileSystemException e) {
            // The mount fixes the modes, or systemd forbids the setgid bit. Neither must stop a restore.
        }
    }
}
