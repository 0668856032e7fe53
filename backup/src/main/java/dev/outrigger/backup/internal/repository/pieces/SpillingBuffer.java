package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.disk.UnnamedTempFiles;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.file.FileFailures;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An append-only buffer for a piece list or a listing: in memory, or in a temporary file once it is long. Used by one thread. */
final class SpillingBuffer implements Closeable {

    private static final int MAX_BYTES_IN_MEMORY = 256 << 10;
    private static final String SUBJECT = "the state directory of this node";

    private final Path directory;
    private byte[] memory = new byte[0];
    private @Nullable FileChannel file;
    private long length;

    SpillingBuffer(Path directory) {
        this.directory = directory;
    }

    long length() {
        return length;
    }

    void append(byte[] line) throws IOException {
        if (file == null && length + line.length <= MAX_BYTES_IN_MEMORY) {
            if (length + line.length > memory.length) {
                memory = Arrays.copyOf(memory, (int) Math.min(MAX_BYTES_IN_MEMORY, 2 * (length + line.length)));
            }
            System.arraycopy(line, 0, memory, (int) length, line.length);
        } else {
            appendToFile(line);
        }
        length += line.length;
    }

    private void appendToFile(byte[] line) throws IOException {
        try {
            if (file == null) {
                file = UnnamedTempFiles.create(directory, UnnamedTempFiles.Kind.LIST);
                UnnamedTempFiles.write(file, ByteBuffer.wrap(memory, 0, (int) length), 0);
                memory = new byte[0];
            }
            UnnamedTempFiles.write(file, ByteBuffer.wrap(line), length);
        } catch (IOException e) {
            throw StoreException.of(SUBJECT, FileFailures.at(directory, e));
        }
    }

    /** Returns some bytes; fewer at the end. */
    byte[] read(long position, int maxBytes) throws IOException {
        int count = (int) Math.min(maxBytes, length - position);
        if (file == null) {
            return Arrays.copyOfRange(memory, (int) position, (int) position + count);
        }
        ByteBuffer bytes = ByteBuffer.allocate(count);
        try {
            UnnamedTempFiles.read(file, bytes, position);
        } catch (IOException e) {
            throw StoreException.of(SUBJECT, FileFailures.at(directory, e));
        }
        return bytes.array();
    }

    void copyTo(OutputStream out) throws IOException {
        for (long position = 0; position < length; position += MAX_BYTES_IN_MEMORY) {
            out.write(read(position, MAX_BYTES_IN_MEMORY));
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                throw FileFailures.at(directory, e);
            }
        }
    }
}
