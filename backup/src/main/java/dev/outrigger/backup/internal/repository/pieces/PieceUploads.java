package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.runtime.Waits;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Stores the pieces of one piece group, several at once, and returns them in the order of the tar.
 *
 * <pre>
 *   ask for the piece of the base, if there is one ──► compress, encrypt ──► send
 * </pre>
 *
 * <p>Each step is a task of the {@link PieceWorkers}. After a failure no step begins. A failure is reported without taking memory, since a
 * full heap must not leave the shard waiting for ever. Used by one thread.
 */
final class PieceUploads {

    private final PieceStore store;
    private final PieceWorkers workers;
    private final Compression compression;
    private final Recipients recipients;
    private final JobControl control;
    private final PieceName first;
    private final AtomicLong names = new AtomicLong();

    // Guarded by this.
    private final Deque<Upload> uploads = new ArrayDeque<>();
    private int unfinished;
    private @Nullable Throwable failure;
    private boolean stopped;

    @FunctionalInterface
    private interface Step {
        void run(Upload upload) throws IOException, InterruptedException;
    }

    /** One piece. Each of its steps either starts the next one or ends it. */
    private static final class Upload {

        final PieceBuffer buffer;

        // Guarded by the PieceUploads.
        boolean ended;

        @Nullable
        Piece result;

        Upload(PieceBuffer buffer) {
            this.buffer = buffer;
        }
    }

    /** @param first the name of the first piece of the piece group */
    PieceUploads(
            PieceStore store,
            PieceWorkers workers,
            Compression compression,
            Recipients recipients,
            JobControl control,
            PieceName first) {
        this.store = store;
        this.workers = workers;
        this.compression = compression;
        this.recipients = recipients;
        this.control = control;
        this.first = first;
    }

    /** Adds a new piece. Like the other ways to add one, this releases the buffer in the end. */
    void send(PieceBuffer buffer, Sha256 id) {
        add(buffer, Runnable::run, upload -> compressAndSend(upload, id));
    }

    /** Adds a piece of the base that is known to be unchanged. */
    void reuse(PieceBuffer buffer, Piece known) {
        add(buffer, Runnable::run, upload -> end(upload, known));
    }

    /** Adds a piece of the base if the store still has it, and a new one otherwise. */
    void reuseOrSend(PieceBuffer buffer, Piece known, BasePieceCheck check) {
        add(buffer, workers.requests(), upload -> {
            if (check.isUsable(known)) {
                end(upload, known);
            } else {
                compressAndSend(upload, known.id());
            }
        });
    }

    private void add(PieceBuffer buffer, Executor executor, Step step) {
        Upload upload = new Upload(buffer);
        synchronized (this) {
            uploads.add(upload);
            unfinished++;
        }
        start(upload, executor, step);
    }

    private void compressAndSend(Upload upload, Sha256 id) {
        PieceName name = first.withNumber(names.getAndIncrement());
        start(upload, workers.compressors(), raw -> {
            ArchiveSummary summary = raw.buffer.compress(compression, recipients);
            Step put = compressed -> end(compressed, put(name, compressed.buffer, summary, id));
            start(raw, workers.requests(), compressed -> runInWindow(compressed, put));
        });
    }

    /** Sends a piece within the send window. Records a failure before it releases the window, so that waiting pieces are not sent. */
    private void runInWindow(Upload upload, Step put) throws InterruptedException {
        int bytes = upload.buffer.length();
        workers.window().acquire(bytes);
        long began = System.nanoTime();
        try {
            run(upload, put);
        } finally {
            workers.window().release(bytes, System.nanoTime() - began);
        }
    }

    private Piece put(PieceName name, PieceBuffer buffer, ArchiveSummary summary, Sha256 id) throws IOException {
        StoredObject stored = store.put(name, buffer.content()).requireBytes(summary.bytes());
        return new Piece(
                name, stored.bytes(), new Sha256(summary.sha256()), summary.rawBytes(), id, Piece.versionOf(stored));
    }

    private void start(Upload upload, Executor executor, Step step) {
        try {
            executor.execute(() -> run(upload, step));
        } catch (RuntimeException | Error e) { // No thread could be started.
            fail(upload, e);
        }
    }

    private void run(Upload upload, Step step) {
        try {
            if (isStopped()) {
                end(upload, null);
            } else {
                control.throwIfStopped();
                step.run(upload);
            }
        } catch (Exception | Error e) {
            fail(upload, e);
        }
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    private synchronized void fail(Upload upload, Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
        stopped = true;
        end(upload, null);
    }

    private synchronized void end(Upload upload, @Nullable Piece result) {
        if (!upload.ended) {
            upload.ended = true;
            upload.result = result;
            unfinished--;
            notifyAll();
            upload.buffer.release();
        }
    }

    /**
     * Removes and returns the oldest piece, if it is at the location.
     *
     * @param maxWaiting if more pieces than this were added and not returned, this method waits for the oldest
     * @throws IOException the first failure of any piece
     */
    synchronized Optional<Piece> poll(int maxWaiting) throws IOException {
        try {
            while (failure == null && uploads.size() > maxWaiting && !uploads.element().ended) {
                wait();
            }
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        }
        if (failure != null) {
            throw CaughtFailures.rethrowIo(failure);
        }
        return uploads.isEmpty() || !uploads.element().ended
                ? Optional.empty()
                : Optional.of(Objects.requireNonNull(uploads.remove().result));
    }

    /** Drops the steps that have not begun. Waits for the others even if interrupted, so that no piece is written afterwards. */
    synchronized void stop() {
        stopped = true;
        Waits.uninterruptiblyWhile(() -> unfinished > 0, this::wait);
    }

    /** Removes all pieces of the piece group, after {@link #stop}. */
    void removeAll() throws IOException {
        for (long number = 0; number < names.get(); number++) {
            store.remove(first.withNumber(number));
        }
    }
}
