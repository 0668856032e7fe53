package dev.outrigger.example.bench;

import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Measures the CPU time of one poll of named shards, and of the same shards with {@link ShardProvider#of}. Both hosts list them in the same
 * random order, and take turns. They either create each state and each name anew, as an engine's {@code toString()} does, or keep them.
 */
public final class ShardPollTimer {

    private static final int WARM_UPS = 150;
    private static final int POLLS = 101;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private ShardPollTimer() {}

    /** Prints the medians and their ratios. */
    public static void main(String[] args) throws InterruptedException {
        for (boolean anew : List.of(true, false)) {
            System.out.println(anew ? "The host builds its list at each call" : "The host keeps its list");
            double few = compare(10_000, anew);
            double many = compare(100_000, anew);
            System.out.printf(Locale.ROOT, "  named, 100,000 : 10,000 shards = %.1f%n", many / few);
        }
    }

    /** Returns the milliseconds for the named shards. */
    private static double compare(int shards, boolean anew) throws InterruptedException {
        List<Integer> ids = new ArrayList<>(IntStream.range(0, shards).boxed().toList());
        Collections.shuffle(ids, new Random(1));
        Supplier<List<NamedShard>> names = host(ids, id -> NamedShard.of("orders-" + id), anew);
        try (Polls named = new Polls(ShardProvider.named(names::get));
                Polls numbered = new Polls(ShardProvider.of(shards, host(ids, ShardPollTimer::state, anew)))) {
            for (int i = 0; i < WARM_UPS + POLLS; i++) {
                named.poll();
                numbered.poll();
            }
            System.out.printf(
                    Locale.ROOT,
                    "  CPU of a poll of %,d shards, named : numbered = %.2f : %.2f ms = %.2f%n",
                    shards,
                    named.medianMillis(),
                    numbered.medianMillis(),
                    named.medianMillis() / numbered.medianMillis());
            return named.medianMillis();
        }
    }

    private static <T> Supplier<List<T>> host(List<Integer> ids, Function<Integer, T> shard, boolean anew) {
        List<T> kept = ids.stream().map(shard).toList();
        return anew ? () -> ids.stream().map(shard).toList() : () -> kept;
    }

    private static ShardState state(int id) {
        return ShardState.unreplicated(id, ShardStatus.HEALTHY).withName("orders-" + id);
    }

    /** A monitor whose only calls are the polls of its shards. */
    private static final class Polls implements AutoCloseable {

        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final BlockingQueue<Long> ended = new LinkedBlockingQueue<>();
        private final List<Long> nanos = new ArrayList<>();
        private final HealthMonitor monitor;

        Polls(ShardProvider provider) {
            monitor = HealthMonitor.builder()
                    .shards(provider)
                    .executor(call -> thread.execute(() -> measure(call)))
                    .build();
            monitor.start();
        }

        private void measure(Runnable call) {
            long start = THREADS.getCurrentThreadCpuTime();
            call.run();
            ended.add(THREADS.getCurrentThreadCpuTime() - start);
        }

        void poll() throws InterruptedException {
            monitor.beginRound();
            nanos.add(ended.take());
        }

        double medianMillis() {
            return nanos.stream().skip(WARM_UPS).sorted().toList().get(POLLS / 2) / 1e6;
        }

        @Override
        public void close() {
            monitor.close();
            thread.shutdown();
        }
    }
}
