package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;

/** Runs a small program in a process of its own. */
public final class OtherProcess {

    private OtherProcess() {}

    /** Calls the main method of a class with one argument. Returns what it has printed if it has failed, otherwise nothing. */
    public static String errorOf(Class<?> program, Path argument) throws IOException, InterruptedException {
        return run(ChildJvm.of(program, argument).options("-Xmx32m", "-XX:TieredStopAtLevel=1"));
    }

    /** Does what {@link #errorOf} does with a program that works hard, and must not need more than some MiB of heap. */
    public static String errorInHeap(int mebibytes, Class<?> program, Path argument)
            throws IOException, InterruptedException {
        return run(ChildJvm.of(program, argument)
                .options("-Xmx" + mebibytes + "m", "-XX:+ExitOnOutOfMemoryError")
                .optimizing());
    }

    private static String run(ChildJvm jvm) throws IOException, InterruptedException {
        Process process = jvm.processBuilder().redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() == 0 ? "" : "exit code " + process.exitValue() + ": " + output;
    }
}
