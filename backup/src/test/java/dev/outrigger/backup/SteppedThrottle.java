package dev.outrigger.backup;

import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.Throttle;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;

/** A host's throttle that lets one transfer go on only step by step, and all others pass. Safe for use by many threads. */
final class SteppedThrottle implements Throttle {

    /** Headers are smaller, and may not count as progress. */
    private static final int MIN_STEP_BYTES = 4096;

    private boolean isArmed;
    private Optional<Thread> held = Optional.empty();
    private boolean mayStep;
    private boolean isWaiting;

    /** Returns the content of a file whose transfer takes at least 16 steps. */
    static String largeFile() {
        byte[] bytes = new byte[12 << 20];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Holds the next transfer. */
    synchronized void holdNext() {
        isArmed = true;
    }

    @Override
    public synchronized Duration delay(int bytes) {
        if (isArmed) {
            isArmed = false;
            held = Optional.of(Thread.currentThread());
        }
        if (!held.equals(Optional.of(Thread.currentThread()))) {
            return Duration.ZERO;
        }
        isWaiting = !mayStep;
        mayStep &= bytes < MIN_STEP_BYTES;
        return isWaiting ? Duration.ofMillis(2) : Duration.ZERO;
    }

    void awaitHeld() {
        await().pollInterval(Duration.ofMillis(5)).until(this::isHeld);
    }

    private synchronized boolean isHeld() {
        return isWaiting && !mayStep;
    }

    /** Lets the transfer take one step, and waits until it asks for the next. */
    void step() {
        synchronized (this) {
            mayStep = true;
        }
        awaitHeld();
    }

    synchronized void release() {
        held = Optional.empty();
    }
}
