package dev.outrigger.internal.admin;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.CheckOutcome;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.DeadlockCheck;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.MonitorState;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Stores {@link Evidence} for the next process whenever the node begins to fail liveness, or finds a deadlock. {@link EvidenceFiles}
 * decides what stays.
 *
 * <p>The daemon thread {@code outrigger-evidence} does this, so that nothing waits for the disk. It runs from the start, since a failing
 * process may be unable to start a thread. The monitor wakes it, and it also looks by itself, in case the monitor is dead.
 */
public final class EvidenceRecorder implements AutoCloseable {

    /** The least time between two attempts, so that a check that flaps does not have the threads read all the time. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Log LOG = Log.of("outrigger.health");
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(15);
    private static final Duration BUSY_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_PAUSES_BEFORE_RETRY = 60;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Path directory;
    private final String nodeId;
    private final HealthMonitor monitor;
    private final Supplier<HealthReport> latest;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final long createdAt;
    private final EvidenceFiles files;
    private final RepeatingThread thread = new RepeatingThread("outrigger-evidence", LOG, PAUSE, this::look);

    /** The causes at which the thread was last woken. Guarded by the monitor, which calls its listeners one at a time. */
    private List<String> reportedCauses = List.of();

    // Used by the thread only.
    private List<String> lastCauses = List.of();
    private boolean isDue;
    private boolean isRehearsed;
    private long attempts;
    private long attemptedAt;

    /** @param directory that of the run file, whose lock the sidecar holds until this is closed */
    public EvidenceRecorder(
            Path directory, String nodeId, HealthMonitor monitor, Supplier<HealthReport> latest, InstantSource clock) {
        this(directory, nodeId, monitor, latest, clock, System::nanoTime);
    }

    EvidenceRecorder(
            Path directory,
            String nodeId,
            HealthMonitor monitor,
            Supplier<HealthReport> latest,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.directory = directory;
        this.nodeId = nodeId;
        this.monitor = monitor;
        this.latest = latest;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.createdAt = nanoTime.getAsLong();
        this.attemptedAt = createdAt - PAUSE.toNanos();
        this.files = new EvidenceFiles(directory);
    }

    /** Called when the sidecar and its start hooks have started. So the probes have each report before the thread is woken. */
    public void start() {
        monitor.addListener(this::wakeOnChange);
        thread.start();
    }

    /** Returns the routes that show the evidence. */
    public List<Route> routes() {
        return List.of(EvidenceRoute.of(files));
    }

    private void wakeOnChange(HealthReport report) {
        List<String> causes = causes(report);
        if (!causes.equals(reportedCauses)) {
            reportedCauses = causes;
            thread.wake();
        }
    }

    /** Stores the evidence if it is due. Returns the nanoseconds until the next look. */
    long look() {
        long now = nanoTime.getAsLong();
        HealthReport report = latest.get();
        List<String> causes = causes(report);
        if (!lastCauses.containsAll(causes)) {
            isDue = true;
            attempts = 0;
        }
        isDue &= !causes.isEmpty();
        lastCauses = causes;
        // The delay grows while attempts fail, since each pauses the process.
        long pauses = Math.max(1, Math.min(MAX_PAUSES_BEFORE_RETRY, attempts * attempts));
        if (isDue && now - attemptedAt >= pauses * PAUSE.toNanos()) {
            attemptedAt = now;
            store(report, causes, attempts++ == 0);
        } else if (!isRehearsed && !report.isDraining() && now - createdAt >= IDLE_INTERVAL.toNanos()) {
            isRehearsed = true;
            rehearse(report);
        }
        return (isDue || report.monitor() != MonitorState.RUNNING ? BUSY_INTERVAL : IDLE_INTERVAL).toNanos();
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
                && result.details().containsKey(DeadlockCheck.THREADS_DETAIL);
    }

    /** A class whose initialization fails for lack of memory or descriptors stays unusable, for the host too. So this happens early. */
    private void rehearse(HealthReport report) {
        try {
            gather(report, List.of(), EvidenceFormat.MIN_BYTES);
        } catch (IOException e) {
            LOG.debug("{}: cannot list {}", nodeId, directory, e);
        }
    }

    private byte[] gather(HealthReport report, List<String> causes, int maxBytes) throws IOException {
        files.list(); // Fails without a free descriptor, which the JVM needs to load its management library.
        return EvidenceFormat.gather(report, monitor, causes, clock.instant(), maxBytes);
    }

    private void store(HealthReport report, List<String> causes, boolean isFirstAttempt) {
        try {
            // After a failure, a small file may still fit into the heap and the disk.
            int maxBytes = isFirstAttempt ? EvidenceFormat.bytesFor(Evidence.Heap.now()) : EvidenceFormat.MIN_BYTES;
            Path file = files.store(gather(report, causes, maxBytes), clock.instant());
            isDue = false;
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
