package dev.outrigger.backup.internal.store.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.internal.text.IoCause;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Finds out why an operation on a directory has failed. For most errors Java reports only a text, in the language of the process. So this
 * class also asks the file system.
 */
public final class DiskErrors {

    /** The size of a test write. It is more than a file system can keep in the inode of a file. */
    private static final int TRIAL_BYTES = 16 << 10;

    private static final Set<IoCause> OUTAGES = Set.of(IoCause.DEVICE, IoCause.STALE_MOUNT, IoCause.TIMEOUT);

    private DiskErrors() {}

    /** Returns whether a write failed because its disk is full. */
    public static boolean isFull(IOException e) {
        return IoCause.of(e) == IoCause.DISK_FULL;
    }

    /** Returns whether a write into a directory failed because the disk is full, or a quota is used up. */
    public static boolean isFull(IOException e, Path directory) {
        // A disk or a server that fails takes no data either, but freeing space would not help.
        return isFull(e) || (!OUTAGES.contains(IoCause.of(e)) && tryWrite(directory) == Trial.NO_DATA);
    }

    /** Tells whether an error may be one by which a file system says that it lacks an operation. Java has no type for those. */
    static boolean mayBeUnsupported(Throwable e) {
        IoCause cause = IoCause.of(e);
        return !Thread.currentThread().isInterrupted()
                && (cause == IoCause.UNKNOWN || (cause == IoCause.DENIED && !(e instanceof AccessDeniedException)));
    }

    /** How far a test write into a directory got. */
    private enum Trial {
        NO_FILE,
        /** The file was created, but its content could not be written. An exhausted quota has this effect. */
        NO_DATA,
        DATA
    }

    /** Writes a test file, which is unlinked as soon as it is open. */
    private static Trial tryWrite(Path directory) {
        Path trial = directory.resolve(".outrigger-trial-" + UUID.randomUUID());
        Trial reached = Trial.NO_FILE;
        Closeable removal = () -> Files.deleteIfExists(trial); // rclone brings an unlinked file back when it is closed.
        try (removal;
                FileChannel file = FileChannel.open(trial, CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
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

    /** The kind of operation that has failed. */
    enum Access {
        READ("read"),
        WRITE("write to"),
        DELETE("delete from");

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
        String failure = "Cannot " + access.label + " " + placeOf(e, access, location, directory);
        if (isFull(e) || (access == Access.WRITE && isFull(e, directory))) {
            // The test write alone cannot tell why the disk accepts no data.
            IoCause cause = IoCause.of(e);
            String clause = cause == IoCause.UNKNOWN ? "the disk is full, or a quota is used up" : cause.clause();
            return new StoreFullException(failure + ": " + clause, location, e);
        }
        Optional<IoCause> obstacle = obstacle(e, access, directory);
        if (obstacle.isPresent()) {
            return new StoreException(
                    Kind.REFUSED,
                    Diagnosis.of(failure, obstacle.get()).and(obstacle.get() == IoCause.DENIED ? user() : ""),
                    e);
        }
        if (StoreException.isTimeout(e)) {
            return new StoreException(
                    Kind.WAIT,
                    new Diagnosis(
                            failure + ": the disk does not answer in time.", "Check the disk or the file server."),
                    e);
        }
        return new StoreFaultException(Diagnosis.of(failure, IoCause.of(e)), location.directory(), e);
    }

    /** Returns a sentence that names the user of the process. Java reports "?" for a user without a name, as in many containers. */
    private static String user() {
        String name = System.getProperty("user.name", "?");
        return name.equals("?") ? "" : "That user is " + name + ".";
    }

    /** Returns the cause if the failure lasts until somebody corrects it. Returns empty if it may be transient. */
    private static Optional<IoCause> obstacle(IOException e, Access access, Path existing) {
        if (e instanceof AccessDeniedException) {
            return Optional.of(IoCause.DENIED);
        }
        if (Files.isRegularFile(existing)) {
            return Optional.of(IoCause.NOT_DIRECTORY);
        }
        // If the directory is unreadable too, its disk may be only temporarily unavailable.
        return access != Access.READ && Files.isReadable(existing) && !Files.isWritable(existing)
                ? Optional.of(IoCause.of(e) == IoCause.DENIED ? IoCause.DENIED : IoCause.READ_ONLY)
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
        return directory
                + nameIn(directory, e)
                        .filter(name -> !name.startsWith(StoreProbe.PREFIX)) // A probe stands for the directory.
                        .map(name -> "/" + name)
                        .orElse("");
    }

    /** Returns the name of the object that has failed, unless the directory itself has. */
    private static Optional<String> nameIn(Path directory, IOException e) {
        String file = e instanceof FileSystemException system ? String.valueOf(system.getFile()) : "";
        // Does not use Path, which rejects text that the locale cannot encode.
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
