package dev.outrigger.example.raft;

import dev.outrigger.example.raft.Operation.Kind;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Clients that constantly write and read a few keys, and record their operations. If a connection breaks, the client continues at the next
 * port, and the outcome of its last write is unknown.
 */
final class WritingClients implements AutoCloseable {

    private static final int KEYS = 12;

    private final List<Integer> ports;
    private final List<Thread> threads;
    private final Map<String, ConcurrentLinkedQueue<Operation>> seen = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<String> refusals = new ConcurrentLinkedQueue<>();
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong brokenConnections = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile boolean ending;

    private WritingClients(List<Integer> ports, int clients) {
        this.ports = List.copyOf(ports);
        this.threads = IntStream.range(0, clients)
                .mapToObj(number -> new Thread(() -> run(number), "client-" + number))
                .toList();
    }

    /** Starts clients, the first at the first port and so on. */
    static WritingClients start(List<Integer> ports, int clients) {
        WritingClients running = new WritingClients(ports, clients);
        running.threads.forEach(Thread::start);
        return running;
    }

    /** Returns the number of answered operations. */
    long answered() {
        return answered.get();
    }

    /** Returns the number of broken connections. */
    long brokenConnections() {
        return brokenConnections.get();
    }

    /** Returns all error replies. */
    List<String> refusals() {
        return List.copyOf(refusals);
    }

    /** Returns the longest response time. */
    Duration longest() {
        return Duration.ofNanos(longestNanos.get());
    }

    /** Stops the clients, and returns the keys whose operations are not linearizable. */
    List<String> nonLinearizableKeys() {
        close();
        return seen.entrySet().stream()
                .filter(entry -> !Linearizability.holds(new ArrayList<>(entry.getValue()), RespConnection.NIL))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        ending = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    private void run(int number) {
        Random random = new Random(number);
        int port = number;
        int written = 0;
        while (!ending) {
            try (RespConnection connection = new RespConnection(ports.get(port % ports.size()))) {
                while (!ending) {
                    String key = "key-" + random.nextInt(KEYS);
                    if (random.nextInt(3) == 0) {
                        read(connection, key);
                    } else {
                        write(connection, key, number + "-" + written++);
                    }
                }
            } catch (IOException e) {
                brokenConnections.incrementAndGet();
                port++;
            }
        }
    }

    private void read(RespConnection connection, String key) throws IOException {
        long began = System.nanoTime();
        String reply = connection.ask("GET " + key);
        if (isRefused(reply)) {
            return;
        }
        remember(key, Kind.READ, reply, began, System.nanoTime());
    }

    private void write(RespConnection connection, String key, String value) throws IOException {
        long began = System.nanoTime();
        try {
            String reply = connection.ask("SET " + key + " " + value);
            if (reply.startsWith("-TRYAGAIN")) {
                remember(key, Kind.WRITE, value, began, Operation.NEVER);
            }
            if (!isRefused(reply)) {
                remember(key, Kind.WRITE, value, began, System.nanoTime());
            }
        } catch (IOException e) {
            remember(key, Kind.WRITE, value, began, Operation.NEVER);
            throw e;
        }
    }

    private boolean isRefused(String reply) {
        boolean refused = reply.startsWith("-");
        if (refused) {
            refusals.add(reply);
        }
        return refused;
    }

    private void remember(String key, Kind kind, String value, long began, long ended) {
        if (ended != Operation.NEVER) {
            answered.incrementAndGet();
            longestNanos.accumulateAndGet(ended - began, Math::max);
        }
        seen.computeIfAbsent(key, k -> new ConcurrentLinkedQueue<>()).add(new Operation(kind, value, began, ended));
    }
}
