package dev.outrigger.example.bench.watched;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.example.bench.watched.ThreadTimes.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs {@link ThreadedNode}s with and without the checks of the JVM, all at once. Prints the CPU time of their threads in 15 s, which
 * includes the JVM's own threads. Exits with status 1 if the difference misses its limit.
 */
public final class JvmChecksComparison {

    private static final double MAX_MILLIS = 2;
    private static final int INTERVAL_SECONDS = 15;
    private static final int SAMPLE_SECONDS = 5;
    private static final int THREADS = 2_000;
    private static final int PAIRS = 3;

    /** The threads that schedule and run the checks. The others, such as the compilers, differ between equal nodes by more than the limit. */
    private static final List<String> CHECKING_THREADS = List.of("VM Thread", "outrigger-check", "outrigger-monit");

    private final List<ThreadTimes> with = new ArrayList<>();
    private final List<ThreadTimes> without = new ArrayList<>();

    /** Keeps the input of the nodes open. */
    private final List<Process> processes = new ArrayList<>();

    private final int windowSeconds;

    private JvmChecksComparison(int windowSeconds) {
        this.windowSeconds = windowSeconds;
    }

    /** The arguments are an empty directory, the seconds before the measurement, its seconds, and optionally {@code --no-limits}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        JvmChecksComparison comparison = new JvmChecksComparison(Integer.parseInt(arguments[2]));
        for (int pair = 0; pair < PAIRS; pair++) {
            comparison.with.add(comparison.start(true, Path.of(arguments[0], "with-" + pair)));
            comparison.without.add(comparison.start(false, Path.of(arguments[0], "without-" + pair)));
        }
        TimeUnit.SECONDS.sleep(Integer.parseInt(arguments[1]));
        comparison.measure();
        for (Process process : comparison.processes) {
            process.destroyForcibly().waitFor();
        }
        System.exit(comparison.report() || List.of(arguments).contains("--no-limits") ? 0 : 1);
    }

    private ThreadTimes start(boolean hasChecks, Path directory) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Dslf4j.internal.verbosity=ERROR",
                        "--enable-native-access=ALL-UNNAMED",
                        ThreadedNode.class.getName(),
                        Boolean.toString(hasChecks),
                        Integer.toString(THREADS),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        if (process.inputReader(US_ASCII).readLine() == null) {
            throw new IOException("A node has not started. Its error is above.");
        }
        return new ThreadTimes(process.pid());
    }

    private void measure() throws IOException, InterruptedException {
        List<ThreadTimes> all = new ArrayList<>(with);
        all.addAll(without);
        long start = System.nanoTime();
        for (ThreadTimes node : all) {
            node.start();
        }
        for (int seconds = SAMPLE_SECONDS; seconds <= windowSeconds; seconds += SAMPLE_SECONDS) {
            TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(seconds) - System.nanoTime());
            for (ThreadTimes node : all) {
                node.sample();
            }
        }
    }

    /** Prints the results, and returns whether the limit is met. */
    private boolean report() {
        System.out.printf("CPU time in %d s with %d threads, with : without the checks%n", INTERVAL_SECONDS, THREADS);
        SortedSet<String> names = new TreeSet<>();
        with.forEach(node -> names.addAll(node.byName().keySet()));
        for (String name : names) {
            Function<ThreadTimes, Usage> usage = node -> node.byName().getOrDefault(name, Usage.NONE);
            if (medianMillis(with, usage) > 0) {
                print(name, usage);
            }
        }
        print("all threads", ThreadTimes::total);
        print("without the JIT", ThreadTimes::totalWithoutCompilers);
        double cost = print(
                "working for checks",
                node -> CHECKING_THREADS.stream()
                        .map(name -> node.byName().getOrDefault(name, Usage.NONE))
                        .reduce(Usage.NONE, Usage::plus));
        System.out.printf("The checks cost %.2f ms (expected: <= %.0f ms)%n", cost, MAX_MILLIS);
        return cost <= MAX_MILLIS;
    }

    /** Prints both sides, and returns their difference. */
    private double print(String title, Function<ThreadTimes, Usage> usage) {
        double ours = medianMillis(with, usage);
        double baseline = medianMillis(without, usage);
        System.out.printf("  %-20s%6.2f : %.2f ms%n", title, ours, baseline);
        return ours - baseline;
    }

    private double medianMillis(List<ThreadTimes> nodes, Function<ThreadTimes, Usage> usage) {
        long[] nanos =
                nodes.stream().map(usage).mapToLong(Usage::nanos).sorted().toArray();
        return nanos[nanos.length / 2] / 1e6 * INTERVAL_SECONDS / windowSeconds;
    }
}
