package dev.outrigger.backup.internal.disk;

import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.runtime.Waits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file, and forces it to the disk in parts while it is written. A background thread waits for the disk, so that the writer can go
 * on, and the wait at the end does not depend on the length of the file. Blocks of zeroes become holes, which need no space: a sparse file
 * stays sparse.
 *
 * <p>After a part could not be forced, the file is lost, and every further call fails. Used by one thread. The background thread is a
 * daemon, exists for files of 32 MiB or more, and has ended when the file is closed.
 */
public final class SyncingOutputStream extends BlockOutputStream {

    /** Java copies the data into native memory before it writes, and keeps the largest copy for each thread. */
    private static final int MAX_WRITE_BYTES = 64 << 10;

    /** The block size of most file systems. Shorter holes would save nothing. */
    private static final int MIN_HOLE_BYTES = 4 << 10;

    private static final byte[] ZEROES = new byte[MAX_WRITE_BYTES];

    private static final int FORCE_INTERVAL_BYTES = 32 << 20;

    /** The maximum number of bytes that are not forced yet. The writer waits if there are more. */
    private static final int MAX_UNFORCED_BYTES = 64 << 20;

    private final FileChannel channel;
    private final Path path;
    private long unforcedBytes;
    private boolean endsWithHole;
    private @Nullable Thread forceThread;
    private volatile @Nullable IOException failure;

    /**
     * Creates a stream that writes to a channel, and closes the channel when it is closed.
     *
     * @param channel open for writing
     * @param path the file of the channel, which each failure names
     */
    public SyncingOutputStream(FileChannel channel, Path path) {
        this.channel = channel;
        this.path = path;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        rethrowFailure();
        int end = offset + length;
        for (int at = offset; at < end; at += MAX_WRITE_BYTES) {
            int count = Math.min(MAX_WRITE_BYTES, end - at);
            endsWithHole = count >= MIN_HOLE_BYTES && Arrays.equals(bytes, at, at + count, ZEROES, 0, count);
            if (endsWithHole) {
                move(count);
            } else {
                writeFully(ByteBuffer.wrap(bytes, at, count));
            }
        }
        unforcedBytes += length;
        if (unforcedBytes >= FORCE_INTERVAL_BYTES) {
            forceInBackground();
        }
    }

    private void move(int bytes) throws IOException {
        try {
            channel.position(channel.position() + bytes);
        } catch (IOException e) {
            throw FileFailures.at(path, e);
        }
    }

    private void writeFully(ByteBuffer buffer) throws IOException {
        try {
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
        } catch (IOException e) {
            throw FileFailures.at(path, e);
        }
    }

    /** Forces the data in the background, unless the thread is still busy with earlier data. */
    private void forceInBackground() throws IOException {
        if (unforcedBytes >= MAX_UNFORCED_BYTES) {
            awaitForceThread();
            rethrowFailure();
        }
        if (forceThread == null || !forceThread.isAlive()) {
            unforcedBytes = 0;
            forceThread = new Thread(this::forceNow, "outrigger-disk");
            forceThread.setDaemon(true);
            forceThread.start();
        }
    }

    private void forceNow() {
        try {
            channel.force(false);
        } catch (IOException e) {
            failure = e;
        }
    }

    /**
     * Waits until the whole file is on the disk, including its length.
     *
     * @throws IOException if the file could not be forced; its content is then lost, even if a second call succeeds
     */
    public void force() throws IOException {
        awaitForceThread();
        rethrowFailure();
        completeLength();
        try {
            channel.force(true);
        } catch (IOException e) {
            throw FileFailures.at(path, e);
        }
    }

    /** Writes the last byte of a hole at the end, because a position behind the end does not make the file longer. */
    private void completeLength() throws IOException {
        if (endsWithHole) {
            endsWithHole = false;
            move(-1);
            writeFully(ByteBuffer.allocate(1));
        }
    }

    /** Waits even if interrupted, because the thread must not outlive the file. The next use of the channel reports the interrupt. */
    private void awaitForceThread() {
        if (forceThread != null) {
            Waits.uninterruptiblyWhile(forceThread::isAlive, forceThread::join);
            forceThread = null;
        }
    }

    private void rethrowFailure() throws IOException {
        IOException first = failure;
        if (first != null) {
            throw FileFailures.at(
                    path,
                    new IOException("a part of the file could not be synced to disk: " + first.getMessage(), first));
        }
    }

    /**
     * Closes the file. Does not force the last data.
     *
     * @throws IOException if an earlier part could not be forced
     */
    @Override
    public void close() throws IOException {
        awaitForceThread();
        try (channel) {
            completeLength();
        } catch (IOException e) {
            throw FileFailures.at(path, e);
        }
        rethrowFailure();
    }
}
