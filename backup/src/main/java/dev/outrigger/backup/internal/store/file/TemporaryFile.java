package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.disk.SyncingOutputStream;
import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.internal.file.FileModes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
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
    private final ObjectName name;
    private final Path path;
    private final SyncingOutputStream file;
    private final FileSystemCalls calls;

    private boolean isPublished;

    /** The version of this file before a rename, which may have taken effect although it has failed. */
    private Optional<FileVersion> beforeRename = Optional.empty();

    private TemporaryFile(Path directory, ObjectName name, FileSystemCalls calls) throws IOException {
        this.directory = directory;
        this.name = name;
        this.path = newPath(directory, name);
        this.file = new SyncingOutputStream(
                FileModes.inShared(directory).withReadOnlyFiles().createFile(path), path);
        this.calls = calls;
    }

    /** Creates the file, for its owner only unless the directory is set up for a group. */
    static TemporaryFile create(Path directory, ObjectName name, FileSystemCalls calls) throws IOException {
        return new TemporaryFile(directory, name, calls);
    }

    /** Returns a random temporary name. It has 16 hex digits, or 15 if the name of the object has the maximum length. */
    static Path newPath(Path directory, ObjectName name) {
        String start = "." + name.value() + "."
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        return directory.resolve(
                start.substring(0, Math.min(start.length(), MAX_NAME_BYTES - ".part".length())) + ".part");
    }

    /** Returns the object that a temporary file belongs to; empty for other files. */
    static Optional<String> objectNameOf(Path file) {
        return objectNameOf(file.getFileName().toString());
    }

    static Optional<String> objectNameOf(String fileName) {
        Matcher matcher = NAME_PATTERN.matcher(fileName);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    Path path() {
        return path;
    }

    FileSystemCalls calls() {
        return calls;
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
     * @throws ConditionalPutUnsupportedException if hard links are required, and the file system has none
     */
    boolean publishAs(Path target, HardLinks links) throws IOException {
        isPublished = isPublished || takeName(target, links); // An earlier call may have failed after it took the name.
        if (isPublished) {
            Files.deleteIfExists(path); // A cleanup that finds the object may have deleted this name already.
            calls.forceDirectory(directory);
        }
        return isPublished;
    }

    private boolean takeName(Path target, HardLinks links) throws IOException {
        try {
            return links.tryLink(target, path, name, calls) || renameIfAbsent(target);
        } catch (FileAlreadyExistsException e) {
            return isThisFile(target);
        } catch (NoSuchFileException e) {
            if (FileVersion.isTaken(target)) {
                return isThisFile(target); // If not, the owner of the final name has removed this file as a leftover.
            }
            throw e;
        }
    }

    /** Another writer can take the name between the two steps, as in a bucket without conditional writes. */
    private boolean renameIfAbsent(Path target) throws IOException {
        Optional<FileVersion> version = FileVersion.of(path);
        calls.revalidate(directory);
        if (FileVersion.isTaken(target)) {
            return isThisFile(target);
        }
        beforeRename = version;
        calls.rename(path, target);
        return true;
    }

    /** Returns whether the name is taken by this file. A network file system may repeat a request whose response was lost. */
    private boolean isThisFile(Path target) throws IOException {
        Optional<FileVersion> found = FileVersion.of(target);
        return found.isPresent()
                && (found.equals(FileVersion.of(path))
                        || (beforeRename.filter(found.get()::mayBeRenamed).isPresent() && !FileVersion.isTaken(path)));
    }

    /** Gives the file its final name, and replaces an existing file. */
    void renameTo(Path target) throws IOException {
        calls.rename(path, target);
        calls.forceDirectory(directory);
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
