package dev.outrigger.backup.store.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.backup.store.FileLocation;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreException.Kind;
import dev.outrigger.backup.store.StoreFaultException;
import dev.outrigger.backup.store.StoreFullException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds out why an operation on a directory has failed. For most errors Java reports only a text, in the language of the process. So this
 * class asks the file system, and compares a text only with one that the same system has written.
 */
public final class DiskErrors {

    private static final String DISK_FULL = textOfFullDisk();

    /** More than a file system keeps in the inode of a file. */
    private static final int TRIAL_BYTES = 16 << 10;

    private DiskErrors() {}

    /** Linux has a device that is always full. The C libraries of other systems do not translate this text. */
    private static String textOfFullDisk() {
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"), WRITE)) {
            full.write(0);
        } catch (FileSystemException | RuntimeException | OutOfMemoryError e) {
            // There is no such device. After an error, this class would be unusable until the end of the process.
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
        return "No space left on device";
    }

    /** Returns whether a write failed because its disk is full. */
    public static boolean isFull(IOException e) {
        return String.valueOf(e.getMessage()).endsWith(DISK_FULL);
    }

    /** Returns whether a write into a directory failed because the disk is full, or a quota is used up. */
    public static boolean isFull(IOException e, Path directory) {
        return isFull(e) || tryWrite(directory) == Trial.NO_DATA;
    }

    /** What a directory takes. */
    enum Trial {
        NO_FILE,
        /** An empty file, but no content: that is how a quota shows. */
        NO_DATA,
        DATA
    }

    /** Writes a file that has no name once it is open. */
    static Trial tryWrite(Path directory) {
        Path trial = directory.resolve(".outrigger-trial-" + UUID.randomUUID());
        Trial reached = Trial.NO_FILE;
        try (FileChannel file = FileChannel.open(trial, CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
            reached = Trial.NO_DATA;
            ByteBuffer content = ByteBuffer.allocate(TRIAL_BYTES);
            while (content.hasRemaining()) {
                file.write(content);
            }
            file.force(false); // NFS reports a quota only now.
            return Trial.DATA;
        } catch (IOException e) {
            return Thread.currentThread().isInterrupted() ? Trial.NO_FILE : reached;
        }
    }

    /** What has failed. */
    enum Access {
        READ("reading"),
        WRITE("writing"),
        DELETE("deleting");

        private final String label;

        Access(String label) {
            this.label = label;
        }
    }

    /** Converts a failure to the exception that {@link ObjectStore} specifies. */
    static IOException translate(IOException e, Access access, FileLocation location) {
        IOException converted = StoreException.of(e);
        if (e instanceof StoreException || !(converted instanceof StoreException)) {
            return converted;
        }
        Path directory = existingPartOf(location.directory());
        String failure =
                access.label + ": " + StoreException.textOf(e) + " for " + placeOf(e, access, location, directory);
        if (isFull(e) || (access == Access.WRITE && isFull(e, directory))) {
            return new StoreFullException(failure, location, e);
        }
        return obstacle(e, access, directory)
                .map(expected ->
                        new StoreException(Kind.REFUSED, failure + " (expected: " + expected + ")", location, e))
                .orElseGet(() -> StoreException.isTimeout(e)
                        ? new StoreException(Kind.WAIT, failure + " (expected: a disk that answers)", location, e)
                        : new StoreFaultException(failure + " (expected: a disk that works)", location, e));
    }

    /** Returns what somebody must change, if the failure cannot pass by itself. */
    private static Optional<String> obstacle(IOException e, Access access, Path existing) {
        if (e instanceof AccessDeniedException) {
            return Optional.of("files and a directory that this node may read and write");
        }
        if (Files.isRegularFile(existing)) {
            return Optional.of("a directory, not a file");
        }
        // A directory that cannot be read either may be on a disk that comes back.
        return access != Access.READ && Files.isReadable(existing) && !Files.isWritable(existing)
                ? Optional.of("a directory that this node may write, not a read-only one")
                : Optional.empty();
    }

    /** Returns the directory, or the nearest one above it that this process can see. */
    static Path existingPartOf(Path directory) {
        Path existing = directory;
        for (Path parent = existing.getParent();
                parent != null && !Files.exists(existing);
                parent = parent.getParent()) {
            existing = parent;
        }
        return existing;
    }

    /** Returns the path that an operator must look at. It is spelled as in the location, since clients must not see where links lead. */
    private static String placeOf(IOException e, Access access, FileLocation location, Path existing) {
        boolean isDirectoryClosed =
                e instanceof AccessDeniedException && (access != Access.READ || !Files.isExecutable(existing));
        if (isDirectoryClosed || Files.isRegularFile(existing)) {
            return existing.toString();
        }
        Path directory = location.directory();
        return directory + nameIn(directory, e).map(name -> "/" + name).orElse("");
    }

    /** Returns the name of the object that has failed, unless the directory itself has. */
    private static Optional<String> nameIn(Path directory, IOException e) {
        String file = e instanceof FileSystemException system ? String.valueOf(system.getFile()) : "";
        // Not by way of a Path, which refuses a text that the locale cannot encode.
        String name = file.substring(file.lastIndexOf('/') + 1);
        try {
            return file.equals(directory.toRealPath() + "/" + name)
                    ? TemporaryFile.objectNameOf(name).or(() -> Optional.of(name))
                    : Optional.empty();
        } catch (IOException unresolved) {
            return Optional.empty();
        }
    }
}
