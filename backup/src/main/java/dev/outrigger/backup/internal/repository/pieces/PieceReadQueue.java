package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;

/**
 * Opens the pieces of a list in order. From an object store, other threads fetch the next ones meanwhile. A piece for
 * which no memory is left is only opened, which still saves the reader a round trip. Used by one thread.
 *
 * <p>One GET per piece is enough, since the list has its length. If the response has another length, a HEAD and a
 * second GET tell damage from a response that a proxy has cut. While the node writes a backup to a bucket, readers
 * leave their memory to it.
 */
final class PieceReadQueue implements Closeable {

    private static final int THREADS = 4;

    /** More than there are threads, so that these go on while the reader is busy. */
    private static final int MAX_AHEAD = 2 * THREADS;

    private final PieceStore store;
    private final PieceListReader list;
    private final Predicate<Piece> wanted;
    private final ObjectStore.ReadAhead limits;
    private final DaemonThreadPool threads = DaemonThreadPool.of("pieces", THREADS);
    private final Deque<Fetch> ahead = new ArrayDeque<>();

    /** How many permits for objects this queue holds. */
    private int permits;

    /** The memory of the piece that the reader has now. */
    private List<byte[]> current = new ArrayList<>();

    /** The offset in the tar at which the next line of the list begins. */
    private long listed;

    /** Pieces that end at or before this offset are left out. */
    private long from;

    /** Pieces that begin at or after this offset are not fetched ahead. */
    private long until = Long.MAX_VALUE;

    /**
     * @param end the offset in the tar at which the piece ends
     * @param stored empty if the piece is missing; the receiver closes it before it asks for the next
     */
    record Opened(Piece piece, long end, Optional<InputStream> stored) {}

    /** @param memory for the piece; empty if it is only opened */
    private record Fetch(Piece piece, long end, List<byte[]> memory, Future<Optional<InputStream>> stored) {}

    /** @param list closed with this queue */
    PieceReadQueue(PieceStore store, PieceListReader list, Predicate<Piece> wanted, ObjectStore.ReadAhead limits) {
        this.store = store;
        this.list = list;
        this.wanted = wanted;
        this.limits = limits;
    }

    /** Leaves out the pieces before a range of the tar, and fetches ahead only within it. The previous range must have been read. */
    void moveTo(long from, long until) {
        this.from = from;
        this.until = until;
    }

    /** Returns the length of the tar according to the list. Called after the last piece. */
    long rawBytes() {
        return listed;
    }

    /** Returns the next wanted piece; empty at the end. */
    Optional<Opened> next() throws IOException {
        limits.memory().release(current);
        fetchAhead();
        Fetch first = ahead.peek();
        if (first == null) {
            Optional<Piece> piece = nextWanted();
            return piece.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Opened(piece.get(), listed, store.read(piece.get())));
        }
        Opened opened = new Opened(first.piece(), first.end(), await(first));
        current = ahead.remove().memory();
        releasePermits(1);
        return Optional.of(opened);
    }

    private Optional<Piece> nextWanted() throws IOException {
        for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
            listed += Math.min(piece.get().rawBytes(), Long.MAX_VALUE - listed); // A list is untrusted input.
            if (listed > from && wanted.test(piece.get())) {
                return piece;
            }
        }
        return Optional.empty();
    }

    private void fetchAhead() throws IOException {
        while (Math.max(listed, from) < until && wantsMore() && limits.objects().tryAcquire()) {
            permits++;
            Optional<Piece> piece = nextWanted();
            if (piece.isEmpty()) {
                releasePermits(1);
                return;
            }
            List<byte[]> memory = new ArrayList<>();
            FutureTask<Optional<InputStream>> task = new FutureTask<>(() -> fetch(piece.get(), memory));
            ahead.add(new Fetch(piece.get(), listed, memory, task));
            // At least one byte more than the piece has, which shows the reader an object that is too long.
            limits.memory().tryTake(piece.get().bytes() / limits.memory().chunkBytes() + 1, memory);
            threads.execute(task);
        }
    }

    /** Tells whether to fetch another piece. Allows only a few without memory, because a store drops an unread response after a while. */
    private boolean wantsMore() {
        return ahead.size() < THREADS
                || (ahead.size() < MAX_AHEAD && !ahead.getLast().memory().isEmpty());
    }

    private void releasePermits(int count) {
        permits -= count;
        limits.objects().release(count);
    }

    private Optional<InputStream> fetch(Piece piece, List<byte[]> memory) throws IOException {
        Optional<InputStream> stored = store.read(piece);
        if (stored.isEmpty() || memory.isEmpty()) {
            return stored;
        }
        try (InputStream in = stored.get()) {
            return Optional.of(ChunkedBytes.read(in, memory).open());
        }
    }

    private static Optional<InputStream> await(Fetch fetch) throws IOException {
        try {
            return fetch.stored().get();
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        } catch (ExecutionException e) {
            throw CaughtFailures.rethrowIo(e.getCause());
        }
    }

    /** Ends the threads, and closes the pieces that they have opened in vain. */
    @Override
    public void close() throws IOException {
        try (list) {
            threads.shutdownNow();
            threads.join(() -> {});
            boolean interrupted = Thread.interrupted();
            for (Fetch fetch : ahead) {
                discard(fetch);
                limits.memory().release(fetch.memory());
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        } finally {
            ahead.clear();
            releasePermits(permits);
            limits.memory().release(current);
            limits.memory().shrinkIfIdle();
        }
    }

    private static void discard(Fetch fetch) {
        try {
            Optional<InputStream> stored = fetch.stored().isDone() ? await(fetch) : Optional.empty();
            if (stored.isPresent()) {
                stored.get().close();
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // Nobody needs this piece any more, and the reader has a failure of its own.
        }
    }
}
