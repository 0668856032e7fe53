package dev.outrigger.netty.internal.server;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the memory of large responses that wait for clients that do not read. If they need more than an eighth of the heap, those that have
 * waited longest are aborted, but never the latest one. All addresses of a server share one object. Confined to the event loop.
 */
public final class UnsentResponseLimit {

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final Set<ArrayBodyWriter> oldestFirst = new LinkedHashSet<>();
    private long bytes;

    /** Adds a response that the socket has not accepted completely. Has no effect if it is known already. */
    void add(ArrayBodyWriter body) {
        if (!oldestFirst.add(body)) {
            return;
        }
        bytes += body.length();
        while (bytes > MAX_BYTES && oldestFirst.size() > 1) {
            ArrayBodyWriter oldest = oldestFirst.iterator().next();
            remove(oldest);
            oldest.abort();
        }
    }

    void remove(ArrayBodyWriter body) {
        if (oldestFirst.remove(body)) {
            bytes -= body.length();
        }
    }
}
