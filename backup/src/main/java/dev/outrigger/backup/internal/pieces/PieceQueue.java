package dev.outrigger.backup.internal.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * Opens the pieces of a list in order. An object store needs two round trips for each, so other threads open the next ones meanwhile. Used by
 * one thread.
 */
final class PieceQueue implements Closeable {

    private static final int MAX_AHEAD = 4;

    private final PieceStore store;
    private final PieceList list;
    private final Semaphore permits;

    /** Each of them holds a permit. */
    private final Deque<Opening> ahead = new ArrayDeque<>();

    private final List<Thread> threads = new ArrayList<>();
    private final ExecutorService executor = Executors.newFixedThreadPool(MAX_AHEAD, this::newThread);

    /** @param stored empty if the piece is missing; the receiver closes it */
    record Opened(Piece piece, Optional<InputStream> stored) {}

    private record Opening(Piece piece, Future<Optional<InputStream>> stored) {}

    /** @param list closed with this queue */
    PieceQueue(PieceStore store, PieceList list, Semaphore permits) {
        this.store = store;
        this.list = list;
        this.permits = permits;
    }

    private Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "outrigger-pieces-" + (threads.size() + 1));
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    /** Returns the next piece; empty at the end. */
    Optional<Opened> next() throws IOException {
        openAhead();
        Opening first = ahead.peek();
        if (first == null) {
            Optional<Piece> piece = list.next();
            return piece.isEmpty() ? Optional.empty() : Optional.of(new Opened(piece.get(), store.read(piece.get())));
        }
        Opened opened = new Opened(first.piece(), await(first));
        ahead.remove();
        permits.release();
        return Optional.of(opened);
    }

    private void openAhead() throws IOException {
        while (ahead.size() < MAX_AHEAD && permits.tryAcquire()) {
            int before = ahead.size();
            try {
                Optional<Piece> piece = list.next();
                if (piece.isEmpty()) {
                    return;
                }
                ahead.add(new Opening(piece.get(), executor.submit(() -> store.read(piece.get()))));
            } finally {
                permits.release(ahead.size() > before ? 0 : 1);
            }
        }
    }

    private static Optional<InputStream> await(Opening opening) throws IOException {
        try {
            return opening.stored().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Interrupts.toIoException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            if (e.getCause() instanceof RuntimeException runtime) {
                throw runtime;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
    }

    /** Ends the threads, and closes the pieces that they have opened in vain. */
    @Override
    public void close() throws IOException {
        executor.shutdownNow();
        boolean interrupted = Thread.interrupted();
        for (Thread thread : threads) {
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        ahead.forEach(PieceQueue::discard);
        permits.release(ahead.size());
        ahead.clear();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        list.close();
    }

    private static void discard(Opening opening) {
        try {
            Optional<InputStream> stored = opening.stored().isDone() ? await(opening) : Optional.empty();
            if (stored.isPresent()) {
                stored.get().close();
            }
        } catch (IOException | RuntimeException e) {
            // Nobody needs this piece any more, and the reader has a failure of its own.
        }
    }
}
