package dev.outrigger.netty.internal.server;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * File descriptors that a listener keeps for the time when the process has no others left. Each makes room for one connection, so that probes
 * are answered while a host has too many clients. Confined to the event loop.
 */
final class SpareDescriptors {

    static final int COUNT = 16;

    /** Sockets that are never connected. */
    private final Deque<SocketChannel> spares = new ArrayDeque<>();

    /** How many to keep; none before {@link #open} and after {@link #close}. */
    private int wanted;

    /** Loads the classes that open and close a socket, since loading needs descriptors too. Any thread may do this for the event loop. */
    static void loadClasses() {
        try {
            SocketChannel.open().close();
        } catch (IOException e) {
            // The process is already out of descriptors. The event loop tries again.
        }
    }

    void open() {
        wanted = COUNT;
        refill();
    }

    /** Replaces the spares that were released, as far as the process has free descriptors. */
    void refill() {
        try {
            while (spares.size() < wanted) {
                spares.add(SocketChannel.open());
            }
        } catch (IOException e) {
            // The process is still out of descriptors.
        }
    }

    /** Closes one spare to free its descriptor. Returns false if there is none. */
    boolean release() {
        SocketChannel spare = spares.poll();
        if (spare == null) {
            return false;
        }
        try {
            spare.close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    void close() {
        wanted = 0;
        while (release()) {
            // Releases the next one.
        }
    }
}
