package dev.outrigger.internal.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the files that people give us. Each has a limit of size, so that a wrong path cannot fill the host's heap. */
public final class BoundedInput {

    /** The limit for settings, tokens, certificates and keys. */
    public static final int MAX_BYTES = 1 << 20;

    private BoundedInput() {}

    /** The input exceeds its limit. The message is a clause that names the limit, but not the file. */
    public static final class TooLargeException extends IOException {

        private static final long serialVersionUID = 1L;

        private TooLargeException(int maxBytes) {
            super("it is larger than " + (maxBytes < 1 << 20 ? maxBytes + " bytes" : (maxBytes >> 20) + " MiB"));
        }
    }

    /** Reads a file, which may be a pipe. Throws a {@link TooLargeException} if it has more bytes. */
    public static byte[] read(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, maxBytes);
        }
    }

    /** Reads a stream, and leaves it open. Throws a {@link TooLargeException} if it has more bytes. */
    public static byte[] read(InputStream in, int maxBytes) throws IOException {
        byte[] content = in.readNBytes(maxBytes);
        if (content.length == maxBytes && in.read() >= 0) {
            throw new TooLargeException(maxBytes);
        }
        return content;
    }
}
