package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.spi.Throttle;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;

/**
 * Limits, reports and cancels a transfer. The transferring thread calls it for each chunk of at most 1 MiB.
 *
 * @param progress receives the number of bytes that were transferred since its last call
 * @param cancellation throws a {@link CancellationException} if the transfer is canceled; the transferring call throws it, too
 */
public record TransferControl(Throttle throttle, LongConsumer progress, Runnable cancellation) {

    /** The longest wait without a check for cancellation. */
    private static final Duration MAX_WAIT = Duration.ofMillis(250);

    /** No limit, no reports, no cancellation. */
    public static final TransferControl NONE = new TransferControl(Throttle.NONE, bytes -> {}, () -> {});

    /**
     * Waits until a number of bytes, at most 1 MiB, may be transferred.
     *
     * @throws InterruptedException if the thread was interrupted
     * @throws CancellationException if the transfer was canceled
     */
    public void acquire(int bytes) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while data was moved");
        }
        cancellation.run();
        for (Duration wait = throttle.delay(bytes); !wait.isZero(); wait = throttle.delay(bytes)) {
            Thread.sleep(Math.min(MAX_WAIT.toMillis(), Math.max(1, wait.toMillis())));
            cancellation.run();
        }
    }

    public void reportTransferred(long bytes) {
        progress.accept(bytes);
    }

    /** Returns the exception for a thread that was interrupted while it read or wrote a file. Clears its interrupt flag. */
    static InterruptedException interruption(ClosedByInterruptException cause) {
        Thread.interrupted();
        InterruptedException interruption = new InterruptedException("interrupted while data was moved");
        interruption.initCause(cause);
        return interruption;
    }
}
