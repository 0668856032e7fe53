package dev.outrigger.backup.store.s3;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A part in memory. The bytes are in chunks, so that the buffer grows without copying and without unused memory. */
final class MemoryPart extends PartBuffer {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final List<byte[]> chunks = new ArrayList<>();
    private final int chunkBytes;

    /** Gives back what was reserved for this part. */
    private Runnable release;

    /**
     * @param release called once, when the part is closed
     */
    MemoryPart(long capacity, Runnable release) {
        super(capacity);
        this.chunkBytes = CHUNK_BYTES;
        this.release = release;
    }

    /** Creates a part with its content. */
    MemoryPart(byte[] content) {
        super(content.length);
        this.chunkBytes = Math.max(content.length, 1);
        this.release = () -> {};
        chunks.add(content);
        count(content, 0, content.length);
    }

    @Override
    void store(byte[] source, int offset, int count, long position) {
        int end = (int) position + count;
        for (int to = (int) position, from = offset; to < end; ) {
            int at = to % chunkBytes;
            int step = Math.min(end - to, chunkBytes - at);
            System.arraycopy(source, from, chunk(to / chunkBytes), at, step);
            from += step;
            to += step;
        }
    }

    private byte[] chunk(int index) {
        if (index == chunks.size()) {
            chunks.add(new byte[chunkBytes]);
        }
        return chunks.get(index);
    }

    @Override
    InputStream open() {
        List<InputStream> content = new ArrayList<>();
        for (long left = length(); left > 0; left -= chunkBytes) {
            content.add(new ByteArrayInputStream(chunks.get(content.size()), 0, (int) Math.min(left, chunkBytes)));
        }
        return new SequenceInputStream(Collections.enumeration(content));
    }

    @Override
    public void close() {
        chunks.clear();
        release.run();
        release = () -> {};
    }
}
