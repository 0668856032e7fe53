package dev.outrigger.backup.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Enumeration;
import java.util.List;

/**
 * Content in several small arrays, which a small heap can place more easily than a large one. The arrays are not copied.
 *
 * @param chunks of equal length; all but the last are full
 * @param length of the content in bytes
 */
public record ChunkedBytes(List<byte[]> chunks, long length) {

    public static final int CHUNK_BYTES = 128 << 10;

    /** Reads a stream until it ends, or until there are at least so many bytes. */
    public static ChunkedBytes read(InputStream in, int bytes) throws IOException {
        List<byte[]> chunks = new ArrayList<>();
        int chunkBytes = Math.min(CHUNK_BYTES, bytes);
        long length = 0;
        while (length < bytes && length == (long) chunks.size() * chunkBytes) {
            byte[] chunk = new byte[chunkBytes];
            length += in.readNBytes(chunk, 0, chunkBytes);
            chunks.add(chunk);
        }
        return new ChunkedBytes(chunks, length);
    }

    /** Returns how many bytes of a chunk belong to the content. */
    public int lengthOf(int chunk) {
        long chunkBytes = chunks.get(chunk).length;
        return (int) Math.max(0, Math.min(chunkBytes, length - chunk * chunkBytes));
    }

    /** Reads the content from the beginning. The stream keeps no chunk that it has read. */
    public InputStream open() {
        Deque<InputStream> content = new ArrayDeque<>();
        for (int i = 0; i < chunks.size(); i++) {
            content.add(new ByteArrayInputStream(chunks.get(i), 0, lengthOf(i)));
        }
        return new SequenceInputStream(new Enumeration<>() {
            @Override
            public boolean hasMoreElements() {
                return !content.isEmpty();
            }

            @Override
            public InputStream nextElement() {
                return content.remove();
            }
        });
    }

    void writeTo(OutputStream out) throws IOException {
        for (int i = 0; i < chunks.size(); i++) {
            out.write(chunks.get(i), 0, lengthOf(i));
        }
    }
}
