package dev.outrigger.backup.internal.disk;

import java.io.IOException;
import java.io.InputStream;

/** A stream that reads single bytes as it reads blocks, so that a subclass counts and checks in one place. */
public abstract class BlockInputStream extends InputStream {

    @Override
    public abstract int read(byte[] buffer, int offset, int length) throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
