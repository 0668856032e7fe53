package dev.outrigger.health.internal;

import static java.util.Objects.requireNonNull;

import dev.outrigger.concurrent.DaemonThreadPool;
import dev.outrigger.concurrent.RepeatingThread;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.log.Log;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health checks, polls the shard states, and publishes an immutable {@link HealthReport} at each change and at
 * least once a second.
 *
 * <p>One daemon thread, {@code outrigger-monitor}, evaluates the results. Each call into the host runs on a thread of
 * its own, {@code outrigger-check-N}, and the monitor stops waiting for it at its timeout. So no call of the host
 * blocks the monitor, and no check blocks another. The time of a JVM pause counts against no timeout.
 *
 * <p>Safe for use by any thread. Reading the report is one volatile read.
 */
public final class HealthMonitor implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.health");

    /** Slightly less than the one second that the class promises. */
    private static final long REPUBLISH_INTERVAL = TimeUnit.MILLISECONDS.toNanos(900);

    /** The longest wait between two ticks while calls run. JVM pauses are measured with this precision. */
    private static final long HEARTBEAT = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MIN_WAIT = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final PauseAwareClock clock;
    private final Executor executor;
    private final Optional<DaemonThreadPool> ownExecutor;
    private final List<ScheduledCheck> checks;
    private final List<MonitoredGate> gates;
    private final Optional<ShardProvider> provider;
    private final @Nullable ShardPoller shardPoller;
    private final Supplier<TrafficRule> trafficRule;
    private final RepeatingThread thread = new RepeatingThread("outrigger-monitor", LOG, RETRY_DELAY, this::tick);
    private final TransitionHistory transitions = new TransitionHistory();
    private final TransitionLog log;
    private final Object lock = new Object();

    /** Guarded by the lock. */
    private final List<Consumer<HealthReport>> listeners = new ArrayList<>();

    /** Checks that are not part of the report. Guarded by the lock. */
    private final List<ScheduledCheck> backgroundChecks = new ArrayList<>();

    /** Guarded by the lock. */
    private boolean startCalled;

    /** Guarded by the lock. */
    private boolean started;

    /** Guarded by the lock. */
    private boolean draining;

    /** Guarded by the lock. */
    private boolean closed;

    /** Elapsed time. Guarded by the lock. */
    private long startedAt;

    /** Elapsed time. Guarded by the lock. */
    private long publishedAt;

    /** The elapsed time at which the next tick is due. Used by the monitor thread only. */
    private long wakeAt;

    /** Written under the lock. */
    private volatile HealthReport report;

    HealthMonitor(HealthMonitorBuilder builder) {
        clock = new PauseAwareClock(builder.nanos, builder.wallClock);
        DaemonThreadPool own = builder.executor == null ? DaemonThreadPool.unbounded("check") : null;
        ownExecutor = Optional.ofNullable(own);
        executor = own == null ? requireNonNull(builder.executor) : own;
        checks = builder.checks.values().stream()
                .map(check -> check.apply(clock))
                .toList();
        gates = List.copyOf(builder.gates.values());
        provider = Optional.ofNullable(builder.provider);
        shardPoller = builder.shardPoller(clock);
        log = new TransitionLog(builder.member);
        trafficRule = builder.trafficRule();
        publishedAt = clock.elapsedNanos();
        report = newReport(0);
        attachGates();
    }

    /** Returns a builder of a monitor without checks. */
    public static HealthMonitorBuilder builder() {
        return new HealthMonitorBuilder();
    }

    /**
     * Starts checking.
     *
     * @throws IllegalStateException if the monitor was started or closed before
     */
    public void start() {
        startWithoutThread();
        thread.start();
    }

    /** Starts without the thread: the caller calls {@link #tick()} instead. */
    void startWithoutThread() {
        synchronized (lock) {
            if (startCalled || closed) {
                throw new IllegalStateException("health monitor: started or closed before (expected: new)");
            }
            startCalled = true;
            startedAt = clock.elapsedNanos();
            wakeAt = startedAt;
        }
        publishNow();
    }

    /** Returns the latest report. One volatile read. */
    public HealthReport report() {
        return report;
    }

    /** Returns the last 64 status changes, oldest first. */
    public List<Transition> transitions() {
        return transitions.latest();
    }

    /** Returns the provider of the shard states, if the host has one. */
    public Optional<ShardProvider> shardProvider() {
        return provider;
    }

    /**
     * Adds a listener. It receives the latest report at once, and each new report before {@link #report()} returns it.
     *
     * @param listener called on the thread that publishes the report, never by two threads at once. Must return quickly
     *     and must not call the monitor. An exception is logged and otherwise ignored.
     */
    public void addListener(Consumer<HealthReport> listener) {
        synchronized (lock) {
            listeners.add(listener);
            notifyListener(listener, report);
        }
    }

    /**
     * Starts a check that runs in the background like all others, but affects no verdict and is in no report. The first
     * call starts at once, or when the monitor starts.
     *
     * @param name any text; identifies the check in its {@link BackgroundCheck#report() report}
     */
    public BackgroundCheck startBackgroundCheck(String name, CheckOptions options, HealthCheck check) {
        ScheduledCheck scheduled = new ScheduledCheck(name, options, check, clock);
        synchronized (lock) {
            backgroundChecks.add(scheduled);
        }
        thread.wake();
        return new BackgroundCheck(this, scheduled);
    }

    /** Returns the report of a background check. */
    CheckReport reportOf(ScheduledCheck check) {
        synchronized (lock) {
            return check.report(clock.elapsedNanos());
        }
    }

    /** Stops a background check. Interrupts a running call if its options allow that. */
    void stopBackgroundCheck(ScheduledCheck check) {
        synchronized (lock) {
            backgroundChecks.remove(check);
            check.cancel();
        }
    }

    /** Makes the node not ready, permanently. When this method returns, probes already see it. */
    public void drain() {
        synchronized (lock) {
            draining = true;
        }
        publishNow();
    }

    /**
     * Drains, and stops all checks. A check that hangs keeps its thread until it returns, unless its options allow an
     * interrupt. Returns within about two seconds.
     */
    @Override
    public void close() {
        synchronized (lock) {
            if (closed) {
                return;
            }
            draining = true;
            closed = true;
            allChecks().forEach(ScheduledCheck::cancel);
        }
        try {
            synchronized (lock) {
                publish(report.heartbeat());
            }
        } finally { // A report can fail for lack of memory; the threads must end anyway.
            gates.forEach(MonitoredGate::detach);
            stopThreads();
        }
    }

    /** Processes everything that is due, and returns the nanoseconds until the next tick. */
    long tick() {
        clock.recordWakeUp(wakeAt);
        wakeAt = clock.elapsedNanos() + RETRY_DELAY.toNanos(); // if this tick fails
        List<TimedCall<?>> starts;
        List<Transition> changes = List.of();
        long wait;
        synchronized (lock) {
            if (closed) {
                return REPUBLISH_INTERVAL;
            }
            long now = clock.activeNanos();
            boolean changed = advance(now);
            if (changed || clock.elapsedNanos() - publishedAt >= REPUBLISH_INTERVAL) {
                changes = publish(report.heartbeat() + 1);
            }
            starts = startDueCalls(now);
            wait = untilNextEvent(now);
            wakeAt = clock.elapsedNanos() + wait;
        }
        for (TimedCall<?> call : starts) {
            call.submitTo(executor);
        }
        log.write(changes);
        return wait;
    }

    /** Attaches all gates or none, so that after a failure the gates can be used by another monitor. */
    private void attachGates() {
        List<MonitoredGate> attached = new ArrayList<>();
        try {
            for (MonitoredGate gate : gates) {
                gate.attach(this::publishNow);
                attached.add(gate);
            }
        } catch (IllegalArgumentException alreadyAttached) {
            attached.forEach(MonitoredGate::detach);
            throw alreadyAttached;
        }
    }

    private boolean advance(long now) {
        boolean changed = shardPoller != null && shardPoller.advance(now);
        for (ScheduledCheck check : checks) {
            changed |= check.advance(now);
        }
        // Background checks are not part of the report, so their changes do not publish one.
        for (ScheduledCheck check : backgroundChecks) {
            check.advance(now);
        }
        return changed;
    }

    private List<ScheduledCheck> allChecks() {
        List<ScheduledCheck> all = new ArrayList<>(checks);
        all.addAll(backgroundChecks);
        return all;
    }

    private List<TimedCall<?>> startDueCalls(long now) {
        List<TimedCall<?>> starts = new ArrayList<>();
        Runnable onEnd = thread::wake;
        for (ScheduledCheck check : allChecks()) {
            check.startIfDue(now, onEnd).ifPresent(starts::add);
        }
        if (shardPoller != null) {
            shardPoller.startIfDue(now, onEnd).ifPresent(starts::add);
        }
        return starts;
    }

    private long untilNextEvent(long now) {
        long wait = publishedAt + REPUBLISH_INTERVAL - clock.elapsedNanos();
        boolean running = shardPoller != null && shardPoller.isRunning();
        if (shardPoller != null) {
            wait = Math.min(wait, shardPoller.nextEventAt() - now);
        }
        for (ScheduledCheck check : allChecks()) {
            wait = Math.min(wait, check.nextEventAt() - now);
            running |= check.isRunning();
        }
        return Math.max(MIN_WAIT, running ? Math.min(wait, HEARTBEAT) : wait);
    }

    /** Publishes a report on the calling thread, so that the change is visible when the call returns. */
    private void publishNow() {
        List<Transition> changes;
        synchronized (lock) {
            if (closed) {
                return;
            }
            changes = publish(report.heartbeat());
        }
        log.write(changes);
    }

    private List<Transition> publish(long heartbeat) {
        HealthReport next = newReport(heartbeat);
        List<Transition> changes = transitions.recordChanges(report, next);
        for (Consumer<HealthReport> listener : listeners) {
            notifyListener(listener, next);
        }
        report = next;
        publishedAt = clock.elapsedNanos();
        return changes;
    }

    private static void notifyListener(Consumer<HealthReport> listener, HealthReport next) {
        try {
            listener.accept(next);
        } catch (RuntimeException | Error failure) {
            LOG.error("a listener of health reports failed", failure);
        }
    }

    private HealthReport newReport(long heartbeat) {
        long elapsed = clock.elapsedNanos();
        List<GateReport> gateReports = new ArrayList<>();
        boolean allHaveBeenOpen = true;
        for (MonitoredGate gate : gates) {
            GateReport gateReport = gate.report();
            gateReports.add(gateReport);
            allHaveBeenOpen &= gateReport.hasBeenOpen();
        }
        started = started || (startCalled && allHaveBeenOpen);
        List<CheckReport> checkReports = new ArrayList<>();
        for (ScheduledCheck check : checks) {
            checkReports.add(check.report(elapsed));
        }
        return new HealthReport(
                heartbeat,
                clock.instant(),
                startCalled ? Duration.ofNanos(elapsed - startedAt) : Duration.ZERO,
                lifecycle(),
                started,
                MonitorState.RUNNING,
                Collections.unmodifiableList(checkReports),
                Collections.unmodifiableList(gateReports),
                shardPoller == null ? ShardReport.NO_PROVIDER : shardPoller.report(),
                trafficRule.get());
    }

    private Lifecycle lifecycle() {
        if (closed) {
            return Lifecycle.CLOSED;
        }
        if (draining) {
            return Lifecycle.DRAINING;
        }
        return started ? Lifecycle.RUNNING : Lifecycle.STARTING;
    }

    private void stopThreads() {
        thread.stop(CLOSE_TIMEOUT);
        try {
            if (ownExecutor.isPresent()) {
                ownExecutor.get().close(CLOSE_TIMEOUT);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
