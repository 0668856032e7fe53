package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.internal.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;

/** The body of one request, which can be sent several times. The next request uses the same buffer. Used by one thread. */
abstract sealed class PartBuffer implements AutoCloseable permits MemoryPart, SpooledPart {

    private final MessageDigest digest = Digests.md5();
    private final long capacity;
    private long length;
    private String md5 = "";

    PartBuffer(long capacity) {
        this.capacity = capacity;
    }

    /** Returns a buffer with the given content. Does not copy it. */
    static PartBuffer of(byte[] content) {
        return new MemoryPart(new ChunkedBytes(List.of(content), content.length));
    }

    final long length() {
        return length;
    }

    /** Appends bytes until the buffer is full. Returns the number of appended bytes. */
    final int append(byte[] source, int offset, int count) throws IOException {
        int appended = (int) Math.min(count, capacity - length);
        store(source, offset, appended, length);
        count(source, offset, appended);
        return appended;
    }

    /** Counts and hashes bytes that were stored. */
    final void count(byte[] source, int offset, int count) {
        digest.update(source, offset, count);
        length += count;
    }

    /** Removes the content, and keeps the memory for the next request. */
    final void clear() {
        digest.reset();
        md5 = "";
        length = 0;
    }

    /** Returns the value of {@code Content-MD5}. Nothing may be appended afterwards before {@link #clear}. */
    final String md5() {
        if (md5.isEmpty()) {
            md5 = Base64.getEncoder().encodeToString(digest.digest());
        }
        return md5;
    }

    /** Returns the current content as a request body that can be read several times. Does not copy it. */
    final RequestBody body() {
        return RequestBody.fromContentProvider(this::open, length, "application/octet-stream");
    }

    /** Stores bytes at a position, which is the current length. */
    abstract void store(byte[] source, int offset, int count, long position) throws IOException;

    /** Reads the content from the beginning. */
    abstract InputStream open();

    /** Releases the memory or the file. Can be called again. */
    @Override
    public abstract void close() throws IOException;
}
