package dev.outrigger.netty.internal.server;

import dev.outrigger.http.BodyStream;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.netty.internal.http1.Ascii;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Writes a body of unknown length, whose pieces a lane produces: in chunks (RFC 9112, section 7.1), or for HTTP/1.0, which has
 * none, until the connection ends. A client of any version detects an incomplete body by a reset.
 *
 * <p>The lane produces the next pieces while the event loop sends, but none while the socket accepts no data. A slow client
 * therefore occupies no thread, and no more memory than a few pieces. The head is sent with the first piece, so that a body
 * that fails at once still gets an error response.
 */
final class StreamBodyWriter implements BodyWriter {

    private static final Log LOG = Log.of("outrigger.http");
    private static final byte[] LAST_CHUNK = Ascii.bytes("0\r\n\r\n");
    private static final byte[] CRLF = Ascii.bytes("\r\n");

    /** How many pieces the lane may produce before other responses have their turn. */
    private static final int MAX_PIECES_PER_TURN = 8;

    /** Limits the memory of a client that does not read: a socket is known to accept no data only after the event loop has tried. */
    private static final int MAX_WAITING_PIECES = 2;

    private final ResponseWriter responseWriter;
    private final Channel channel;
    private final Executor workers;
    private final StreamResponse response;
    private final boolean chunked;

    /** The pieces that the event loop has not looked at yet. */
    private final AtomicInteger waitingPieces = new AtomicInteger();

    private boolean readingPieces;
    private boolean headSent;
    private boolean ended;

    StreamBodyWriter(
            ResponseWriter responseWriter,
            Channel channel,
            Executor workers,
            StreamResponse response,
            boolean chunked) {
        this.responseWriter = responseWriter;
        this.channel = channel;
        this.workers = workers;
        this.response = response;
        this.chunked = chunked;
    }

    @Override
    public void writeAvailable() {
        if (!readingPieces && !ended && responseWriter.sendBuffer().isWritable()) {
            readingPieces = true;
            try {
                workers.execute(this::readPieces);
            } catch (RejectedExecutionException e) {
                failed(e);
            }
        }
    }

    @Override
    public void cancel() {
        if (!ended) {
            ended = true;
            if (!readingPieces) {
                release();
            }
        }
    }

    /** Called when no thread uses the body any more. */
    private void release() {
        close(response.body(), workers);
    }

    /** Runs on the lane. */
    private void readPieces() {
        int count = 1;
        while (readPiece(count == MAX_PIECES_PER_TURN)) {
            count++;
        }
    }

    /** Reads one piece, which the event loop sends. Returns whether to read the next one meanwhile. */
    private boolean readPiece(boolean lastOfTurn) {
        try {
            Optional<ByteBuffer> data = response.body().next();
            if (data.isEmpty()) {
                runOnEventLoop(this::finished, null);
                return false;
            }
            // An empty chunk would end the body.
            @Nullable
            ByteBuf chunk =
                    data.filter(ByteBuffer::hasRemaining).map(this::encodeChunk).orElse(null);
            boolean last = waitingPieces.incrementAndGet() == MAX_WAITING_PIECES || lastOfTurn || !channel.isWritable();
            return runOnEventLoop(() -> pieceRead(chunk, last), chunk) && !last;
        } catch (Throwable e) { // Whatever the host's code throws must fail this response only.
            runOnEventLoop(() -> failed(e), null);
            return false;
        }
    }

    /** Returns false if the event loop has ended. The body is then closed. */
    private boolean runOnEventLoop(Runnable task, @Nullable ByteBuf chunk) {
        try {
            ConnectionTasks.execute(channel, task);
            return true;
        } catch (RejectedExecutionException e) {
            // The event loop has ended, and all connections are closed.
            if (chunk != null) {
                chunk.release();
            }
            close(response.body());
            return false;
        }
    }

    private ByteBuf encodeChunk(ByteBuffer data) {
        if (!chunked) {
            return channel.alloc().directBuffer(data.remaining()).writeBytes(data);
        }
        byte[] size = Ascii.bytes(Integer.toHexString(data.remaining()) + "\r\n");
        ByteBuf chunk = channel.alloc().directBuffer(size.length + data.remaining() + CRLF.length);
        return chunk.writeBytes(size).writeBytes(data).writeBytes(CRLF);
    }

    private void pieceRead(@Nullable ByteBuf chunk, boolean last) {
        waitingPieces.decrementAndGet();
        readingPieces = !last;
        if (ended) {
            if (chunk != null) {
                chunk.release();
            }
            if (last) {
                release();
            }
            return;
        }
        if (chunk != null) {
            sendHead();
            responseWriter.sendBuffer().send(chunk);
            responseWriter.sendBuffer().flush();
        }
        writeAvailable();
    }

    private void sendHead() {
        if (!headSent) {
            headSent = true;
            responseWriter.sendStreamHead(response);
        }
    }

    private void finished() {
        readingPieces = false;
        if (ended) {
            release();
            return;
        }
        sendHead();
        ended = true;
        if (chunked) {
            responseWriter.sendBuffer().appendBody(LAST_CHUNK);
        }
        responseWriter.sendBuffer().flush();
        release();
        responseWriter.bodySent();
    }

    private void failed(Throwable cause) {
        readingPieces = false;
        if (!ended) {
            ended = true;
            responseWriter.bodyFailed(cause, headSent);
        }
        release();
    }

    /** Closes a body on a lane, or on this thread if the lane is closed. */
    static void close(BodyStream body, Executor workers) {
        try {
            workers.execute(() -> close(body));
        } catch (RejectedExecutionException e) {
            close(body);
        }
    }

    /** Closes a body. Logs what it throws. */
    static void close(BodyStream body) {
        try {
            body.close();
        } catch (Throwable e) { // Whatever the host's code throws must not end the thread.
            LOG.warn("The body of a response could not be closed", e);
        }
    }
}
