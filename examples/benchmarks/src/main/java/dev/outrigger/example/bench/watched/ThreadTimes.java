package dev.outrigger.example.bench.watched;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sums up what the threads of a process use, from {@code /proc/PID/task/TID/schedstat}. That file ends with its thread, so the caller
 * samples more often than idle threads of a pool end. Used by one thread.
 */
final class ThreadTimes {

    private final Path tasks;
    private final Map<Path, String> names = new HashMap<>();
    private final Map<Path, Usage> latest = new HashMap<>();
    private final SortedMap<String, Usage> sums = new TreeMap<>();

    /**
     * What threads have used.
     *
     * @param nanos the time on a processor, in user space and in the kernel
     * @param switches how often they got a processor: after each wake-up, and after another thread has displaced them
     */
    record Usage(long nanos, long switches) {

        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage other) {
            return new Usage(nanos + other.nanos, switches + other.switches);
        }

        Usage minus(Usage other) {
            return new Usage(nanos - other.nanos, switches - other.switches);
        }
    }

    ThreadTimes(long pid) {
        this.tasks = Path.of("/proc/" + pid + "/task");
    }

    /** Starts the sums at zero. */
    void start() throws IOException {
        sample();
        sums.clear();
    }

    /** Adds what was used since the last sample. */
    void sample() throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
            threads.forEach(this::sample);
        }
    }

    /** Returns the sums by the names of the threads, without their numbers. Linux keeps 15 characters of a name. */
    SortedMap<String, Usage> byName() {
        return sums;
    }

    Usage total() {
        return sums.values().stream().reduce(Usage.NONE, Usage::plus);
    }

    Usage totalWithoutCompilers() {
        return sums.entrySet().stream()
                .filter(thread -> !thread.getKey().contains("Compiler"))
                .map(Map.Entry::getValue)
                .reduce(Usage.NONE, Usage::plus);
    }

    private void sample(Path thread) {
        try {
            if (!names.containsKey(thread)) {
                names.put(
                        thread, Files.readString(thread.resolve("comm")).strip().replaceFirst("[-#0-9]+$", ""));
            }
            String[] fields =
                    Files.readString(thread.resolve("schedstat")).strip().split(" ", -1);
            Usage now = new Usage(Long.parseLong(fields[0]), Long.parseLong(fields[2]));
            sums.merge(names.get(thread), now.minus(latest.getOrDefault(thread, Usage.NONE)), Usage::plus);
            latest.put(thread, now);
        } catch (IOException e) {
            // The thread has just ended.
        }
    }
}
