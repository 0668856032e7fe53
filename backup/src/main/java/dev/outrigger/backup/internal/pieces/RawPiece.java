package dev.outrigger.backup.internal.pieces;

import dev.outrigger.backup.internal.archive.tar.CompressedOutput;
import dev.outrigger.backup.internal.manifest.Sha256;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;

/** The part of a tar that becomes the next piece. It is in chunks, so that a small shard needs little memory. Used by one thread. */
final class RawPiece {

    private static final int CHUNK_BYTES = 128 << 10;

    private final Mac ids;
    private final int chunkBytes;
    private final List<byte[]> chunks = new ArrayList<>();
    private int length;

    RawPiece(Mac ids, int maxBytes) {
        this.ids = ids;
        this.chunkBytes = Math.min(CHUNK_BYTES, maxBytes);
    }

    int length() {
        return length;
    }

    void append(byte[] bytes, int offset, int count) {
        ids.update(bytes, offset, count); // While the data is in the core's cache.
        for (int from = offset; from < offset + count; ) {
            if (length / chunkBytes == chunks.size()) {
                chunks.add(new byte[chunkBytes]);
            }
            int step = Math.min(offset + count - from, chunkBytes - length % chunkBytes);
            System.arraycopy(bytes, from, chunks.get(length / chunkBytes), length % chunkBytes, step);
            from += step;
            length += step;
        }
    }

    /** Returns the id of the content. Called once for each piece. */
    Sha256 finishId() {
        return new Sha256(HexFormat.of().formatHex(ids.doFinal()));
    }

    void writeTo(CompressedOutput out) throws IOException {
        for (int at = 0; at < length; at += chunkBytes) {
            out.write(chunks.get(at / chunkBytes), Math.min(chunkBytes, length - at));
        }
    }

    /** Removes the content, and keeps the memory for the next piece. */
    void clear() {
        length = 0;
    }
}
