package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates hard links, and tells a file system that has none from one that has failed. No error code does that, so this class remembers what
 * it has seen on each device. The stores of a node share one. Safe for use by many threads.
 */
public final class HardLinks {

    private final boolean required;

    /** The devices on which a link has worked. */
    private final Set<String> working;

    /** For each device without links, how it refuses them. */
    private final Map<String, String> refusals;

    /** For each device, whether rclone provides it. Asking the system for each file would be slow. */
    private final Map<String, Boolean> rclone;

    /** @param required false if the operator accepts a store without conditional writes */
    public HardLinks(boolean required) {
        this(required, ConcurrentHashMap.newKeySet(), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }

    private HardLinks(
            boolean required, Set<String> working, Map<String, String> refusals, Map<String, Boolean> rclone) {
        this.required = required;
        this.working = working;
        this.refusals = refusals;
        this.rclone = rclone;
    }

    /** Returns a view that shares what is known, and accepts no file system without links. */
    HardLinks asRequired() {
        return new HardLinks(true, working, refusals, rclone);
    }

    /**
     * Gives the temporary file of an object another name in its directory.
     *
     * @return false if the file system has no hard links
     * @throws ConditionalPutUnsupportedException instead, if they are required
     */
    boolean tryLink(Path link, Path existing, ObjectName name, FileSystemCalls calls) throws IOException {
        Path directory = existing.resolveSibling("");
        String device = FileVersion.deviceOf(directory);
        try {
            calls.link(link, existing);
            working.add(device);
            refusals.remove(device); // A later mount can get the number of an earlier one.
            rclone.remove(device, true);
            return true;
        } catch (FileAlreadyExistsException | NoSuchFileException e) {
            throw e;
        } catch (UnsupportedOperationException e) {
            refusals.put(device, "");
            return withoutLinks();
        } catch (FileSystemException e) {
            String reason = String.valueOf(e.getReason());
            if (working.contains(device)
                    || !(reason.equals(refusals.get(device)) || isRefusal(e, directory, name, calls))) {
                throw e;
            }
            refusals.put(device, reason);
            return withoutLinks();
        }
    }

    /**
     * Reads the version of a file. A file system without hard links needs no inodes, and makes their numbers up: with rclone, the number
     * changes a moment after a rename. So it is no part of the version there.
     *
     * <p>A process that only reads meets no refusal, so rclone is also known by the type of its mount. Other FUSE mounts may have links, and
     * their backups have recorded versions with the inode.
     */
    Optional<FileVersion> versionOf(Path file, FileSystemCalls calls) throws IOException {
        return FileVersion.of(file, device -> !refusals.containsKey(device) && !isRclone(device, file, calls));
    }

    private boolean isRclone(String device, Path file, FileSystemCalls calls) {
        Boolean known = rclone.get(device);
        if (known == null) { // Not computeIfAbsent, whose lock would let a mount that hangs block others.
            known = calls.isRclone(file.resolveSibling(""));
            rclone.put(device, known);
        }
        return known;
    }

    private boolean withoutLinks() throws ConditionalPutUnsupportedException {
        if (required) {
            throw new ConditionalPutUnsupportedException(
                    "The file system of the location has no hard links, which keep one backup from overwriting another.",
                    "Use one that has them, such as ext4, XFS or NFS, or "
                            + ConditionalPutUnsupportedException.OVERRIDE);
        }
        return false;
    }

    /** Tells whether the file system takes a new file, and refuses to link that one for the same reason. */
    private static boolean isRefusal(
            FileSystemException failure, Path directory, ObjectName name, FileSystemCalls calls) throws IOException {
        // rclone answers each request for a link with an I/O error. From a driver in the kernel, that error is real.
        if (!DiskErrors.mayBeUnsupported(failure)
                && !(failure instanceof AccessDeniedException)
                && !(IoCause.of(failure) == IoCause.DEVICE && calls.isFuse(directory))) {
            return false;
        }
        Path link = TemporaryFile.newPath(directory, name);
        try (TemporaryFile trial = TemporaryFile.create(directory, name, calls)) {
            trial.write(new byte[1], 0, 1);
            trial.force();
            try {
                calls.link(link, trial.path());
            } catch (FileSystemException e) {
                return e.getClass() == failure.getClass() && Objects.equals(e.getReason(), failure.getReason());
            }
            Files.deleteIfExists(link);
            return false;
        }
    }
}
