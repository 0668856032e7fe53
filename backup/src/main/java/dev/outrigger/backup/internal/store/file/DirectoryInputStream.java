package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.file.DiskErrors.Access;
import dev.outrigger.internal.file.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads an object from a directory, and names its file if the disk fails. */
final class DirectoryInputStream extends BlockInputStream {

    private final InputStream in;
    private final Path file;
    private final FileLocation location;

    DirectoryInputStream(InputStream in, Path file, FileLocation location) {
        this.in = in;
        this.file = file;
        this.location = location;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            return in.read(bytes, offset, length);
        } catch (IOException e) {
            throw DiskErrors.translate(FileFailures.at(file, e), Access.READ, location);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            in.close();
        } catch (IOException e) {
            throw DiskErrors.translate(FileFailures.at(file, e), Access.READ, location);
        }
    }
}
