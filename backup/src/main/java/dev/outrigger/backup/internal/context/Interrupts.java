package dev.outrigger.backup.internal.context;

import java.io.InterruptedIOException;

/** Separates an interrupt of the thread from a failure of the work that it was doing. */
public final class Interrupts {

    private Interrupts() {}

    /**
     * Throws if an exception comes from an interrupt: it then says nothing about the table that the thread worked on. The thread's
     * interrupt flag is set afterwards.
     */
    public static void throwIfInterrupted(Throwable e) throws InterruptedIOException {
        if (e instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        // A store throws exactly this type if one of several threads was interrupted. Subclasses are timeouts.
        if (Thread.currentThread().isInterrupted() || e.getClass() == InterruptedIOException.class) {
            throw toIoException(e);
        }
    }

    /** Returns an interrupt as an {@code IOException}. */
    public static InterruptedIOException toIoException(Throwable cause) {
        InterruptedIOException interrupted = new InterruptedIOException("interrupted");
        interrupted.initCause(cause);
        return interrupted;
    }

    /** Sets the interrupt flag of the thread again, and returns the interrupt for the caller to throw. */
    public static InterruptedIOException restoreFlag(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return toIoException(cause);
    }
}
