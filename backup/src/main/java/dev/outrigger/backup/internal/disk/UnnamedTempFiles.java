package dev.outrigger.backup.internal.disk;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Temporary files for what does not fit into memory. On Unix they have no name once they are open, so a crash leaves nothing. */
public final class UnnamedTempFiles {

    private UnnamedTempFiles() {}

    /**
     * Creates an empty file, which is gone when its channel is closed.
     *
     * @param directory created if it does not exist
     */
    public static FileChannel create(Path directory, String suffix) throws IOException {
        Files.createDirectories(directory);
        return FileChannel.open(
                directory.resolve(UUID.randomUUID() + suffix), CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
    }

    /** Writes all remaining bytes of a buffer at a position of the file. */
    public static void write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        for (long at = position; bytes.hasRemaining(); ) {
            at += file.write(bytes, at);
        }
    }

    /** Fills the rest of a buffer from a position of the file. */
    public static void read(FileChannel file, ByteBuffer bytes, long position) throws IOException {
        long offset = position - bytes.position();
        while (bytes.hasRemaining()) {
            if (file.read(bytes, offset + bytes.position()) < 0) {
                throw new EOFException("a temporary file was cut");
            }
        }
    }
}
