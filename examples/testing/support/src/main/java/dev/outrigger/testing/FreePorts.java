package dev.outrigger.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Free ports of loopback, for programs that must know their port before they start.
 *
 * <p>They are below the range from which the system takes the ports of outgoing connections, so that no connection takes one before its
 * program listens. Each process has a range of its own, since several run tests at the same time.
 */
public final class FreePorts {

    private static final int FIRST = 10_000;
    private static final int RANGES = 100;
    private static final int PORTS_PER_RANGE = 200;

    /** Listens on the first port of the range until the process ends, which tells other processes that the range is taken. */
    private static final ServerSocket CLAIM = claimRange();

    private static final AtomicInteger NEXT = new AtomicInteger();

    private FreePorts() {}

    private static ServerSocket claimRange() {
        for (int range = 0; range < RANGES; range++) {
            try {
                return listen(FIRST + range * PORTS_PER_RANGE);
            } catch (IOException taken) {
                // The next range may be free.
            }
        }
        throw new IllegalStateException("all " + RANGES + " ranges of ports from " + FIRST + " on are taken");
    }

    /** Returns a port on which nobody listens, another one each time. */
    public static int next() {
        return IntStream.generate(() -> CLAIM.getLocalPort() + 1 + NEXT.getAndIncrement() % (PORTS_PER_RANGE - 1))
                .limit(PORTS_PER_RANGE)
                .filter(FreePorts::isFree)
                .findFirst()
                .orElseThrow();
    }

    /** Returns different ports on which nobody listens. */
    public static List<Integer> take(int count) {
        return IntStream.range(0, count).mapToObj(i -> next()).toList();
    }

    /** Returns whether a program accepts connections on a port. */
    public static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
