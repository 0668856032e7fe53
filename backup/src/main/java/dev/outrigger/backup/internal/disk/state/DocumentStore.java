package dev.outrigger.backup.internal.disk.state;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.LockFile;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A directory of documents with versions, one file each, for one process at a time.
 *
 * <pre>
 *   {id}{suffix}              a document
 *   {id}{suffix}.unreadable   a document that could not be decoded, kept for the operator
 *   .{id}{suffix}.tmp         a document that is being written
 *   leftover-{uuid}           what could not be deleted, see {@link Leftovers}
 *   .lock                     locked by the process that uses the directory
 * </pre>
 *
 * <p>A new version is written to a temporary file, forced to the disk and renamed over the old version; then the directory is forced.
 * After a crash of the process or the machine, the file contains the old version or the new one. Only the owner can read the files.
 *
 * <p>Safe for use by any thread. A change takes as long as a forced write to the disk.
 *
 * @param <D> a document; immutable
 */
public final class DocumentStore<D> implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.files");
    private static final String UNREADABLE_SUFFIX = ".unreadable";
    private static final String TEMPORARY_SUFFIX = ".tmp";

    private final Path directory;
    private final Format<D> format;
    private final LockFile lock;

    /** The documents on the disk, by id. Guarded by this. */
    private final Map<String, D> documents = new HashMap<>();

    /** Guarded by this. */
    private boolean closed;

    private final Leftovers leftovers = new Leftovers();
    private final AtomicLong unreadable = new AtomicLong();
    private final Set<Path> unreadableFiles = ConcurrentHashMap.newKeySet();

    private DocumentStore(Path directory, Format<D> format, LockFile lock) {
        this.directory = directory;
        this.format = format;
        this.lock = lock;
    }

    /**
     * How documents are stored.
     *
     * @param name the name of the store, for messages
     * @param suffix the end of the file names
     * @param version returns the version of a document, at least 1
     * @param encoder returns the content of the file
     * @param decoder returns the document with an id from the content of its file; throws a {@link RuntimeException} if it is damaged
     */
    public record Format<D>(
            String name,
            String suffix,
            ToLongFunction<D> version,
            Function<D, byte[]> encoder,
            BiFunction<String, byte[], D> decoder) {}

    /** Another process, or another store of this process, uses the directory. */
    public static final class LockedException extends IOException {

        private static final long serialVersionUID = 1L;

        LockedException(String message) {
            super(message);
        }
    }

    /**
     * Opens a directory and reads its documents. Creates the directory if it does not exist. A document that cannot be read is logged
     * and {@linkplain #unreadable() counted}; the others are available.
     *
     * @throws LockedException if the directory is in use
     * @throws IOException if the directory cannot be read or written
     */
    public static <D> DocumentStore<D> open(Path directory, Format<D> format) throws IOException {
        Path absolute = directory.toAbsolutePath();
        DurableFile.createDirectories(absolute);
        LockFile lock = LockFile.tryLock(absolute.resolve(".lock"))
                .orElseThrow(
                        () -> new LockedException(
                                "The " + format.name + " " + absolute
                                        + " is in use by another process, or by another node in this one. Stop that one, or give each node its own state directory."));
        DocumentStore<D> store = new DocumentStore<>(absolute, format, lock);
        try {
            forceLockFile(absolute);
            store.readAll();
            return store;
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Makes the lock file survive a power cut, since a directory without files counts as new at the next start. A failure does not end the start,
     * which must work on a full disk.
     */
    private static void forceLockFile(Path directory) {
        try {
            DurableFile.forceDirectory(directory);
        } catch (IOException e) {
            LOG.debug("{} cannot be forced to the disk now; the first document does that", directory, e);
        }
    }

    private synchronized void readAll() throws IOException {
        for (Path file : leftovers.sweep(directory)) {
            String name = file.getFileName().toString();
            if (name.endsWith(format.suffix + TEMPORARY_SUFFIX)) {
                leftovers.delete(file); // The process ended before the rename.
            } else if (name.endsWith(format.suffix + UNREADABLE_SUFFIX)) {
                unreadableFiles.add(file);
            } else if (name.endsWith(format.suffix)) {
                read(file, name.substring(0, name.length() - format.suffix.length()));
            }
        }
    }

    private void read(Path file, String id) throws IOException {
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (IOException e) {
            // The disk may have failed, not the document: the next start tries again.
            unreadable.incrementAndGet();
            unreadableFiles.add(file);
            LOG.error(
                    "{} The node goes on without that file, and reads it again at its next start.",
                    IoCause.of(e).explain("The " + format.name + " cannot read " + file),
                    e);
            return;
        }
        try {
            documents.put(id, format.decoder.apply(id, content));
        } catch (RuntimeException e) { // One damaged document must not make the others unavailable.
            unreadable.incrementAndGet();
            Path quarantined = file.resolveSibling(file.getFileName() + UNREADABLE_SUFFIX);
            Files.move(file, quarantined, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            unreadableFiles.add(quarantined);
            LOG.error(
                    "The {} has a damaged record {} ({}). The node has renamed it to {}, and goes on without it."
                            + " Check the disk, and request that job again if you still need it.",
                    format.name,
                    id,
                    e.getMessage(),
                    quarantined.getFileName());
        }
    }

    /** Returns how many documents could not be read when the store was opened. */
    public long unreadable() {
        return unreadable.get();
    }

    /** Returns what cannot be removed from the directory. */
    public Leftovers leftovers() {
        return leftovers;
    }

    /** Returns the file that a document is stored in. */
    public Path file(String id) {
        return directory.resolve(id + format.suffix);
    }

    /** Returns the files of documents that could not be read, by this process or an earlier one, and that nobody has removed since. */
    public List<Path> unreadableFiles() {
        return unreadableFiles.stream().filter(Files::exists).sorted().toList();
    }

    /** Returns all documents, in no particular order. */
    public synchronized List<D> list() throws IOException {
        requireOpen();
        return List.copyOf(documents.values());
    }

    public synchronized Optional<D> find(String id) throws IOException {
        requireOpen();
        return Optional.ofNullable(documents.get(id));
    }

    /**
     * Writes a document if the stored version is the one before: its version minus 1, where 0 means that there is none.
     *
     * @return false if another version is stored; nothing is changed then
     * @throws IOException if the document was not written, or may be lost if the machine crashes
     */
    public synchronized boolean put(String id, D document) throws IOException {
        requireOpen();
        if (version(id) != format.version.applyAsLong(document) - 1) {
            return false;
        }
        DurableFile.write(file(id), format.encoder.apply(document));
        documents.put(id, document); // Until the directory is forced, a crash of the machine can undo the write.
        DurableFile.forceDirectory(directory);
        return true;
    }

    private long version(String id) {
        D stored = documents.get(id);
        return stored == null ? 0 : format.version.applyAsLong(stored);
    }

    /**
     * Removes a document if this version is stored. It may be there again at the next start: the directory is not forced, and a file that
     * cannot be deleted only becomes one of the {@link #leftovers}.
     *
     * @return false if another version, or none, is stored
     */
    public synchronized boolean remove(String id, long version) throws IOException {
        requireOpen();
        if (version(id) != version) {
            return false;
        }
        leftovers.delete(file(id));
        documents.remove(id);
        return true;
    }

    /** Removes a document, whatever its version. Once this returns, the removal survives a crash. */
    public synchronized void remove(String id) throws IOException {
        requireOpen();
        if (Files.deleteIfExists(file(id))) {
            documents.remove(id);
            DurableFile.forceDirectory(directory);
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the " + format.name + " is closed");
        }
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /** Releases the directory for other processes. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            try {
                lock.close();
            } catch (IOException e) {
                LOG.warn("The {} cannot release its lock, which ends with this process", format.name, e);
            }
        }
    }
}
