package dev.outrigger.netty.internal.server;

import io.netty.buffer.ByteBufAllocator;

/** Writes a large body that is complete in memory, in slices. Copying it at once would delay all other connections. */
final class ArrayBodyWriter implements BodyWriter {

    private static final int SLICE_BYTES = 32 * 1024;

    private final ResponseWriter responseWriter;
    private final SendBuffer sendBuffer;
    private final ByteBufAllocator allocator;
    private final UnsentResponseLimit unreadBodies;
    private final byte[] body;
    private int sentBytes;
    private boolean ended;

    ArrayBodyWriter(
            ResponseWriter responseWriter,
            SendBuffer sendBuffer,
            ByteBufAllocator allocator,
            UnsentResponseLimit unreadBodies,
            byte[] body) {
        this.responseWriter = responseWriter;
        this.sendBuffer = sendBuffer;
        this.allocator = allocator;
        this.unreadBodies = unreadBodies;
        this.body = body;
    }

    @Override
    public void writeAvailable() {
        while (sentBytes < body.length && sendBuffer.isWritable()) {
            int length = Math.min(SLICE_BYTES, body.length - sentBytes);
            sendBuffer.send(allocator.directBuffer(length).writeBytes(body, sentBytes, length));
            sentBytes += length;
        }
        sendBuffer.flush(); // This may call writeAvailable() again before it returns.
        if (ended) {
            return;
        }
        if (sentBytes == body.length) {
            end();
            responseWriter.bodySent();
        } else {
            unreadBodies.add(this);
        }
    }

    int length() {
        return body.length;
    }

    /** Resets the connection, because other responses need the memory. */
    void abort() {
        responseWriter.bodyAborted();
    }

    @Override
    public void cancel() {
        sentBytes = body.length;
        end();
    }

    private void end() {
        ended = true;
        unreadBodies.remove(this);
    }
}
