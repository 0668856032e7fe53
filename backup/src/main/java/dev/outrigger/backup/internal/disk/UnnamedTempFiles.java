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
import java.util.stream.Stream;

/** Temporary files for what does not fit into memory. On Unix they have no name once they are open, so a crash leaves nothing. */
public final class UnnamedTempFiles {

    /** What a file holds. The end of its name shows that. */
    public enum Kind {
        PART(".part"),
        LIST(".list");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    private UnnamedTempFiles() {}

    /** Tells by its name whether a file is one of these. An earlier process may have left it. */
    public static boolean isTemporary(Path file) {
        return Stream.of(Kind.values()).anyMatch(kind -> file.toString().endsWith(kind.suffix));
    }

    /**
     * Creates an empty file, which is gone when its channel is closed.
     *
     * @param directory created if it does not exist
     */
    public static FileChannel create(Path directory, Kind kind) throws IOException {
        Files.createDirectories(directory);
        return FileChannel.open(
                directory.resolve(UUID.randomUUID() + kind.suffix), CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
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
