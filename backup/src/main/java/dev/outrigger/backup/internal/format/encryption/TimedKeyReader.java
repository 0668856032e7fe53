package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.internal.runtime.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a key file on a thread of its own, since nothing interrupts a read from a mount that hangs. Such a mount costs one thread, and only
 * the first caller waits for it. Safe for use by many threads.
 */
public final class TimedKeyReader {

    /** Long, because the program that writes the key to a pipe may first have to call a service. */
    static final Duration TIMEOUT_AT_START = Duration.ofMinutes(1);

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final KeyFile file;
    private final boolean mayBePipe;
    private final Duration timeout;
    private @Nullable Thread last; // guarded by this

    TimedKeyReader(KeyFile file, boolean mayBePipe, Duration timeout) {
        this.file = file;
        this.mayBePipe = mayBePipe;
        this.timeout = timeout;
    }

    /** Reads a file or pipe without which the node does not start. */
    public static KeyFile.Content readOnce(KeyFile file) throws IOException {
        return new TimedKeyReader(file, true, TIMEOUT_AT_START).read();
    }

    /**
     * Reads a file that somebody else may have read before.
     *
     * @throws KeyFile.PipeException if it is a pipe, which is left alone
     */
    public static KeyFile.Content readUnlessPipe(KeyFile file) throws IOException {
        return repeating(file).read();
    }

    /** Returns the reader of a file that is read for each use. */
    static TimedKeyReader repeating(KeyFile file) {
        return new TimedKeyReader(file, false, TIMEOUT);
    }

    synchronized KeyFile.Content read() throws IOException {
        CompletableFuture<KeyFile.Content> result = new CompletableFuture<>();
        if (last == null || !last.isAlive()) {
            Thread thread = new Thread(() -> readInto(result), "outrigger-backup-keys");
            thread.setDaemon(true);
            thread.start();
            last = thread;
            await(thread);
        }
        if (!result.isDone()) {
            throw new IOException(
                    "Cannot read " + file.subject() + ": there was no answer within " + timeout.toSeconds()
                            + " s. Check whether its volume hangs"
                            + (mayBePipe ? ", or the program that writes to the pipe does not close it." : "."));
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException("Cannot read " + file.subject() + ". Check the file and its volume.", e);
        }
    }

    private void readInto(CompletableFuture<KeyFile.Content> result) {
        try {
            result.complete(file.read(mayBePipe));
        } catch (IOException | RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /** Waits for the thread, and ignores interrupts. Otherwise a job that is being stopped would report a good file as unusable, and fail. */
    private void await(Thread thread) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Waits.uninterruptiblyWhile(
                () -> thread.isAlive() && deadline - System.nanoTime() > 0,
                () -> TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime()));
    }
}
