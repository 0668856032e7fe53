package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.log.Log;
import dev.outrigger.text.IoCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** Stores the {@linkplain OutstandingRun outstanding runs} in the state directory, since the history of jobs is bounded. Safe for use by many threads. */
final class DeadlineFile {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Hidden, so that no release takes it for data of the host if the state directory is beside the tables. */
    private static final String NAME = ".deadlines.json";

    private final Path file;
    private Map<String, OutstandingRun> stored = Map.of(); // guarded by this

    DeadlineFile(Path directory) {
        this.file = directory.resolve(NAME);
    }

    /** Without a usable file, the deadlines count from the next planned times. */
    synchronized Map<String, OutstandingRun> read() {
        try {
            stored = OutstandingRun.decode(Files.readAllBytes(file)).orElse(Map.of());
        } catch (NoSuchFileException e) {
            // The node is new, or has had no schedule.
        } catch (IOException e) {
            IoCause cause = IoCause.of(e);
            LOG.warn("Cannot read {}: {}. An overdue job may show later. {}", file, cause.clause(), cause.remedy(), e);
        }
        return stored;
    }

    /** @param current called under the lock, so that no older state replaces a newer one */
    synchronized void write(Supplier<Map<String, OutstandingRun>> current) {
        Map<String, OutstandingRun> runs = current.get();
        if (runs.equals(stored)) {
            return;
        }
        try {
            DurableFile.commit(file, OutstandingRun.encode(runs));
            stored = runs;
        } catch (IOException e) { // The check of the state directory reports a full disk, and calls again.
            LOG.debug("The deadlines of scheduled jobs cannot be recorded now", e);
        }
    }
}
