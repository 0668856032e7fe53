package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/**
 * Reuses the pieces of the base for a file that the backup skips. A piece that is gone could not be sent again without the file, so all are confirmed
 * before the first is used. The lines after the first batch are read twice for that, so the memory does not depend on their number. Used by one
 * thread.
 */
final class SkippedFilePieces {

    private static final int BATCH_LINES = 256;

    private final BasePieceIndex base;
    private final UnchangedPieceLookup listed;
    private final BasePieceCheck check;
    private final Executor requests;
    private final JobControl control;

    /** Receives pieces in the order of the tar. */
    @FunctionalInterface
    interface Receiver {
        void add(Piece piece) throws IOException;
    }

    SkippedFilePieces(
            BasePieceIndex base,
            UnchangedPieceLookup listed,
            BasePieceCheck check,
            Executor requests,
            JobControl control) {
        this.base = base;
        this.listed = listed;
        this.check = check;
        this.requests = requests;
        this.control = control;
    }

    /**
     * Passes on all pieces of a part of the tar, or none.
     *
     * @param rawBytes the length of that part
     * @return false if the base lacks a line, or the store a piece
     */
    boolean tryCopy(int firstLine, long rawBytes, int maxPieceBytes, Receiver receiver) throws IOException {
        long end = firstLine + Math.ceilDiv(rawBytes, maxPieceBytes);
        if (end > base.size()) {
            return false;
        }
        List<Piece> first = batch(firstLine, (int) end);
        if (!confirmAll(first, firstLine, (int) end, rawBytes)) {
            return false;
        }
        for (int line = firstLine; line < end; line += BATCH_LINES) {
            for (Piece piece : line == firstLine ? first : batch(line, (int) end)) {
                receiver.add(piece);
            }
        }
        return true;
    }

    private boolean confirmAll(List<Piece> first, int firstLine, int end, long rawBytes) throws IOException {
        long found = 0;
        for (int line = firstLine; line < end; line += BATCH_LINES) {
            List<Piece> unlisted = new ArrayList<>();
            for (Piece piece : line == firstLine ? first : batch(line, end)) {
                found += piece.rawBytes();
                if (!listed.confirm(piece)) {
                    unlisted.add(piece);
                }
            }
            if (!areUsable(unlisted)) {
                return false;
            }
        }
        return found == rawBytes;
    }

    private List<Piece> batch(int line, int end) throws IOException {
        control.throwIfStopped();
        if (Thread.currentThread().isInterrupted()) {
            throw Interrupts.toIoException(new InterruptedException());
        }
        return base.lines(line, Math.min(end, line + BATCH_LINES));
    }

    /**
     * Checks pieces in parallel. The caller runs each request that no worker has begun, so it never waits behind uploads, and in a directory hardly
     * at all.
     */
    private boolean areUsable(List<Piece> pieces) throws IOException {
        List<FutureTask<Boolean>> tasks = pieces.stream()
                .map(piece -> new FutureTask<>(() -> check.isUsable(piece)))
                .toList();
        try {
            for (int i = tasks.size() - 1; i > 0; i--) {
                requests.execute(tasks.get(i));
            }
            for (FutureTask<Boolean> task : tasks) {
                task.run();
                if (!task.get()) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        } catch (ExecutionException e) {
            throw CaughtFailures.rethrowIo(e.getCause());
        } finally {
            tasks.forEach(task -> task.cancel(false));
        }
    }
}
