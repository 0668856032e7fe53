package dev.outrigger.backup.internal.format.archive.tar;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import dev.outrigger.backup.internal.disk.BlockOutputStream;
import java.io.IOException;

/**
 * Splits the compressed data into frames that are not longer than their window.
 *
 * <p>In such a frame, all previous data is in one piece of memory. In a longer frame, zstd reuses its window as a ring, searches two pieces
 * of memory, and needs up to half as much time again. Each frame starts without previous data, which makes an archive about 1 % larger.
 *
 * <p>Not thread-safe.
 */
final class FramedOutput extends BlockOutputStream {

    private final ZstdOutputStreamNoFinalizer zstd;
    private final int frameBytes;

    private int written;

    /**
     * Creates the output. The caller closes the compressor, which ends the last frame.
     *
     * @param windowLog the size of a frame and its window in bytes, as a power of two
     */
    FramedOutput(ZstdOutputStreamNoFinalizer zstd, int windowLog) throws IOException {
        this.zstd = zstd.setWindowLog(windowLog).setCloseFrameOnFlush(true);
        this.frameBytes = 1 << windowLog;
    }

    @Override
    public void write(byte[] piece, int offset, int length) throws IOException {
        if (length > frameBytes - written) {
            zstd.flush();
            written = 0;
        }
        zstd.write(piece, offset, length);
        written = Math.min(frameBytes, written + length);
    }
}
