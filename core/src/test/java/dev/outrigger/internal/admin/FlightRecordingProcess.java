package dev.outrigger.internal.admin;

import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;

/** A process that creates two recordings of itself: one like the route, and one with the default settings of Java. */
final class FlightRecordingProcess {

    private FlightRecordingProcess() {}

    /** Writes both recordings to the directory in the first argument. */
    public static void main(String... arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        try (FlightRecording ours = FlightRecording.start(true)) {
            work();
            Files.move(ours.stop(), directory.resolve("ours.jfr"));
        }
        try (Recording theirs = new Recording(Configuration.getConfiguration("default"))) {
            theirs.start();
            work();
            theirs.stop();
            theirs.dump(directory.resolve("theirs.jfr"));
        }
    }

    private static void work() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
    }
}
