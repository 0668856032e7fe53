package dev.outrigger.backup.internal.disk;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Linux file system that {@code syncfs(2)} forces to the disk. From Linux 5.8 on, the call reports every write error since the descriptor
 * was opened, as {@code fsync(2)} does for one file. Used only for file systems that are known to pass on these errors: some that lie on
 * top of others do not.
 */
final class LinuxFileSystemSync implements FileSystemSync {

    private static final Set<String> SUPPORTED_TYPES = Set.of("btrfs", "ext4", "xfs");
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\D.*");

    private final Path directory;
    private final int descriptor;
    private final AtomicBoolean closed = new AtomicBoolean();

    private LinuxFileSystemSync(Path directory, int descriptor) {
        this.directory = directory;
        this.descriptor = descriptor;
    }

    /**
     * Opens the file system of a directory. Called before the files are written.
     *
     * @return empty if the operating system is not supported, or the host has no JNA
     */
    static Optional<FileSystemSync> of(Path directory) {
        try {
            return isSupported(directory) ? Optional.of(open(directory)) : Optional.empty();
        } catch (IOException | RuntimeException | Error e) {
            return Optional.empty(); // Then each file is forced by itself, which also reports an error of the disk.
        }
    }

    private static boolean isSupported(Path directory) {
        return System.getProperty("os.name").equals("Linux")
                && reportsWriteErrors(System.getProperty("os.version"))
                && directory.getFileSystem().equals(FileSystems.getDefault());
    }

    static boolean reportsWriteErrors(String kernel) {
        Matcher version = VERSION.matcher(kernel);
        if (!version.matches()) {
            return false;
        }
        int major = Integer.parseInt(version.group(1));
        return major > 5 || (major == 5 && Integer.parseInt(version.group(2)) >= 8);
    }

    private static LinuxFileSystemSync open(Path directory) throws IOException {
        int descriptor = LibC.open(directory.toString(), LibC.O_RDONLY | LibC.O_CLOEXEC);
        if (descriptor < 0) {
            throw failure("open");
        }
        return new LinuxFileSystemSync(directory, descriptor);
    }

    @Override
    public boolean isReliable() {
        try {
            return SUPPORTED_TYPES.contains(Files.getFileStore(directory).type());
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    @Override
    public void sync() throws IOException {
        if (LibC.syncfs(descriptor) < 0) {
            throw failure("syncfs");
        }
    }

    private static IOException failure(String call) {
        return new IOException(call + ": error " + LibC.lastError());
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            LibC.close(descriptor);
        }
    }
}
