package dev.outrigger.backup.store.file;

import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Recognizes errors of the operating system by their text, because Java reports nothing else. */
public final class DiskErrors {

    private static final String DISK_FULL_IN_ENGLISH = "No space left on device";
    private static final List<String> DISK_FULL =
            List.of(DISK_FULL_IN_ENGLISH, "Disk quota exceeded", diskFullInLocalLanguage());
    private static final List<String> READ_ONLY = List.of("Read-only file system");
    private static final List<String> HARD_LINKS_UNSUPPORTED =
            List.of("Operation not permitted", "Operation not supported", "Function not implemented");

    private DiskErrors() {}

    /** Returns the text in the language of the process, in which the C library translates it. Linux has a device that is always full. */
    private static String diskFullInLocalLanguage() {
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            full.write(0);
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        } catch (RuntimeException | OutOfMemoryError e) { // This class would be unusable until the end of the process.
            return DISK_FULL_IN_ENGLISH;
        }
        return DISK_FULL_IN_ENGLISH;
    }

    /** Returns whether a write failed because the disk is full, or the quota of its user is used up. */
    public static boolean isFull(IOException e) {
        return endsWithAny(e, DISK_FULL);
    }

    /** Converts a failure to the exception that {@link ObjectStore} specifies. */
    static IOException translate(IOException e, Location location) {
        if (!(e instanceof StoreException) && isFull(e)) {
            return new StoreFullException("location: " + location + " (expected: space left)", e);
        }
        if (e instanceof AccessDeniedException || endsWithAny(e, READ_ONLY)) {
            String reason = e instanceof AccessDeniedException denied
                    ? "permission denied" + placeOf(denied.getFile())
                            + " (expected: files and a directory that this node may read and write)"
                    : "read-only file system (expected: a directory that this node may write)";
            return new StoreException("location: " + location + ": " + reason, reason, true, e);
        }
        return StoreException.of(e);
    }

    /** Names a file, unless it is a temporary one: then its directory lacks the permission. */
    private static String placeOf(String file) {
        // Not by way of a Path, which refuses a text that the locale cannot encode.
        String name = file.substring(file.lastIndexOf('/') + 1);
        return TemporaryFile.objectNameOf(name).isPresent() ? "" : " for " + name;
    }

    /** Returns whether a hard link failed because the file system does not support hard links. */
    static boolean isHardLinkUnsupported(FileSystemException e) {
        return endsWithAny(e, HARD_LINKS_UNSUPPORTED);
    }

    private static boolean endsWithAny(IOException e, List<String> reasons) {
        String message = String.valueOf(e.getMessage());
        return reasons.stream().anyMatch(message::endsWith);
    }
}
