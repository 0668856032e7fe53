package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.spi.Throttle;
import java.time.Duration;

/** A host's throttle that holds up one transfer for as long as the history wants, and lets all others pass. */
final class Stall implements Throttle {

    private int passing = -1;
    private Thread stalled;
    private long asked;

    /** Stalls the transfer that follows so many others. */
    synchronized void after(int transfers) {
        passing = transfers;
    }

    synchronized void disarm() {
        passing = -1;
    }

    synchronized void release() {
        stalled = null;
    }

    synchronized boolean isActive() {
        return stalled != null && stalled.isAlive();
    }

    @Override
    public synchronized Duration delay(int bytes) {
        if (passing >= 0 && passing-- == 0) {
            stalled = Thread.currentThread();
        }
        if (Thread.currentThread().equals(stalled)) {
            asked++;
            return Duration.ofMillis(1);
        }
        return Duration.ZERO;
    }

    /** Returns how often the stalled transfer has asked. Between two questions, it looks whether its job must stop. */
    synchronized long asked() {
        return asked;
    }
}
