package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.repository.Prefetch.Item;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The content of small files that a {@link Prefetch} has requested together. Safe for use by many threads. */
final class PrefetchBatch {

    private static final Log LOG = Log.of("outrigger.backup");

    /** A thread that reads from a disk gets a direct buffer of this size. */
    private static final int STEP_BYTES = 64 << 10;

    private final Set<ObjectName> covered;

    /** Metadata and lists with the right hash, which a job may read twice. */
    private final Map<ObjectName, byte[]> documents = new ConcurrentHashMap<>();

    /** Archives and pieces. Each is given out once, so a reader that doubts it gets a second answer from the store. */
    private final Map<ObjectName, byte[]> data = new ConcurrentHashMap<>();

    private volatile boolean hasFailed;

    private PrefetchBatch(List<Item> items) {
        this.covered = items.stream().map(item -> item.file().name()).collect(Collectors.toSet());
    }

    /**
     * Fetches the files, and then their pieces. Ends at the first failure.
     *
     * @param store must not retry requests, or one bad file would also delay the tables before it in the batch
     */
    static PrefetchBatch fetch(List<Item> items, ObjectStore store, JobControl control) throws IOException {
        PrefetchBatch batch = new PrefetchBatch(items);
        ParallelRequests requests = ParallelRequests.of(store);
        try {
            List<Piece> pieces = requests.map(items, (Item item) -> batch.fetchFile(item, store, control)).stream()
                    .flatMap(List::stream)
                    .distinct()
                    .toList();
            requests.forEach(pieces, (Piece piece) -> {
                ObjectName name = piece.name().file();
                read(store.pieces(), name, piece.bytes(), control).ifPresent(bytes -> batch.data.put(name, bytes));
            });
        } catch (IOException e) {
            Interrupts.throwIfInterrupted(e);
            batch.hasFailed = true;
            LOG.debug("Some files of a backup could not be fetched before their turn", e);
        }
        return batch;
    }

    /** Returns the pieces that are wanted with the file. */
    private List<Piece> fetchFile(Item item, ObjectStore store, JobControl control) throws IOException {
        BackupFile file = item.file();
        Optional<byte[]> found = file.isEmbedded() ? file.embedded() : read(store, file.name(), file.bytes(), control);
        if (found.isEmpty()) {
            return List.of();
        }
        byte[] content = found.get();
        if (item.shard().isPresent() && !item.hasPieces()) {
            data.put(file.name(), content);
        } else if (file.matches(content.length, Sha256.of(content))) {
            documents.put(file.name(), content);
            return item.hasPieces() ? PieceListReader.piecesOf(item.shard().orElseThrow(), content) : List.of();
        }
        return List.of();
    }

    /** Returns the content of a file that exists and has the expected length. */
    private static Optional<byte[]> read(ObjectStore store, ObjectName name, long bytes, JobControl control)
            throws IOException {
        control.throwIfStopped();
        Optional<InputStream> stored = store.readExpecting(name, bytes);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = stored.get()) {
            byte[] content = new byte[Math.toIntExact(bytes)];
            int length = 0;
            int count = 1;
            while (length < content.length && count > 0) {
                count = in.readNBytes(content, length, Math.min(STEP_BYTES, content.length - length));
                length += count;
            }
            return length == content.length && in.read() < 0 ? Optional.of(content) : Optional.empty();
        }
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Tells whether a file belongs to this batch, even if it could not be fetched. */
    boolean covers(ObjectName name) {
        return covered.contains(name);
    }

    Optional<byte[]> take(ObjectName name) {
        return Optional.ofNullable(documents.get(name)).or(() -> Optional.ofNullable(data.remove(name)));
    }
}
