package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.disk.UnnamedTempFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A hash table from SHA-256 digests to positive numbers: in memory, or in a temporary file once it is large.
 *
 * <p>The first bits of a digest select its page, so an access costs one read. If a page is full, all pages are split
 * by the next bit, in one pass. Used by one thread at a time, and not after a failure.
 */
final class DigestTable implements Closeable {

    /** The value of a digest that the table does not have. */
    static final int ABSENT = 0;

    private static final int DIGEST_BYTES = 32;
    private static final int ENTRY_BYTES = DIGEST_BYTES + Integer.BYTES;
    private static final int PAGE_BYTES = 4096;
    private static final int MAX_BYTES_IN_MEMORY = 1 << 20;

    private final Path directory;
    private final ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES);
    private int bits;
    private byte[] memory = new byte[PAGE_BYTES];
    private @Nullable FileChannel file;

    /** @param directory where the temporary file is created; need not exist */
    DigestTable(Path directory) {
        this.directory = directory;
    }

    /** Changes the value of a digest, and returns the earlier one. */
    int getAndUpdate(byte[] digest, IntUnaryOperator change) throws IOException {
        while (true) {
            long index = pageOf(ByteBuffer.wrap(digest).getInt(), bits);
            load(index);
            for (int at = 0; at + ENTRY_BYTES <= PAGE_BYTES; at += ENTRY_BYTES) {
                int value = page.getInt(at + DIGEST_BYTES);
                if (value == ABSENT || Arrays.equals(page.array(), at, at + DIGEST_BYTES, digest, 0, DIGEST_BYTES)) {
                    int changed = change.applyAsInt(value);
                    if (changed != value) {
                        page.put(at, digest).putInt(at + DIGEST_BYTES, changed);
                        store(index, page.array());
                    }
                    return value;
                }
            }
            split();
        }
    }

    private static long pageOf(int firstBits, int count) {
        return Integer.toUnsignedLong(firstBits) >>> (Integer.SIZE - count);
    }

    /** Splits each page in two. Begins with the last page, so that each page is read before it is overwritten. */
    private void split() throws IOException {
        long pages = 1L << bits;
        if (2 * pages * PAGE_BYTES <= MAX_BYTES_IN_MEMORY) {
            memory = Arrays.copyOf(memory, 2 * memory.length);
        } else if (file == null) {
            moveToFile();
        }
        for (long index = pages - 1; index >= 0; index--) {
            load(index);
            ByteBuffer low = ByteBuffer.allocate(PAGE_BYTES);
            ByteBuffer high = ByteBuffer.allocate(PAGE_BYTES);
            for (int at = 0;
                    at + ENTRY_BYTES <= PAGE_BYTES && page.getInt(at + DIGEST_BYTES) != ABSENT;
                    at += ENTRY_BYTES) {
                ByteBuffer half = pageOf(page.getInt(at), bits + 1) == 2 * index ? low : high;
                half.put(page.array(), at, ENTRY_BYTES);
            }
            store(2 * index + 1, high.array());
            store(2 * index, low.array());
        }
        bits++;
    }

    private void moveToFile() throws IOException {
        file = UnnamedTempFiles.create(directory, UnnamedTempFiles.Kind.LIST);
        store(0, memory);
        memory = new byte[0];
    }

    private void load(long index) throws IOException {
        if (file == null) {
            page.put(0, memory, (int) index * PAGE_BYTES, PAGE_BYTES);
            return;
        }
        UnnamedTempFiles.read(file, page.clear(), index * PAGE_BYTES);
    }

    private void store(long index, byte[] pages) throws IOException {
        if (file == null) {
            System.arraycopy(pages, 0, memory, (int) index * PAGE_BYTES, pages.length);
            return;
        }
        UnnamedTempFiles.write(file, ByteBuffer.wrap(pages), index * PAGE_BYTES);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
