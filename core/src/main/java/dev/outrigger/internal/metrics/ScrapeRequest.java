package dev.outrigger.internal.metrics;

import dev.outrigger.http.BodyStream;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.http.EmptyBody;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * What one scraper asks for. Immutable.
 *
 * @param gzip whether the scraper accepts a compressed body
 * @param filter selects the metrics of the response
 * @param timeout how long the scraper waits
 */
record ScrapeRequest(ExpositionFormat format, boolean gzip, NameFilter filter, Duration timeout) {

    static final String TIMEOUT_HEADER = "X-Prometheus-Scrape-Timeout-Seconds";

    /** Below this size, compression saves no packet. */
    private static final int MIN_GZIP_BYTES = 1024;

    private static final int OK = 200;
    private static final String VARY = "Accept, Accept-Encoding";

    static final double DEFAULT_TIMEOUT_SECONDS = 10;
    private static final double MIN_TIMEOUT_SECONDS = 0.01;
    static final double MAX_TIMEOUT_SECONDS = 300;
    private static final Duration MIN_MARGIN = Duration.ofMillis(500);
    private static final double NANOS_PER_SECOND = 1e9;

    static ScrapeRequest of(Request request, AcceptedFormat accepted) {
        return new ScrapeRequest(
                accepted.format(),
                accepted.gzip(),
                NameFilter.of(request.query().all("name[]")),
                timeout(request.header(TIMEOUT_HEADER)));
    }

    /** @param header the scraper's timeout in seconds; if absent or invalid, 10 s, the default of Prometheus */
    static Duration timeout(Optional<String> header) {
        double seconds = header.map(ScrapeRequest::seconds).orElse(DEFAULT_TIMEOUT_SECONDS);
        return Duration.ofNanos((long) (seconds * NANOS_PER_SECOND));
    }

    /** Returns how long the scrape waits for the host. Leaves a tenth of the timeout to respond: at least 500 ms, but at most half the timeout. */
    Duration timeToCollect() {
        long margin = Math.min(Math.max(timeout.toNanos() / 10, MIN_MARGIN.toNanos()), timeout.toNanos() / 2);
        return timeout.minusNanos(margin);
    }

    /** Returns when a scrape without a response gets a 503, which the scraper can report before it gives up. */
    Duration timeToRespond() {
        // Not Duration.dividedBy(), whose BigDecimal is slow in code that runs once in a scrape.
        return timeout.minusNanos((timeout.toNanos() - timeToCollect().toNanos()) / 5);
    }

    private static double seconds(String text) {
        try {
            double seconds = Double.parseDouble(text.strip());
            return seconds >= MIN_TIMEOUT_SECONDS ? Math.min(seconds, MAX_TIMEOUT_SECONDS) : DEFAULT_TIMEOUT_SECONDS;
        } catch (NumberFormatException e) {
            return DEFAULT_TIMEOUT_SECONDS;
        }
    }

    /** Returns the response to HEAD. It has no length, since that is not known without collecting the metrics. */
    Response head() {
        return stream(new EmptyBody(), false);
    }

    /**
     * Writes the metrics. The response is complete, and has a length, unless they are large.
     *
     * @param open gets the response if it is sent piece by piece
     */
    Response render(MetricsSnapshot collected, ScrapeMemoryLimit open) throws Exception {
        if (open.isLatestSmall()) {
            Optional<Response> complete = complete(collected.render(format, filter), open);
            if (complete.isPresent()) {
                return complete.get();
            }
        }
        ExpositionBody plain = new ExpositionBody(collected.render(format, filter), Optional.empty(), open);
        open.add(collected, plain);
        return stream(gzip ? new GzipBody(plain) : plain, gzip);
    }

    /** Returns the response, or nothing if the exposition is large. */
    private Optional<Response> complete(Exposition exposition, ScrapeMemoryLimit open) throws Exception {
        Optional<ByteBuffer> first = exposition.next();
        boolean compressed = gzip && first.map(ByteBuffer::remaining).orElse(0) >= MIN_GZIP_BYTES;
        ExpositionBody plain = new ExpositionBody(exposition, first, open);
        List<byte[]> pieces = new ArrayList<>();
        int length = 0;
        try (BodyStream body = compressed ? new GzipBody(plain) : plain) {
            for (Optional<ByteBuffer> piece = body.next(); piece.isPresent(); piece = body.next()) {
                if (!open.isLatestSmall()) {
                    return Optional.empty();
                }
                byte[] copy = new byte[piece.get().remaining()];
                piece.get().get(copy);
                pieces.add(copy);
                length += copy.length;
            }
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        pieces.forEach(bytes::put);
        CompleteResponse response =
                Response.of(OK, format.contentType(), bytes.array()).withHeader("Vary", VARY);
        return Optional.of(compressed ? response.withHeader("Content-Encoding", "gzip") : response);
    }

    private Response stream(BodyStream body, boolean compressed) {
        StreamResponse response =
                Response.stream(OK, format.contentType(), body).withHeader("Vary", VARY);
        return compressed ? response.withHeader("Content-Encoding", "gzip") : response;
    }

    /**
     * Compresses a body while it is sent (RFC 1952). Each piece except the last is full, however well the body compresses.
     *
     * <p>Uses the fastest level: it reduces an exposition of 100,000 lines to a seventh. The default level takes more than
     * three times as long and saves only a tenth more. Not thread-safe.
     */
    private static final class GzipBody implements BodyStream {

        private static final int PIECE_BYTES = 32 * 1024;
        private static final int TRAILER_BYTES = 8;
        private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};

        private final BodyStream plain;
        private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        private final CRC32 checksum = new CRC32();
        private final ByteBuffer piece =
                ByteBuffer.allocate(PIECE_BYTES + TRAILER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        private boolean headerWritten;
        private boolean trailerWritten;

        GzipBody(BodyStream plain) {
            this.plain = plain;
        }

        @Override
        public Optional<ByteBuffer> next() throws Exception {
            if (trailerWritten) {
                return Optional.empty();
            }
            piece.clear().limit(PIECE_BYTES);
            if (!headerWritten) {
                piece.put(HEADER);
                headerWritten = true;
            }
            while (piece.hasRemaining() && !deflater.finished()) {
                if (deflater.needsInput()) {
                    setNextInput();
                }
                deflater.deflate(piece, Deflater.NO_FLUSH);
            }
            if (deflater.finished()) {
                piece.limit(piece.capacity());
                piece.putInt((int) checksum.getValue()).putInt((int) deflater.getBytesRead());
                trailerWritten = true;
            }
            return Optional.of(piece.flip());
        }

        /** Passes the next piece to the deflater, which has consumed the piece before. */
        private void setNextInput() throws Exception {
            Optional<ByteBuffer> next = plain.next();
            if (next.isEmpty()) {
                deflater.finish();
            } else {
                checksum.update(next.get().duplicate());
                deflater.setInput(next.get());
            }
        }

        @Override
        public void close() {
            deflater.end();
            plain.close();
        }
    }
}
