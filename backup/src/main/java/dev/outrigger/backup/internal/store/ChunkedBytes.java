package dev.outrigger.backup.internal.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Content in several small arrays, which a small heap can place more easily than a large one. The arrays are not copied.
 *
 * @param chunks of equal length; they are filled in order
 */
public record ChunkedBytes(List<byte[]> chunks, long length) {

    /** Reads a stream into some chunks, until it ends or they are full. */
    public static ChunkedBytes read(InputStream in, List<byte[]> chunks) throws IOException {
        long length = 0;
        for (byte[] chunk : chunks) {
            length += in.readNBytes(chunk, 0, chunk.length);
        }
        return new ChunkedBytes(chunks, length);
    }

    /** Returns how many bytes of a chunk belong to the content. */
    public int lengthOf(int chunk) {
        long chunkBytes = chunks.get(chunk).length;
        return (int) Math.max(0, Math.min(chunkBytes, length - chunk * chunkBytes));
    }

    /** Reads the content from the beginning. */
    public InputStream open() {
        List<InputStream> content = new ArrayList<>();
        for (int i = 0; i < chunks.size(); i++) {
            content.add(new ByteArrayInputStream(chunks.get(i), 0, lengthOf(i)));
        }
        return new SequenceInputStream(Collections.enumeration(content));
    }

    /** Writes the content, and leaves the stream open. */
    public void writeTo(OutputStream out) throws IOException {
        for (int i = 0; i < chunks.size(); i++) {
            out.write(chunks.get(i), 0, lengthOf(i));
        }
    }
}
