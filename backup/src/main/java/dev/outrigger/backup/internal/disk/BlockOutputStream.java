package dev.outrigger.backup.internal.disk;

import java.io.IOException;
import java.io.OutputStream;

/** A stream that writes single bytes as it writes blocks, so that a subclass counts and checks in one place. */
public abstract class BlockOutputStream extends OutputStream {

    @Override
    public abstract void write(byte[] bytes, int offset, int length) throws IOException;

    @Override
    public final void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }
}
