package dev.outrigger.backup.store.file;

import dev.outrigger.backup.internal.disk.SyncingOutputStream;
import dev.outrigger.backup.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.file.internal.FileModes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The temporary file of an object that is being written: {@code .NAME.0123456789abcdef.part} in the same directory. A crash leaves the
 * file, and {@link ObjectStore#removeUnfinished} finds it by its name. Used by one thread.
 */
final class TemporaryFile implements Closeable {

    private static final int MAX_NAME_BYTES = 255;
    private static final Pattern NAME_PATTERN = Pattern.compile("\\.(.+)\\.[0-9a-f]{15,16}\\.part");

    private final Path directory;
    private final Path path;
    private final SyncingOutputStream file;
    private final Runnable afterLink;

    private boolean isLinked;

    private TemporaryFile(Path directory, Path path, SyncingOutputStream file, Runnable afterLink) {
        this.directory = directory;
        this.path = path;
        this.file = file;
        this.afterLink = afterLink;
    }

    /** Creates the file, for its owner only unless the directory is set up for a group. */
    static TemporaryFile create(Path directory, ObjectName name) throws IOException {
        return create(directory, name, () -> {});
    }

    /** For tests: {@code afterLink} runs while the file has both its temporary and its final name. */
    static TemporaryFile create(Path directory, ObjectName name, Runnable afterLink) throws IOException {
        Path path = directory.resolve(nameFor(name.value()));
        FileChannel channel = FileModes.inShared(directory).withReadOnlyFiles().createFile(path);
        return new TemporaryFile(directory, path, new SyncingOutputStream(channel, path), afterLink);
    }

    /** Returns the object that a temporary file belongs to; empty for other files. */
    static Optional<String> objectNameOf(Path file) {
        return objectNameOf(file.getFileName().toString());
    }

    static Optional<String> objectNameOf(String fileName) {
        Matcher matcher = NAME_PATTERN.matcher(fileName);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    void write(byte[] bytes, int offset, int length) throws IOException {
        file.write(bytes, offset, length);
    }

    /** Forces the content to the disk. After a failure the content is lost, even if a second call succeeds. */
    void force() throws IOException {
        file.force();
        file.close();
    }

    /**
     * Gives the file its final name, if that is free, and removes the temporary name. The final name stays after any later failure: others
     * may have seen it, and a node may have deleted an older backup because of it.
     *
     * @return false if the final name is taken
     * @throws ConditionalPutUnsupportedException if the file system has no hard links; a rename would replace an existing file
     */
    boolean linkTo(Path target) throws IOException {
        isLinked = isLinked || link(target); // An earlier call may have failed after it created the link.
        if (isLinked) {
            afterLink.run();
            Files.deleteIfExists(path); // A cleanup that finds the object may have deleted this name already.
            DurableFile.forceDirectory(directory);
        }
        return isLinked;
    }

    private boolean link(Path target) throws IOException {
        try {
            Files.createLink(target, path);
        } catch (FileAlreadyExistsException e) {
            if (!isSameFile(target)) {
                return false;
            }
        } catch (NoSuchFileException e) {
            if (Files.exists(target)) {
                return false; // The owner of the final name has removed this file as a leftover.
            }
            throw e;
        } catch (UnsupportedOperationException e) {
            throw withoutHardLinks();
        } catch (FileSystemException e) {
            throw hasNoHardLinks(e) ? withoutHardLinks() : e;
        }
        return true;
    }

    /** Tells whether the file system lacks hard links: a test write succeeds, but a link under another name fails for the same reason. */
    private boolean hasNoHardLinks(FileSystemException failure) throws IOException {
        if (DiskErrors.isFull(failure) || DiskErrors.tryWrite(directory) != DiskErrors.Trial.DATA) {
            return false;
        }
        Path other = directory.resolve(nameFor(objectNameOf(path).orElseThrow()));
        try {
            Files.createLink(other, path);
        } catch (FileSystemException e) {
            return Objects.equals(e.getReason(), failure.getReason());
        }
        Files.deleteIfExists(other);
        return false;
    }

    /** Returns a random temporary name. It has 16 hex digits, or 15 if the name of the object has the maximum length. */
    private static String nameFor(String object) {
        String start = "." + object + "."
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        return start.substring(0, Math.min(start.length(), MAX_NAME_BYTES - ".part".length())) + ".part";
    }

    /** Returns whether the name is taken by this file. A network file system may repeat a request whose response was lost. */
    private boolean isSameFile(Path target) throws IOException {
        Optional<FileVersion> ours = FileVersion.of(path);
        return ours.isPresent() && ours.equals(FileVersion.of(target));
    }

    private static ConditionalPutUnsupportedException withoutHardLinks() {
        return new ConditionalPutUnsupportedException(
                "The file system of the location has no hard links, which keep one backup from overwriting another.",
                "Use one that has them, such as ext4, XFS or NFS, or use a bucket.");
    }

    /** Gives the file its final name, and replaces an existing file. */
    void renameTo(Path target) throws IOException {
        Files.move(path, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        DurableFile.forceDirectory(directory);
    }

    /** Removes the temporary file, if it still exists. */
    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            Files.deleteIfExists(path);
        }
    }
}
