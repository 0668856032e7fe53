package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** An external program, which ends with the test. */
public final class Running implements AutoCloseable {

    private final Process process;
    private final Path output;

    private Running(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** The exit code and the output of a program. */
    public record Outcome(int code, String output) {}

    /** Starts a program and writes its output to a file in a directory. */
    public static Running start(Path directory, String name, List<String> command) {
        Path output = directory.resolve(name + ".out");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            process.getOutputStream().close();
            return new Running(process, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a program and waits until it ends. */
    public static Outcome toEnd(List<String> command, String input) {
        try {
            Path output = Files.createTempFile("client", ".out");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                process.getOutputStream().write(input.getBytes(UTF_8));
                process.getOutputStream().close();
                if (!process.waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)) {
                    throw new IllegalStateException("does not end: " + command);
                }
                return new Outcome(process.exitValue(), read(output));
            } finally {
                process.destroyForcibly();
                if (!output.toFile().delete()) { // On Windows, the process may still have it open.
                    output.toFile().deleteOnExit();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns the output so far. */
    public String output() {
        try {
            return read(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces what is not UTF-8, since programs on Windows write in its code page. */
    private static String read(Path output) throws IOException {
        return new String(Files.readAllBytes(output), UTF_8);
    }

    /** Returns the exit code, or an empty optional while the program runs. */
    public OptionalInt end() {
        return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a signal, such as {@code STOP}. */
    public void signal(String name) {
        Systems.assumeUnix("signals");
        toEnd(List.of("kill", "-" + name, String.valueOf(process.pid())), "");
    }

    /** Sends SIGTERM to the program. */
    public void terminate() {
        Systems.assumeUnix("signals");
        process.destroy();
    }

    /** Sends SIGKILL to the program, and waits until it has ended. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /**
     * Sends SIGKILL to the program after a delay, and waits until it has ended.
     *
     * @throws IllegalStateException if the program has ended by itself
     */
    public void killAfter(Duration time) {
        try {
            if (process.waitFor(time.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IllegalStateException("ended by itself, with " + process.exitValue() + ":\n" + output());
            }
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits until the program has ended, and returns its exit code. */
    public int awaitEnd() {
        Awaitility.await("the end of the program").until(() -> !isAlive());
        return process.exitValue();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        Awaitility.await("the end of the program").until(() -> !isAlive());
    }
}
