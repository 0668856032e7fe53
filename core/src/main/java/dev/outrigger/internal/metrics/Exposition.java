package dev.outrigger.internal.metrics;

import dev.outrigger.internal.metrics.MetricsSnapshot.SourceFamily;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The response to one scrape: repairs one family after another for the format, and writes it in chunks. A slow client
 * needs memory for one chunk only, or in the protobuf format for one family.
 *
 * <p>For one thread at a time. What cannot be served is left out and counted, so the output is always valid.
 */
public final class Exposition {

    /** A chunk ends with the sample that reaches this size, so it is a little longer. */
    static final int CHUNK_BYTES = 32 * 1024;

    private static final int BUFFER_BYTES = CHUNK_BYTES + 4 * 1024;

    private final Utf8Buffer out = new Utf8Buffer(BUFFER_BYTES);
    private final int chunkBytes;
    private final ExpositionFormat format;
    private final NameFilter filter;
    private final OpenMetricsRepair openMetrics;
    private final ScrapeErrors errors;
    private final Deque<SourceFamily> remaining;

    /** The family that is being written, the writers of its parts, and why the first of its samples was left out. */
    private @Nullable SourceFamily current;

    private final Deque<FamilyWriter> writers = new ArrayDeque<>();
    private @Nullable Throwable loss;
    private final Consumer<Throwable> losses = this::lose;
    private boolean ended;

    Exposition(
            ExpositionFormat format,
            NameFilter filter,
            List<SourceFamily> families,
            Set<String> names,
            ScrapeErrors errors,
            int chunkBytes) {
        this.chunkBytes = chunkBytes;
        this.format = format;
        this.filter = filter;
        this.openMetrics = new OpenMetricsRepair(filter, names);
        this.errors = errors;
        // A copy, so that the garbage collector can free each family after it is written, even if the client is slow.
        this.remaining = new ArrayDeque<>(families);
    }

    /**
     * Writes the next chunk. All chunks but the last have about 32 KiB.
     *
     * @return the chunk, valid until the next call; empty after the last one
     */
    public Optional<ByteBuffer> next() {
        out.clear();
        while (out.size() < chunkBytes && !ended) {
            if (writers.isEmpty()) {
                nextFamily();
            } else if (writers.element().writeUpTo(out, chunkBytes)) {
                writers.remove();
            }
        }
        return out.size() == 0 ? Optional.empty() : Optional.of(out.view());
    }

    /** Returns whether the last chunk was returned. */
    public boolean isEnded() {
        return ended;
    }

    private void nextFamily() {
        if (current != null) {
            errors.recordWriting(current.source(), current.family().metadata().base(), loss);
            current.family().content().served(format.isProtobuf());
            current = null;
            loss = null;
        }
        SourceFamily next = remaining.poll();
        if (next == null) {
            out.ascii(format.isOpenMetrics() ? OpenMetricsWriter.END : "");
            ended = true;
        } else if (filter.suffixesOf(next.family().metadata()) != 0) {
            current = next;
            try {
                repair(next.family());
            } catch (RuntimeException | Error e) { // A library of the host, or a lack of memory for this family.
                writers.clear();
                loss = e;
            }
        }
    }

    private void lose(Throwable error) {
        loss = loss == null ? error : loss;
    }

    private void repair(Family family) {
        boolean utf8 = format.hasUtf8Names();
        if (format.isProtobuf()) {
            for (ProtobufRepair.Message message : ProtobufRepair.repair(family, filter, utf8, losses)) {
                writers.add(ProtobufWriter.of(message, utf8));
            }
        } else if (format.isOpenMetrics()) {
            for (Family part : openMetrics.repair(family, losses)) {
                writers.add(new OpenMetricsWriter(part, utf8, losses));
            }
        } else {
            for (Family part : TextRepair.repair(family, filter)) {
                writers.add(new TextWriter(part, utf8, losses));
            }
        }
    }
}
