package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.internal.file.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;

/**
 * Reads files of a snapshot in chunks.
 *
 * <p>Not thread-safe: all files use one buffer.
 */
final class SnapshotFileReader {

    /** Fits into a core's cache, so that the hash and the compressor read the data from there. */
    private static final int CHUNK_BYTES = 64 << 10;

    private final TransferControl transferControl;
    private final byte[] buffer;

    /** @param longest the length of the longest file that will be read */
    SnapshotFileReader(TransferControl transferControl, long longest) {
        this.transferControl = transferControl;
        this.buffer = new byte[(int) Math.min(CHUNK_BYTES, longest) + 1];
    }

    @FunctionalInterface
    interface ChunkConsumer {

        /** Receives the first bytes of a buffer. The buffer is reused after the call. */
        void accept(byte[] buffer, int length) throws IOException;
    }

    /**
     * Reads a file. Detects a file that is too long only if a read returns more than expected, as reads of files do. Another read would
     * cost as much as opening the file.
     *
     * @return the CRC32C of the content
     * @throws ChangedFileException if the length is not the reported one
     */
    int read(ShardFile file, ChunkConsumer pieces) throws IOException, InterruptedException {
        CRC32C crc = new CRC32C();
        try (InputStream in = file.opener().open()) {
            long left = file.bytes();
            do {
                int piece = (int) Math.min(CHUNK_BYTES, left);
                transferControl.acquire(piece);
                int got = fill(file, in, piece, left > CHUNK_BYTES ? piece : piece + 1);
                if (got < piece) {
                    throw new ChangedFileException(file.path(), "is shorter than " + file.bytes() + " bytes");
                }
                left -= got;
                if (left < 0) {
                    throw new ChangedFileException(file.path(), "is longer than " + file.bytes() + " bytes");
                }
                crc.update(buffer, 0, got);
                pieces.accept(buffer, got);
            } while (left > 0);
        }
        return (int) crc.getValue();
    }

    /** Reads until the buffer has enough bytes or the file ends. May read more. */
    private int fill(ShardFile file, InputStream in, int enough, int most) throws IOException {
        int filled = 0;
        do {
            int got;
            try {
                got = in.read(buffer, filled, most - filled);
            } catch (IOException e) {
                throw FileFailures.at(file.path(), e);
            }
            if (got < 0) {
                return filled;
            }
            filled += got;
        } while (filled < enough);
        return filled;
    }
}
