package dev.outrigger.backup.store.file;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.store.Resumable;
import java.io.IOException;
import java.io.InputStream;

/** Reads an object from a directory, and can open its file again: a network file system forgets open files. Used by one thread. */
final class ReopenableFileReader extends BlockInputStream implements Resumable {

    private final Source source;

    private InputStream in;
    private long position;

    /** @param first reads the file from its beginning */
    ReopenableFileReader(InputStream first, Source source) {
        this.in = first;
        this.source = source;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = in.read(bytes, offset, length);
        position += Math.max(0, read);
        return read;
    }

    @Override
    public void resume() throws IOException {
        InputStream failed = in;
        in = source.open(position);
        try {
            failed.close();
        } catch (IOException e) {
            // Nothing was written, and the descriptor is released all the same.
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
