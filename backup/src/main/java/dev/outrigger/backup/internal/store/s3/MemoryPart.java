package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ChunkedBytes;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** A part in memory. The bytes are in chunks, so that the buffer grows without copying and without unused memory. */
final class MemoryPart extends PartBuffer {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final List<byte[]> chunks = new ArrayList<>();

    /** Gives back what was reserved for this part. */
    private Runnable release;

    /**
     * @param release called once, when the part is closed
     */
    MemoryPart(long capacity, Runnable release) {
        super(capacity);

        this.release = release;
    }

    /** Creates a part that is full with its content. */
    MemoryPart(ChunkedBytes content) {
        this(content.length(), () -> {});
        chunks.addAll(content.chunks());
        for (int i = 0; i < chunks.size(); i++) {
            count(chunks.get(i), 0, content.lengthOf(i));
        }
    }

    @Override
    void store(byte[] source, int offset, int count, long position) {
        int end = (int) position + count;
        for (int to = (int) position, from = offset; to < end; ) {
            int at = to % CHUNK_BYTES;
            int step = Math.min(end - to, CHUNK_BYTES - at);
            System.arraycopy(source, from, chunk(to / CHUNK_BYTES), at, step);
            from += step;
            to += step;
        }
    }

    private byte[] chunk(int index) {
        if (index == chunks.size()) {
            chunks.add(new byte[CHUNK_BYTES]);
        }
        return chunks.get(index);
    }

    @Override
    InputStream open() {
        return new ChunkedBytes(chunks, length()).open();
    }

    @Override
    public void close() {
        chunks.clear();
        release.run();
        release = () -> {};
    }
}
