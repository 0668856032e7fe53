package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.runtime.Log;

/**
 * A task of the event loop that may fail, for instance for lack of memory.
 *
 * <p>Netty does not run a periodic task again that has failed. It logs what other tasks throw, and if there is no memory for that either,
 * the event loop ends, and with it the server.
 */
record GuardedTask(Runnable task) implements Runnable {

    private static final Log LOG = Log.of("outrigger.http");

    @Override
    public void run() {
        try {
            task.run();
        } catch (Throwable e) { // See above.
            report(e);
        }
    }

    /** Logs an error, if there is memory for that. */
    static void report(Throwable failure) {
        try {
            LOG.error("A task of the server failed", failure);
        } catch (OutOfMemoryError e) {
            // The JVM needs memory even to call the log.
        }
    }
}
