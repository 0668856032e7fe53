package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fetches the small files of a backup before their turn, across shards and tables. A reader that needs one of them fetches a batch of the
 * following ones with it. So no thread outlives a read, and the job still unpacks shards and calls the host in its own order.
 *
 * <p>It decides nothing. If a file is missing or fails, its reader asks the store itself, and finds the damage or waits for the end of the
 * outage. Readers check all hashes, and ask the throttle. Safe for use by many threads.
 *
 * <p>A batch has at most {@link #MAX_BATCH_BYTES}, or the heap divided by {@link #BATCHES_IN_HEAP} if that is less. At
 * most two batches are in memory. A file whose read hangs holds up all tables of its batch.
 */
public final class Prefetch {

    static final int MAX_BATCH_BYTES = 8 << 20;

    /** A throttle lets one transfer of this size run ahead of its rate anyway. */
    static final int THROTTLED_BATCH_BYTES = 1 << 20;

    static final int BATCHES_IN_HEAP = 32;
    private static final int MAX_BATCH_ITEMS = 256;

    /** Nothing is unpacked while a batch is fetched, so a batch of fewer files would cost more time than it saves. */
    static final int MIN_BATCH_ITEMS = 8;

    private final List<Item> items = new ArrayList<>();

    /** The position of the item that each name belongs to. */
    private final Map<ObjectName, Integer> positions = new HashMap<>();

    private final long batchBytes;

    /** The first item that was in no batch. Guarded by this. */
    private int next;

    /** The latest batch, and the one before it, whose last readers may still be at work. */
    private volatile List<PrefetchBatch> batches = List.of();

    /**
     * A file that a job will read.
     *
     * @param shard present if the job reads the data of a shard, and not only a document
     */
    public record Item(BackupFile file, Optional<ManifestShard> shard) {

        /** Returns an item for the metadata of a table, or for a piece list without its pieces. */
        public static Item document(BackupFile file) {
            return new Item(file, Optional.empty());
        }

        public static Item of(ManifestShard shard) {
            return new Item(shard.file(), Optional.of(shard));
        }

        /** Returns the metadata of a table, and then some of its shards. */
        public static List<Item> of(ManifestTable table, List<ManifestShard> shards) {
            List<Item> items = new ArrayList<>();
            table.metadata().map(Item::document).ifPresent(items::add);
            shards.forEach(shard -> items.add(of(shard)));
            return items;
        }

        boolean hasPieces() {
            return shard.flatMap(ManifestShard::pieces).isPresent();
        }

        /** Returns the names that a reader asks the store for first: that of the file, or those of the pieces in an embedded list. */
        List<ObjectName> names() {
            Optional<byte[]> embedded = file.embedded();
            if (embedded.isEmpty()) {
                return List.of(file.name());
            }
            try {
                return hasPieces()
                        ? PieceListReader.piecesOf(shard.orElseThrow(), embedded.get()).stream()
                                .map(piece -> piece.name().file())
                                .toList()
                        : List.of();
            } catch (IOException e) {
                return List.of(); // Its reader finds the damage.
            }
        }

        private long bytes() {
            return shard.map(ManifestShard::sizeBytes).orElse(file.bytes());
        }
    }

    /**
     * Sends no request yet.
     *
     * @param items in the order in which the job begins to read them; it may leave some out
     * @param throttle the throttle that the readers use
     */
    public Prefetch(List<Item> items, Throttle throttle) {
        this.batchBytes = Math.min(
                throttle.equals(Throttle.NONE) ? MAX_BATCH_BYTES : THROTTLED_BATCH_BYTES,
                Runtime.getRuntime().maxMemory() / BATCHES_IN_HEAP);
        long small = batchBytes / MIN_BATCH_ITEMS;
        items.stream()
                .filter(item -> item.file().bytes() <= small)
                .map(item -> item.bytes() <= small ? item : Item.document(item.file()))
                .forEach(this::add);
    }

    private void add(Item item) {
        List<ObjectName> names = item.names();
        if (!names.isEmpty()) {
            names.forEach(name -> positions.put(name, items.size()));
            items.add(item);
        }
    }

    /** Returns a view of a repository that reads through this prefetch. It needs no closing. */
    public BackupRepository at(BackupRepository repository, JobControl control) {
        return repository.requests().limit() == 1 || items.size() < 2
                ? repository
                : repository.through(store -> new PrefetchingStore(store, name -> file(name, store, control)));
    }

    private Optional<byte[]> file(ObjectName name, ObjectStore store, JobControl control) throws IOException {
        // A reader that asks for the manifest or a large file must not wait for a batch.
        Integer position = positions.get(name);
        if (position != null
                && batches.stream()
                        .noneMatch(
                                batch -> batch.covers(items.get(position).file().name()))) {
            control.awaitSlot();
            StoreWaitTracker.current().call(() -> fetchFrom(position, RetryingStore.plain(store), control));
        }
        if (store instanceof RetryingStore retrying && batches.stream().anyMatch(PrefetchBatch::hasFailed)) {
            retrying.plainHasFailed();
        }
        return batches.stream().flatMap(batch -> batch.take(name).stream()).findFirst();
    }

    /** Fetches the batch that contains an item. Returns false if it is not among the remaining items. */
    private synchronized boolean fetchFrom(int wanted, ObjectStore store, JobControl control) throws IOException {
        if (wanted < next) {
            return false;
        }
        // Parallel readers overtake each other, but a long gap is a table that the job has left out.
        int first = wanted < endOfBatch(next) ? next : wanted;
        next = endOfBatch(first);
        List<PrefetchBatch> last = batches.stream().limit(1).toList();
        batches = last;
        PrefetchBatch batch = PrefetchBatch.fetch(items.subList(first, next), store, control);
        batches = Stream.concat(Stream.of(batch), last.stream()).toList();
        return true;
    }

    private int endOfBatch(int first) {
        int end = first;
        long bytes = 0;
        while (end < Math.min(items.size(), first + MAX_BATCH_ITEMS)
                && bytes + items.get(end).bytes() <= batchBytes) {
            bytes += items.get(end++).bytes();
        }
        return end;
    }
}
