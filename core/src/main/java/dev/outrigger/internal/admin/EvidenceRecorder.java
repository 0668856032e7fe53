package dev.outrigger.internal.admin;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.CheckOutcome;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Stores {@link Evidence} for the next process whenever the node begins to fail liveness, or finds a deadlock. {@link EvidenceFiles}
 * decides what stays.
 *
 * <p>The daemon thread {@code outrigger-evidence} looks at the report of the probes, so it works while the monitor is dead, and nothing
 * waits for its disk. It runs from the start, since a failing process may be unable to start a thread.
 */
public final class EvidenceRecorder implements AutoCloseable {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The pause after each attempt, so that a check that flaps does not have the threads read all the time. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Log LOG = Log.of("outrigger.health");
    private static final String DEADLOCK_DETAIL = "deadlocked_threads";
    private static final int LOOKS_BEFORE_REHEARSAL = 15;
    private static final int MAX_LOOKS_BEFORE_RETRY = 300;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Path directory;
    private final String nodeId;
    private final HealthMonitor monitor;
    private final Supplier<HealthReport> latest;
    private final InstantSource clock;
    private final EvidenceFiles files;
    private final RepeatingThread thread = new RepeatingThread("outrigger-evidence", LOG, PAUSE, this::look);

    // Used by that thread only.
    private long looks;
    private List<String> lastCauses = List.of();
    private int failedAttempts;

    /** The look at which to store the present failure. */
    private long dueAt = Long.MAX_VALUE;

    /** @param directory that of the run file, whose lock the sidecar holds until this is closed */
    public EvidenceRecorder(
            Path directory, String nodeId, HealthMonitor monitor, Supplier<HealthReport> latest, InstantSource clock) {
        this.directory = directory;
        this.nodeId = nodeId;
        this.monitor = monitor;
        this.latest = latest;
        this.clock = clock;
        this.files = new EvidenceFiles(directory);
    }

    /** Called when the sidecar and its start hooks have started. */
    public void start() {
        thread.start();
    }

    /** Returns the routes that show the evidence. */
    public List<Route> routes() {
        return List.of(EvidenceRoute.of(files));
    }

    /** Stores the evidence if it is due. Returns the nanoseconds until the next look. */
    long look() {
        looks++;
        HealthReport report = latest.get();
        List<String> causes = causes(report);
        if (!lastCauses.containsAll(causes)) {
            dueAt = looks;
            failedAttempts = 0;
        }
        lastCauses = causes;
        if (!causes.isEmpty() && looks >= dueAt) {
            store(report, causes);
            return PAUSE.toNanos();
        }
        if (looks == LOOKS_BEFORE_REHEARSAL) {
            // A class that is first initialized while the heap is full stays unusable, for the host too.
            EvidenceFormat.gather(report, monitor, causes, clock.instant(), EvidenceFormat.MIN_BYTES);
        }
        return INTERVAL.toNanos();
    }

    private static List<String> causes(HealthReport report) {
        List<String> causes = new ArrayList<>();
        if (!report.isLive()) {
            causes.add(Evidence.LIVENESS);
        }
        for (CheckReport check : report.checks()) {
            if (hasFoundDeadlock(check)) {
                causes.add(Evidence.DEADLOCK);
                break;
            }
        }
        return causes;
    }

    private static boolean hasFoundDeadlock(CheckReport check) {
        CheckOutcome last = check.last().orElse(null);
        HealthResult result = last == null ? null : last.result();
        return result != null
                && result.status() != HealthStatus.HEALTHY
                && result.details().containsKey(DEADLOCK_DETAIL);
    }

    private void store(HealthReport report, List<String> causes) {
        // Set first, so that it holds for any error. The delay grows, since each attempt pauses the process.
        dueAt = looks + Math.min(MAX_LOOKS_BEFORE_RETRY, (long) failedAttempts * failedAttempts);
        boolean isFirstAttempt = failedAttempts++ == 0;
        try {
            // After a failure, a small file may still fit into the heap and the disk.
            int maxBytes = isFirstAttempt ? EvidenceFormat.bytesFor(Evidence.Heap.now()) : EvidenceFormat.MIN_BYTES;
            byte[] content = EvidenceFormat.gather(report, monitor, causes, clock.instant(), maxBytes);
            Path file = files.store(content, clock.instant());
            dueAt = Long.MAX_VALUE;
            LOG.info("{}: the threads and failing checks are stored in {}", nodeId, file);
            prune();
        } catch (IOException e) {
            if (isFirstAttempt) {
                String failure = "Cannot store the evidence of this failure in " + directory;
                LOG.warn("{}: {}", nodeId, IoCause.of(e).explain(failure), e);
            }
        } catch (OutOfMemoryError e) {
            if (isFirstAttempt) {
                LOG.warn("{}: Cannot store the evidence of this failure yet, because the heap is full.", nodeId);
            }
        }
    }

    private void prune() {
        try {
            files.prune();
        } catch (IOException e) {
            LOG.warn("{}: {}", nodeId, IoCause.of(e).explain("Cannot remove older evidence from " + directory), e);
        }
    }

    /** Still stores a failure that has only just begun. Waits at most two seconds for the disk. */
    @Override
    public void close() {
        thread.stopAfterLastRun(CLOSE_TIMEOUT);
    }
}
