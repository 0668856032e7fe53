package dev.outrigger.internal.admin;

import dev.outrigger.http.Problem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jfr.Configuration;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import jdk.jfr.RecordingState;
import jdk.jfr.consumer.RecordingFile;

/**
 * A recording of Java's Flight Recorder, without the events that contain the environment, system properties or command
 * lines, or the messages of exceptions. Needs the optional module {@code jdk.jfr}. Not thread-safe.
 *
 * <p>The recorder writes one stream of events for all recordings of the process, so the file also contains events that
 * another recording has enabled. Therefore this recording does not start while another one records secrets, and its
 * file is searched for secrets before it is sent.
 *
 * @param gcRoots whether the old objects get their allocation stacks and their paths to GC roots
 */
record FlightRecording(Recording recording, boolean gcRoots) implements AutoCloseable {

    static final long MAX_BYTES = 256L * 1024 * 1024;

    /** The recorder needs several MiB of the heap to start and to be read, and a collector needs some room to work. */
    static final long MIN_FREE_HEAP_BYTES = 8L * 1024 * 1024;

    /** Limits the search for the paths to GC roots, during which the process is paused. */
    static final int MAX_SEARCH_SECONDS = 10;

    static final String OLD_OBJECTS = "jdk.OldObjectSample";

    /**
     * Events that may contain secrets: variables, properties, arguments and flags of this and other processes, and the messages of
     * exceptions, which often quote their input.
     */
    private static final Set<String> SECRET_EVENTS = Set.of(
            "jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty",
            "jdk.InitialSecurityProperty",
            "jdk.JVMInformation",
            "jdk.JavaAgent",
            "jdk.JavaErrorThrow",
            "jdk.JavaExceptionThrow",
            "jdk.NativeAgent",
            "jdk.ProcessStart",
            "jdk.StringFlag",
            "jdk.StringFlagChanged",
            "jdk.SystemProcess");

    private static final String ENABLED_SUFFIX = "#enabled";

    /**
     * Starts a recording.
     *
     * @throws dev.outrigger.http.ProblemException with 501 if this Java has no recorder or cannot find GC roots, with 409 if
     *     another recording records secrets, with 503 if the heap is almost full
     */
    static FlightRecording start(boolean gcRoots) throws IOException, ParseException {
        if (!FlightRecorder.isAvailable()) {
            throw RecordingRoute.unavailable();
        }
        if (gcRoots) {
            refuseShenandoah();
        }
        requireFreeHeap();
        boolean conflict = FlightRecorder.getFlightRecorder().getRecordings().stream()
                .anyMatch(other -> other.getState() == RecordingState.RUNNING && recordsSecrets(other.getSettings()));
        if (conflict) {
            throw secretsConflict();
        }
        Recording recording = new Recording(settings(gcRoots));
        try {
            recording.setName("outrigger");
            recording.setMaxSize(MAX_BYTES);
            recording.start();
            return new FlightRecording(recording, gcRoots);
        } catch (RuntimeException | Error e) { // The heap may be almost full.
            recording.close();
            throw e;
        }
    }

    /** The search and Shenandoah both write to the headers of objects (JDK-8279016). Newer releases of Java therefore sample nothing. */
    private static void refuseShenandoah() {
        if (ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().startsWith("Shenandoah"))) {
            throw Problem.of(
                            501,
                            "Java cannot find the paths to GC roots with the collector Shenandoah. Use POST /admin/histogram, or run the node with another collector.")
                    .asException();
        }
    }

    /** Operators record when the heap is almost full, and the recording must not be what makes the host run out of memory. */
    private static void requireFreeHeap() {
        if (freeHeapBytes() < MIN_FREE_HEAP_BYTES) {
            System.gc();
            if (freeHeapBytes() < MIN_FREE_HEAP_BYTES) {
                throw Problem.of(
                                503,
                                "The heap has less than " + (MIN_FREE_HEAP_BYTES >> 20)
                                        + " MiB free, so a recording could"
                                        + " make the node run out of memory. Use POST /admin/histogram, or record after"
                                        + " a restart, while the heap grows.")
                        .asException();
            }
        }
    }

    private static long freeHeapBytes() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    }

    private static Map<String, String> settings(boolean gcRoots) throws IOException, ParseException {
        Map<String, String> settings = Configuration.getConfiguration("default").getSettings().entrySet().stream()
                .filter(setting -> !SECRET_EVENTS.contains(eventName(setting.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        SECRET_EVENTS.forEach(name -> settings.put(name + ENABLED_SUFFIX, "false"));
        if (gcRoots) {
            settings.put(OLD_OBJECTS + ENABLED_SUFFIX, "true");
            settings.put(OLD_OBJECTS + "#stackTrace", "true");
            settings.put(OLD_OBJECTS + "#cutoff", MAX_SEARCH_SECONDS + " s");
        }
        return settings;
    }

    private static String eventName(String setting) {
        return setting.substring(0, Math.max(setting.indexOf('#'), 0));
    }

    private static boolean recordsSecrets(Map<String, String> settings) {
        return SECRET_EVENTS.stream().anyMatch(name -> "true".equals(settings.get(name + ENABLED_SUFFIX)));
    }

    private static RuntimeException secretsConflict() {
        return Problem.of(
                        409,
                        "Another recording of this process records its environment, command line or exceptions, which may have secrets. Stop it (jcmd PID JFR.stop), or wait until it ends.")
                .asException();
    }

    /**
     * Stops the recording, and returns its file. The caller must delete the file. With GC roots, this pauses the process.
     *
     * @throws dev.outrigger.http.ProblemException with 409 if the file contains secrets that another recording has
     *     enabled
     */
    Path stop() throws IOException {
        try {
            return stopInto(Files.createTempFile("outrigger-", ".jfr")); // Only this user can read it.
        } finally {
            close();
        }
    }

    private Path stopInto(Path file) throws IOException {
        try {
            if (gcRoots) {
                // The recorder reports only samples that have survived a collection, and with ZGC only a full one
                // counts.
                System.gc();
            }
            recording.stop();
            recording.dump(file);
            requireNoSecrets(file);
            return file;
        } catch (IOException | RuntimeException | Error e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static void requireNoSecrets(Path file) throws IOException {
        try (RecordingFile events = new RecordingFile(file)) {
            while (events.hasMoreEvents()) {
                if (SECRET_EVENTS.contains(events.readEvent().getEventType().getName())) {
                    throw secretsConflict();
                }
            }
        }
    }

    /** Stops the recording, if it still runs, and discards it. */
    @Override
    public void close() {
        try (recording) {
            if (gcRoots && recording.getState() == RecordingState.RUNNING) {
                recording.disable(OLD_OBJECTS); // Otherwise the process would pause for paths that nobody reads.
            }
        }
    }
}
