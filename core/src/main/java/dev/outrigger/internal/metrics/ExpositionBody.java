package dev.outrigger.internal.metrics;

import dev.outrigger.http.BodyStream;
import dev.outrigger.http.Problem;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The text of an exposition. Read by one thread at a time, and aborted by any. */
final class ExpositionBody implements BodyStream {

    private static final Problem ABORTED = Problem.busy(
            "This scrape was read too slowly, and newer scrapes need its memory. Try again, or use fewer scrapers.", 1);

    private final ScrapeMemoryLimit open;
    private Optional<ByteBuffer> firstPiece;
    private long bytes;

    /** Null after {@link #abort()}, so that its snapshot can be collected as garbage. */
    private volatile @Nullable Exposition exposition;

    /** @param firstPiece the first piece of the exposition, if the caller has already taken it */
    ExpositionBody(Exposition exposition, Optional<ByteBuffer> firstPiece, ScrapeMemoryLimit open) {
        this.exposition = exposition;
        this.firstPiece = firstPiece;
        this.open = open;
    }

    @Override
    public Optional<ByteBuffer> next() {
        Optional<ByteBuffer> piece = firstPiece.or(this::write);
        firstPiece = Optional.empty();
        bytes += piece.map(ByteBuffer::remaining).orElse(0);
        open.written(bytes, piece.isEmpty());
        return piece;
    }

    private Optional<ByteBuffer> write() {
        Exposition current = exposition;
        if (current == null) {
            throw ABORTED.asException();
        }
        try {
            return current.next();
        } catch (OutOfMemoryError e) {
            abort();
            throw open.memory.report(e);
        }
    }

    void abort() {
        exposition = null;
    }

    @Override
    public void close() {
        open.remove(this);
    }
}
