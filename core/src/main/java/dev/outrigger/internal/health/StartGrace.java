package dev.outrigger.internal.health;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The time in which a node's problems get no warning, because checks and providers normally fail until the engine has started. It
 * affects the log only, and no verdict.
 *
 * <pre>
 *   running ── the node has no problem ──▶ succeeded: the warnings that were held back are dropped
 *      │
 *   a minute without progress, or the node is not live, drains, or loses its readiness or its traffic
 *      ▼
 *   failed: the warnings that were held back are logged
 * </pre>
 *
 * <p>Progress means that a gate opens, or reports more work done than ever before. A problem that outlasts the grace is
 * logged with {@code from=expected}.
 *
 * <p>Safe for use by any thread.
 */
public final class StartGrace {

    /** How long a start may go without progress. */
    public static final Duration LIMIT = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;

    /** By their source. Guarded by this. */
    private final Map<Object, Runnable> heldWarnings = new LinkedHashMap<>();

    /** The most work that each gate has reported. Guarded by the lock of the monitor. */
    private final Map<String, Long> mostDone = new HashMap<>();

    /** Guarded by the lock of the monitor. */
    private long progressAt;

    /** Written while holding the lock of this. */
    private volatile State state = State.RUNNING;

    private enum State {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    StartGrace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns a grace that holds nothing back. */
    static StartGrace none() {
        StartGrace none = new StartGrace(System::nanoTime);
        none.state = State.FAILED;
        return none;
    }

    /** Starts the time limit. */
    void start() {
        progressAt = nanoTime.getAsLong();
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Returns the nanoseconds after which {@link #observe} needs a new report. */
    long untilLimit() {
        return isRunning() ? progressAt + LIMIT.toNanos() - nanoTime.getAsLong() : Long.MAX_VALUE;
    }

    /**
     * Takes a warning about a call that began during the grace, in place of an earlier one of the same source.
     *
     * @return false if the start has failed, so that the caller must warn now
     */
    synchronized boolean hold(Object source, Runnable warning) {
        if (isRunning()) {
            heldWarnings.put(source, warning);
        }
        return state != State.FAILED;
    }

    /** Drops the warning of a source that works now. */
    synchronized void withdraw(Object source) {
        heldWarnings.remove(source);
    }

    /** Ends the grace if the next report calls for that. Called while holding the lock of the monitor. */
    void observe(HealthReport before, HealthReport next) {
        if (!isRunning()) {
            return;
        }
        recordProgress(next.gates());
        if (hasNoProblem(next)) {
            end(State.SUCCEEDED);
        } else if (untilLimit() <= 0 || !next.isLive() || next.isDraining() || hasRelapsed(before, next)) {
            for (Runnable warning : end(State.FAILED)) {
                warning.run();
            }
        }
    }

    /** Only a new maximum counts, so that work which starts over again and again does not extend the grace. */
    private void recordProgress(List<GateReport> gates) {
        for (GateReport gate : gates) {
            if (gate.progress().isPresent() || gate.hasBeenOpen()) {
                long done = gate.hasBeenOpen()
                        ? Long.MAX_VALUE
                        : gate.progress().get().done();
                if (done > mostDone.getOrDefault(gate.name(), 0L)) {
                    mostDone.put(gate.name(), done);
                    progressAt = nanoTime.getAsLong();
                }
            }
        }
    }

    /** A recovery does not count, since it has an excuse of its own. */
    private static boolean hasNoProblem(HealthReport report) {
        for (CheckReport check : report.checks()) {
            if (check.status() != CheckStatus.HEALTHY) {
                return false;
            }
        }
        ShardReport shards = report.shards();
        return ((report.isReady() && report.takesTraffic()) || report.waitsForRecovery())
                && (!shards.degrades() || ExpectedProblems.onlyRecovers(report))
                && shards.fault().isEmpty();
    }

    private static boolean hasRelapsed(HealthReport before, HealthReport next) {
        boolean lost = (before.isReady() && !next.isReady()) || (before.takesTraffic() && !next.takesTraffic());
        return lost && !next.waitsForRecovery(); // A node without shards is ready until its first ones arrive.
    }

    private synchronized List<Runnable> end(State result) {
        state = result;
        List<Runnable> warnings = List.copyOf(heldWarnings.values());
        heldWarnings.clear();
        return warnings;
    }
}
