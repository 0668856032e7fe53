package dev.outrigger.internal.probe;

import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps a {@link RunFile} up to date, on the daemon thread {@code outrigger-run-file}, since a disk may not respond. */
public final class RunRecorder implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.health");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final RunFile file;
    private final HealthJson json;
    private final Supplier<HealthReport> latest;
    private final InstantSource clock;
    private final RepeatingThread thread = new RepeatingThread("outrigger-run-file", LOG, RETRY, this::update);
    private volatile boolean closing;

    private RunRecorder(RunFile file, String nodeId, Supplier<HealthReport> latest, InstantSource clock) {
        this.file = file;
        this.json = new HealthJson(nodeId);
        this.latest = latest;
        this.clock = clock;
    }

    /**
     * Opens the file in a directory. If it cannot be used, logs a warning and returns nothing: a node must start all the same.
     */
    public static Optional<RunRecorder> open(
            Path directory, String nodeId, Supplier<HealthReport> latest, InstantSource clock) {
        try {
            return Optional.of(new RunRecorder(RunFile.open(directory), nodeId, latest, clock));
        } catch (IOException e) {
            warn(nodeId, e);
            return Optional.empty();
        }
    }

    /**
     * Begins to record this process. Called when the sidecar and its start hooks have started, so that a process that cannot start, however
     * often it is tried, does not replace what the file says about the last one that ran. A full disk is logged only.
     */
    public void start() {
        try {
            file.begin(clock.instant());
            thread.start();
        } catch (IOException e) {
            warn(json.nodeId(), e);
        }
    }

    private static void warn(String nodeId, IOException e) {
        String message = "The node works, but how this process ends will not be recorded";
        LOG.warn(
                "{}: {}",
                nodeId,
                e instanceof ExpectedFailure
                        ? message + "."
                        : IoCause.of(e).explain(message + ", because " + RunFile.NAME + " cannot be written"),
                e);
    }

    /** Returns how the last process ran, or nothing if this is the first. */
    public Optional<PreviousRun> previous() {
        return file.previous();
    }

    private long update() {
        try {
            if (closing) {
                file.end(clock.instant());
            } else {
                file.update(latest.get(), json, clock.instant());
            }
            return INTERVAL.toNanos();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Records that the process ends in order. Waits at most a second for the disk. */
    @Override
    public void close() {
        closing = true;
        thread.stopAfterLastRun(CLOSE_TIMEOUT);
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("The file {} could not be closed. Nothing needs to be done.", RunFile.NAME, e);
        }
    }
}
