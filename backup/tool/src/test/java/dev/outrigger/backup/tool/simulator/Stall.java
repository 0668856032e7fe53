package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.internal.operation.verify.BackupReader;
import dev.outrigger.backup.spi.Throttle;
import java.time.Duration;

/** A host's throttle that holds up one transfer for as long as the history wants, and lets all others pass. */
final class Stall implements Throttle {

    private int passing = -1;
    private Thread stalled;
    private long asked;
    private boolean hangs;
    private boolean fails;

    /** Stalls the transfer that follows so many others. */
    synchronized void after(int transfers) {
        passing = transfers;
    }

    synchronized void disarm() {
        passing = -1;
    }

    /** Lets the stalled transfer hang, as in a store that does not answer. Its job cannot stop then. */
    synchronized void hang() {
        hangs = true;
    }

    synchronized boolean hangs() {
        return hangs && isActive();
    }

    synchronized void release() {
        stalled = null;
        hangs = false;
        notifyAll();
    }

    /** Ends the stalled transfer with an error. */
    synchronized void fail() {
        fails = true;
        hangs = false;
        notifyAll();
    }

    synchronized boolean isActive() {
        return stalled != null && stalled.isAlive();
    }

    @Override
    public synchronized Duration delay(int bytes) {
        if (passing >= 0 && !isVerification() && passing-- == 0) {
            stalled = Thread.currentThread();
        }
        if (Thread.currentThread().equals(stalled)) {
            asked++;
            awaitEndOfHang();
            if (fails) {
                fails = false;
                stalled = null;
                throw new IllegalStateException("The host has failed");
            }
            return Duration.ofMillis(1);
        }
        return Duration.ZERO;
    }

    /** The default verification of an incremental policy can run beside any step. */
    private static boolean isVerification() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().startsWith(BackupReader.class.getName())));
    }

    private void awaitEndOfHang() {
        try {
            while (hangs) {
                wait(1);
                asked++;
            }
        } catch (InterruptedException e) {
            hangs = false;
            Thread.currentThread().interrupt();
        }
    }

    /** Lets a job stop that hangs. */
    synchronized void endHang() {
        hangs = false;
    }

    /** Returns how often the stalled transfer has asked. Between two questions, it looks whether its job must stop. */
    synchronized long asked() {
        return asked;
    }
}
