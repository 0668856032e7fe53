package dev.outrigger.internal.admin;

import dev.outrigger.http.BodyStream;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** A recording whose client waits. It stops once: after its duration, or when the client disconnects. */
final class RunningRecording {

    static final String MEDIA_TYPE = "application/octet-stream";

    private final FlightRecording recording;
    private final boolean asText;
    private final Executor lane;
    private final Runnable onClose;
    private final AtomicBoolean ending = new AtomicBoolean();
    private final CompletableFuture<Response> response = new CompletableFuture<>();

    /**
     * @param asText whether the response is the {@link LeakReport} instead of the recording
     * @param lane runs the code that stops the recording
     * @param onClose runs after the recording and its file are deleted
     */
    RunningRecording(FlightRecording recording, boolean asText, Executor lane, Runnable onClose) {
        this.recording = recording;
        this.asText = asText;
        this.lane = lane;
        this.onClose = onClose;
    }

    CompletionStage<Response> response() {
        return response;
    }

    /** Stops the recording after its duration. Called on the event loop. */
    void end() {
        endWith(this::complete);
    }

    /** Discards the recording, since the client has disconnected. Called on the event loop. */
    void abort() {
        endWith(this::discard);
    }

    private void endWith(Runnable action) {
        if (ending.compareAndSet(false, true)) {
            try {
                lane.execute(action);
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                discard(); // The sidecar has closed the lane, or the process has no thread left.
            }
        }
    }

    private void discard() {
        try {
            recording.close();
        } finally {
            onClose.run();
            response.cancel(false);
        }
    }

    private void complete() {
        try {
            Path file = recording.stop();
            response.complete(asText ? textResponse(file) : fileResponse(file));
        } catch (Throwable e) {
            // The recorder may have run out of memory or disk space. The client must get a response in any case.
            onClose.run();
            response.completeExceptionally(e);
        }
    }

    private Response textResponse(Path file) throws IOException {
        Response text;
        try {
            text = Response.text(200, LeakReport.of(file));
        } finally {
            Files.deleteIfExists(file);
        }
        onClose.run();
        return text;
    }

    private StreamResponse fileResponse(Path file) throws Exception {
        try {
            return Response.stream(200, MEDIA_TYPE, new FileBody(file, onClose))
                    .withHeader("Content-Disposition", "attachment; filename=\"recording.jfr\"");
        } catch (Exception | Error e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Sends a file piece by piece, then deletes it. */
    private static final class FileBody implements BodyStream {

        private static final int PIECE_BYTES = 64 * 1024;

        private final Path file;
        private final FileChannel channel;
        private final Runnable onClose;
        private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);

        /**
         * Opens a file.
         *
         * @param onClose runs after the file is deleted
         */
        FileBody(Path file, Runnable onClose) throws IOException {
            this.file = file;
            this.channel = FileChannel.open(file);
            this.onClose = onClose;
        }

        @Override
        public Optional<ByteBuffer> next() throws IOException {
            piece.clear();
            int count = channel.read(piece);
            return count < 0 ? Optional.empty() : Optional.of(piece.flip());
        }

        @Override
        public void close() {
            try (channel) {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                onClose.run();
            }
        }
    }
}
