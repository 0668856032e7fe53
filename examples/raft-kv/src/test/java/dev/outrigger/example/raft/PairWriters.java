package dev.outrigger.example.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.example.kv.store.HashSlot;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;

/**
 * Clients that write increasing numbers to pairs of keys. Each client writes a number to the first key, then to the second key of the same
 * shard. So at any moment the first key has the number of the second one, or the next number.
 */
final class PairWriters implements AutoCloseable {

    private static final int SHARDS = 4;
    private static final int SLOTS_OF_A_SHARD = HashSlot.COUNT / SHARDS;

    private final List<Integer> ports;
    private final AtomicIntegerArray begun;
    private final AtomicIntegerArray acknowledged;
    private final List<Thread> threads;
    private final ReadWriteLock pause = new ReentrantReadWriteLock(true); // fair, since the clients never stop
    private volatile boolean ending;

    private PairWriters(List<Integer> ports, int clients) {
        this.ports = List.copyOf(ports);
        this.begun = new AtomicIntegerArray(clients);
        this.acknowledged = new AtomicIntegerArray(clients);
        this.threads = IntStream.range(0, clients)
                .mapToObj(number -> new Thread(() -> run(number), "pair-" + number))
                .toList();
    }

    /** Starts clients, the first at the first port and so on. */
    static PairWriters start(List<Integer> ports, int clients) {
        PairWriters running = new PairWriters(ports, clients);
        running.threads.forEach(Thread::start);
        return running;
    }

    /** Returns the last acknowledged number of each client. */
    List<Integer> acknowledged() {
        return list(acknowledged);
    }

    /** Returns the last number that each client has started to write. */
    List<Integer> begun() {
        return list(begun);
    }

    /** An action that runs while no client writes. */
    @FunctionalInterface
    interface Work {

        void run() throws Exception;
    }

    /** Pauses the clients between two pairs while an action runs. */
    void whilePaused(Work work) throws Exception {
        pause.writeLock().lock();
        try {
            work.run();
        } finally {
            pause.writeLock().unlock();
        }
    }

    private static List<Integer> list(AtomicIntegerArray numbers) {
        return IntStream.range(0, numbers.length()).mapToObj(numbers::get).toList();
    }

    /**
     * Reads all pairs from one node, and returns those that a backup between two moments cannot contain.
     *
     * @param least the acknowledged numbers before the backup
     * @param most the numbers that were started before its end
     */
    static List<String> contradictions(int port, List<Integer> least, List<Integer> most) throws IOException {
        List<String> contradictions = new ArrayList<>();
        try (RespConnection connection = new RespConnection(port)) {
            for (int number = 0; number < least.size(); number++) {
                int first = read(connection, firstKey(number));
                int second = read(connection, secondKey(number));
                boolean oneMoment = first == second || first == second + 1;
                if (!oneMoment || second < least.get(number) || first > most.get(number)) {
                    contradictions.add("client %d: %d and %d (expected: %d to %d)"
                            .formatted(number, first, second, least.get(number), most.get(number)));
                }
            }
        }
        return contradictions;
    }

    private static int read(RespConnection connection, String key) throws IOException {
        String value = connection.ask("GET " + key);
        return value.equals(RespConnection.NIL) ? 0 : Integer.parseInt(value);
    }

    private static String firstKey(int number) {
        return "{" + tag(number) + "}a";
    }

    private static String secondKey(int number) {
        return "{" + tag(number) + "}b";
    }

    /** Returns a hash tag for the keys of a client. Client n uses shard n modulo the number of shards. */
    private static String tag(int number) {
        return IntStream.iterate(0, next -> next + 1)
                .mapToObj(next -> "pair-" + number + "-" + next)
                .filter(tag -> HashSlot.of(tag.getBytes(UTF_8)).number() / SLOTS_OF_A_SHARD == number % SHARDS)
                .findFirst()
                .orElseThrow();
    }

    private void run(int number) {
        int port = number;
        while (!ending) {
            try (RespConnection connection = new RespConnection(ports.get(port % ports.size()))) {
                count(connection, number);
            } catch (IOException e) {
                port++; // this node is offline; try the next one
            }
        }
    }

    private void count(RespConnection connection, int number) throws IOException {
        while (!ending) {
            pause.readLock().lock();
            try {
                writePair(connection, number);
            } finally {
                pause.readLock().unlock();
            }
        }
    }

    private void writePair(RespConnection connection, int number) throws IOException {
        int next = acknowledged.get(number) + 1;
        begun.set(number, next);
        write(connection, firstKey(number), next);
        write(connection, secondKey(number), next);
        acknowledged.set(number, next);
    }

    /** Writes a value. If this fails, the client writes it again later, which does no harm. */
    private static void write(RespConnection connection, String key, int value) throws IOException {
        String reply = connection.ask("SET " + key + " " + value);
        if (!reply.equals("+OK")) {
            throw new IOException(reply);
        }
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
}
