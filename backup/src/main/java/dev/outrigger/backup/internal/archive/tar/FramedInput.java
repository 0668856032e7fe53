package dev.outrigger.backup.internal.archive.tar;

import java.io.IOException;
import java.io.InputStream;

/** Checks the {@linkplain ZstdFrames frames} of compressed data before the decompressor gets it. Not thread-safe. */
final class FramedInput extends InputStream {

    private final InputStream in;
    private final ZstdFrames frames = new ZstdFrames();

    FramedInput(InputStream in) {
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

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
