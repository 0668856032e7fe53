package dev.outrigger.backup.internal.disk;

import dev.outrigger.internal.file.Digests;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The first and the last bytes of a file, where engines keep its id, its header and its checksum. Immutable. */
public final class FileHeadAndTail {

    /** The length of each end. */
    public static final int END_BYTES = 4096;

    private final byte[] both;

    private FileHeadAndTail(byte[] both) {
        this.both = both;
    }

    /**
     * Reads the ends, and skips what lies between them.
     *
     * @param in at the beginning of the file
     * @throws EOFException if the file is shorter
     */
    public static FileHeadAndTail read(InputStream in, long bytes) throws IOException {
        int head = (int) Math.min(END_BYTES, bytes);
        int tail = (int) (bytes - tailBegin(bytes));
        byte[] both = new byte[head + tail];
        int count = in.readNBytes(both, 0, head);
        in.skipNBytes(tailBegin(bytes) - head);
        if (count + in.readNBytes(both, head, tail) < both.length) {
            throw new EOFException();
        }
        return new FileHeadAndTail(both);
    }

    /** Returns where the last bytes begin. They never overlap the first ones. */
    public static long tailBegin(long bytes) {
        return Math.max(Math.min(END_BYTES, bytes), bytes - END_BYTES);
    }

    /** Returns the CRC-32C of both ends. */
    public long checksum() {
        CRC32C checksum = new CRC32C();
        checksum.update(both);
        return checksum.getValue();
    }

    /** Returns 64 bits of the SHA-256 of both ends. A CRC would be the same for all pages that end with their own CRC. */
    public long hash() {
        return ByteBuffer.wrap(Digests.sha256().digest(both)).getLong();
    }
}
