package dev.outrigger.example.bench.watched;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.bench.watched.ThreadTimes.Usage;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs each {@link Server} twice, all at once: idle, and watched with two probes a second and a scrape every 15 s. Prints the CPU time of
 * their threads in 15 s. Exits with status 1 if a limit is missed.
 */
public final class RealTimeComparison {

    private static final double MAX_PLAIN_IDLE_RATIO = 2.0;
    private static final double MAX_WATCHED_RATIO = 1.5;
    private static final double MAX_PLAIN_WATCHED_RATIO = 1.1;
    private static final int SCRAPE_INTERVAL_SECONDS = 15;
    private static final int PROBES_PER_SECOND = 2;
    private static final int TURNS_PER_SCRAPE = SCRAPE_INTERVAL_SECONDS * PROBES_PER_SECOND;
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1) / PROBES_PER_SECOND;

    private final Map<Server, NodeProcess> idle = new EnumMap<>(Server.class);
    private final Map<Server, NodeProcess> watched = new EnumMap<>(Server.class);
    private final HttpClient scraper =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int warmUpSeconds;
    private final int windowSeconds;

    private RealTimeComparison(int warmUpSeconds, int windowSeconds) {
        this.warmUpSeconds = warmUpSeconds;
        this.windowSeconds = windowSeconds;
    }

    /** The arguments are the seconds before the measurement, its seconds, and optionally {@code --no-limits}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        RealTimeComparison comparison =
                new RealTimeComparison(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        for (Server server : Server.values()) {
            comparison.idle.put(server, NodeProcess.start(server));
            comparison.watched.put(server, NodeProcess.start(server));
        }
        comparison.run();
        System.exit(comparison.report() || List.of(arguments).contains("--no-limits") ? 0 : 1);
    }

    private void run() throws IOException, InterruptedException {
        long start = System.nanoTime();
        int first = warmUpSeconds * PROBES_PER_SECOND;
        int last = first + windowSeconds * PROBES_PER_SECOND;
        for (int turn = 0; turn <= last; turn++) {
            long turnStart = start + turn * TURN_NANOS;
            sleepUntil(turnStart);
            if (turn >= first && turn % PROBES_PER_SECOND == 0) {
                sample(turn == first);
            }
            // At different times, so that the nodes do not compete for the processors.
            for (NodeProcess node : watched.values()) {
                sleepUntil(turnStart + TURN_NANOS * (node.server().ordinal() + 1) / (watched.size() + 1));
                watch(node, turn);
            }
        }
    }

    private void sample(boolean isFirst) throws IOException {
        for (Server server : Server.values()) {
            for (NodeProcess node : List.of(idle.get(server), watched.get(server))) {
                if (isFirst) {
                    node.times().start();
                } else {
                    node.times().sample();
                }
            }
        }
    }

    private void watch(NodeProcess node, int turn) throws IOException, InterruptedException {
        int phase = (turn + node.server().ordinal() * TURNS_PER_SCRAPE / watched.size()) % TURNS_PER_SCRAPE;
        if (phase == TURNS_PER_SCRAPE - 2) {
            node.changeValues();
        }
        if (node.server() != Server.BARE) {
            node.probe(turn);
            if (phase == 0) {
                node.scrape(scraper);
            }
        }
    }

    private static void sleepUntil(long nanoTime) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanoTime - System.nanoTime());
    }

    /** Prints the results, and returns whether all limits are met. */
    private boolean report() throws IOException {
        printThreads("idle", idle);
        printThreads("watched", watched);
        System.out.println("sidecar : client_java, above the bare JVM");
        boolean met = meets("watched, five checks and 16 shards", watched, Server.SIDECAR, MAX_WATCHED_RATIO);
        met &= meets("watched, without checks", watched, Server.PLAIN_SIDECAR, MAX_PLAIN_WATCHED_RATIO);
        compare("  idle, five checks and 16 shards", idle, Server.SIDECAR, ThreadTimes::total, "");
        met &= meets("idle, without checks", idle, Server.PLAIN_SIDECAR, MAX_PLAIN_IDLE_RATIO);
        return met;
    }

    private void printThreads(String title, Map<Server, NodeProcess> nodes) throws IOException {
        System.out.printf("%s: CPU time and context switches in %d s%n", title, SCRAPE_INTERVAL_SECONDS);
        for (NodeProcess node : nodes.values()) {
            String name = node.server().name().toLowerCase(Locale.ROOT);
            System.out.printf("  %-20s%s%s%n", name, format(node.times().total()), node.describeLastScrape());
            node.times().byName().forEach((thread, usage) -> {
                if (usage.switches() > 0) {
                    System.out.printf("    %-18s%s%n", thread, format(usage));
                }
            });
        }
    }

    private boolean meets(String title, Map<Server, NodeProcess> nodes, Server sidecar, double limit) {
        double ratio = compare("  " + title, nodes, sidecar, ThreadTimes::total, " (expected: <= " + limit + ")");
        compare("    without the JIT compiler", nodes, sidecar, ThreadTimes::totalWithoutCompilers, "");
        return ratio <= limit;
    }

    /** Prints and returns the ratio of a sidecar to client_java's server, above the bare JVM. */
    private double compare(
            String title,
            Map<Server, NodeProcess> nodes,
            Server sidecar,
            Function<ThreadTimes, Usage> usage,
            String expected) {
        double bare = millis(nodes, Server.BARE, usage);
        double ours = millis(nodes, sidecar, usage) - bare;
        double theirs = millis(nodes, Server.CLIENT_JAVA, usage) - bare;
        System.out.printf("%s: %.1f ms : %.1f ms = %.2f%s%n", title, ours, theirs, ours / theirs, expected);
        return ours / theirs;
    }

    private String format(Usage usage) {
        return String.format(Locale.ROOT, "%8.2f ms %7.1f", millis(usage), perInterval(usage.switches()));
    }

    private double millis(Map<Server, NodeProcess> nodes, Server server, Function<ThreadTimes, Usage> usage) {
        return millis(usage.apply(requireNonNull(nodes.get(server)).times()));
    }

    private double millis(Usage usage) {
        return perInterval(usage.nanos()) / 1e6;
    }

    private double perInterval(long amount) {
        return (double) amount * SCRAPE_INTERVAL_SECONDS / windowSeconds;
    }
}
