package dev.outrigger.internal.file;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import java.time.Duration;
import java.util.List;

/**
 * Refreshes watched files at an interval, on the daemon thread {@code outrigger-files}. Reading files may block, so it must
 * not happen on the event loop or in a request. Without files there is no thread.
 */
public final class FileWatch implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.files");
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final List<WatchedResource> watched;
    private final RepeatingThread thread;

    /**
     * Creates a watch. {@link #start()} starts it.
     *
     * @param interval from the end of one refresh to the start of the next
     * @throws IllegalArgumentException if the interval is not above 0
     */
    public FileWatch(List<? extends WatchedResource> watched, Duration interval) {
        if (interval.isNegative() || interval.isZero()) {
            throw new IllegalArgumentException("interval: " + interval + " (expected: > 0)");
        }
        this.watched = List.copyOf(watched);
        this.thread = RepeatingThread.withInterval("outrigger-files", LOG, interval, this::refreshAll);
    }

    /** Starts the thread. The first refresh happens after one interval. Must be called at most once. */
    public void start() {
        if (!watched.isEmpty()) {
            thread.start();
        }
    }

    private void refreshAll() {
        for (WatchedResource resource : watched) {
            try {
                resource.refresh();
            } catch (RuntimeException | Error e) { // The other files must still be refreshed.
                LOG.error("Cannot look for changes of the {}. The node tries again by itself.", resource.name(), e);
            }
        }
    }

    /** Stops the thread and waits at most one second for it. If a file system does not respond, the thread ends later. */
    @Override
    public void close() {
        thread.stop(CLOSE_TIMEOUT);
    }
}
