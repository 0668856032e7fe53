package dev.outrigger.internal.admin;

import dev.outrigger.http.ProblemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** A process that leaks, and writes a histogram, a recording with GC roots and its report. A refusal takes the place of a result. */
final class LeakingProcess {

    static final String SECRET = "c4n4ry-in-the-heap";

    private static final int SESSION_BYTES = 8 * 1024;
    private static final Map<String, Session> SESSIONS = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent")
    private record Session(String token, byte[] buffer) {}

    private LeakingProcess() {}

    /** Takes the directory for the results, and how many percent of the heap to fill first. */
    public static void main(String... arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        fill(Integer.parseInt(arguments[1]));
        write(directory.resolve("histogram"), () -> HistogramRoute.text(ClassHistogram.take(100)));
        if (ModuleLayer.boot().findModule("jdk.jfr").isPresent()) {
            write(directory.resolve("report"), () -> record(directory.resolve("recording")));
        }
    }

    private static void fill(int percent) {
        Runtime runtime = Runtime.getRuntime();
        long missing;
        do {
            System.gc();
            missing = runtime.maxMemory() * percent / 100 - runtime.totalMemory() + runtime.freeMemory();
            leak(missing / SESSION_BYTES / 2);
        } while (missing > runtime.maxMemory() / 100);
    }

    private static void leak(long sessions) {
        for (int i = 0; i < sessions; i++) {
            String token = SECRET + SESSIONS.size();
            SESSIONS.put(token, new Session(token, new byte[SESSION_BYTES]));
        }
    }

    private static String record(Path file) throws Exception {
        try (FlightRecording recording = FlightRecording.start(true)) {
            leak(2_000);
            System.out.println(new IllegalStateException(SECRET, new AssertionError(SECRET)));
            return LeakReport.of(Files.move(recording.stop(), file));
        }
    }

    private static void write(Path file, Callable<String> result) throws Exception {
        try {
            Files.writeString(file, result.call());
        } catch (ProblemException e) {
            Files.writeString(file, e.problem().status() + " " + e.problem().error());
        }
    }
}
