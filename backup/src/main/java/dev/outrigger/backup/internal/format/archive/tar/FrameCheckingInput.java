package dev.outrigger.backup.internal.format.archive.tar;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Checks the {@linkplain ZstdFrameCheck frames} of compressed data before the decompressor gets it. Not thread-safe. */
final class FrameCheckingInput extends BlockInputStream {

    private final InputStream in;
    private final ZstdFrameCheck frames = new ZstdFrameCheck();

    FrameCheckingInput(InputStream in) {
        this.in = in;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int got = in.read(buffer, offset, length);
        if (got > 0) {
            frames.accept(buffer, offset, got);
        } else if (got < 0) {
            frames.end();
        }
        return got;
    }
}
