package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.internal.health.HealthMonitorBuilder.AddedCheck;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health checks, polls the shard states, and publishes an immutable {@link HealthReport} at each change.
 * It sleeps until something is due. Each time it wakes up, it records a heartbeat, which shows that it works.
 *
 * <p>One daemon thread, {@code outrigger-monitor}, evaluates the results. Each call into the host runs on a thread of
 * its own, {@code outrigger-check-N}, and the monitor stops waiting for it at its timeout. So no call of the host
 * blocks the monitor, and no check blocks another. The time of a JVM pause counts against no timeout.
 *
 * <p>Safe for use by any thread. Reading the report is one volatile read.
 */
public final class HealthMonitor implements AutoCloseable {

    /** How many status changes {@link #transitions()} returns at most. */
    public static final int MAX_TRANSITIONS = TransitionHistory.MAX_ENTRIES;

    private static final Log LOG = Log.of("outrigger.health");

    /** How often the progress of a closed gate is published, and a report that could not be published before. */
    private static final long REPUBLISH_INTERVAL = TimeUnit.MILLISECONDS.toNanos(900);

    private static final long MAX_WAIT = TimeUnit.MINUTES.toNanos(1);

    /** The longest wait between two ticks while calls run. JVM pauses are measured with this precision. */
    private static final long MAX_WAIT_DURING_CALLS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MIN_WAIT = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final PauseAwareClock clock;
    private final Executor executor;
    private final DaemonThreadPool ownExecutor = DaemonThreadPool.unbounded("check");
    private final List<ScheduledCheck> checks = new ArrayList<>();
    private final HostCalls hostCalls;
    private final MonitoredGates gates;
    private final Optional<ShardProvider> provider;
    private final FlawWarnings flawWarnings;
    private final @Nullable ShardPoller shardPoller;
    private final Supplier<TrafficConditions> trafficRule;
    private final RepeatingThread thread = new RepeatingThread("outrigger-monitor", LOG, RETRY_DELAY, this::tick);
    private final Runnable wake = thread::wake;
    private final TransitionHistory transitions = new TransitionHistory();
    private final StartGrace startGrace;
    private final ShutdownDeadline shutdown;
    private final TransitionLog log;
    private final ReportPublisher publisher = new ReportPublisher();
    private final JvmChecks jvmChecks;
    private final Object lock = new Object();

    /** The shard poller and the checks of the report, followed by the background checks. Guarded by the lock. */
    private final List<CallSchedule<?>> schedules = new ArrayList<>();

    /** Guarded by the lock. */
    private final List<OnDemandCheckRound> rounds = new ArrayList<>();

    /** Written under the lock, after {@link #startedAt}. */
    private volatile boolean startCalled;

    /** Guarded by the lock. */
    private boolean started;

    /** Guarded by the lock. */
    private boolean draining;

    /** Written under the lock. */
    private volatile boolean closed;

    /** Whether a report was requested, or the latest attempt to publish has failed. Cleared under the lock. */
    private volatile boolean unpublished;

    /** Elapsed time. Written once, under the lock. */
    private long startedAt;

    /** Elapsed time. Written under the lock. */
    private volatile long heartbeatAt;

    /** The elapsed time at which the next tick is due. Used by the monitor thread only. */
    private long wakeAt;

    /** The pause that the last tick has found. Guarded by the lock. */
    private Optional<CallPause> pause = Optional.empty();

    /** The active time of the last tick. Guarded by the lock. */
    private long tickedAt;

    /** Written under the lock. */
    private volatile HealthReport report;

    HealthMonitor(HealthMonitorBuilder builder, Collection<AddedCheck> added) {
        clock = new PauseAwareClock(builder.nanos, builder.wallClock);
        executor = builder.executor == null ? ownExecutor : builder.executor;
        jvmChecks = new JvmChecks(builder, clock, ownExecutor, wake);
        hostCalls = builder.pausesHostCalls
                ? new HostCalls(clock::elapsedNanos, builder.livenessGrace, wake)
                : HostCalls.NEVER_PAUSED;
        gates = builder.monitoredGates();
        provider = Optional.ofNullable(builder.provider);
        startGrace = new StartGrace(clock::elapsedNanos);
        shutdown = new ShutdownDeadline(clock);
        flawWarnings = new FlawWarnings(clock, startGrace);
        shardPoller = builder.shardPoller(clock, hostCalls, startGrace, flawWarnings, wake);
        for (AddedCheck check : added) {
            checks.add(builder.schedule(check, clock, hostCalls, startGrace));
        }
        if (shardPoller != null) {
            schedules.add(shardPoller);
        }
        schedules.addAll(checks);
        log = new TransitionLog(builder.member, new ExpectedProblems(startGrace, checks));
        trafficRule = builder.trafficRule();
        heartbeatAt = clock.elapsedNanos();
        report = newReport(0);
        gates.attach(this::publishNow);
        for (ScheduledCheck check : checks) {
            check.onChange(() -> callSoon(check));
        }
        if (builder.pauses != null) {
            // The grace stands still while the engine is closed, since no check can show then that it passes.
            builder.pauses.attach(() -> clock.elapsedNanos() - hostCalls.closedNanos(), hostCalls);
        }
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
                throw new IllegalStateException("The health monitor was already started or closed. Build a new one.");
            }
            startedAt = clock.elapsedNanos();
            startCalled = true;
            wakeAt = startedAt;
            startGrace.start();
            jvmChecks.start();
            if (gates.isAnyClosed()) {
                log.write(List.of(TransitionHistory.ofStart(report)), report);
            }
        }
        publishNow();
    }

    /** Returns the latest report. One volatile read. */
    public HealthReport report() {
        return report;
    }

    /** Tells whether {@link #close()} has been called. Takes no lock. */
    public boolean isClosed() {
        return closed;
    }

    /** Tells whether the {@link StartGrace} is running. Takes no lock. */
    public boolean isStarting() {
        return startGrace.isRunning();
    }

    /** Returns the nanoseconds since the start; zero before. Takes no lock. */
    public long uptimeNanos() {
        return startCalled ? clock.elapsedNanos() - startedAt : 0;
    }

    /** Returns the nanoseconds since the last heartbeat, pauses included. Takes no lock. */
    public long nanosSinceHeartbeat() {
        return clock.elapsedNanos() - heartbeatAt;
    }

    /** Returns a value that changes with each heartbeat. Takes no lock. */
    public long lastHeartbeat() {
        return heartbeatAt;
    }

    /** Wakes the monitor, so that it records a heartbeat if it works. Does not wait. */
    public void requestHeartbeat() {
        thread.wake();
    }

    /** Has the monitor publish a report when it next wakes up, unless another thread does so before. Takes no lock. */
    public void requestReport() {
        unpublished = true;
    }

    /** Returns the last status changes, oldest first. */
    public List<Transition> transitions() {
        return transitions.latest();
    }

    /** Returns the same changes as {@link #transitions()}, without the {@linkplain ExceptionText text of exceptions}. */
    public List<Transition> redactedTransitions() {
        return transitions.latestRedacted();
    }

    /** Returns the provider of the shard states, if the host has one. */
    public Optional<ShardProvider> shardProvider() {
        return provider;
    }

    public JvmChecks jvmChecks() {
        return jvmChecks;
    }

    /** Returns what admits the calls of the host, those of this monitor and all others. */
    public HostCalls hostCalls() {
        return hostCalls;
    }

    /** Returns what adds the flaws in the host's reports to the warnings of this monitor. */
    public FlawWarnings flawWarnings() {
        return flawWarnings;
    }

    /** Lets an observer take part in each poll of the shards. Without a provider there are no polls. */
    public void observeShards(ShardObserver observer) {
        if (shardPoller != null) {
            shardPoller.addObserver(observer);
        }
    }

    /**
     * Has each check of the report and the shard provider called once more, as soon as its running call has ended. The round never ends if
     * the monitor closes or stalls before. It skips the {@link JvmChecks}.
     *
     * @throws IllegalStateException if the caller is a check or the shard provider
     */
    public OnDemandCheckRound beginRound() {
        Thread caller = Thread.currentThread();
        synchronized (lock) {
            if (schedules.stream().anyMatch(schedule -> schedule.runsOn(caller))) {
                throw new IllegalStateException(
                        "A check or shard provider cannot wait for the checks, because it would wait for itself. Call this method from another thread.");
            }
            OnDemandCheckRound round = new OnDemandCheckRound(schedules.subList(0, reported()), clock.activeNanos());
            rounds.add(round);
            thread.wake();
            return round;
        }
    }

    /** Returns how many of the schedules are part of the report. */
    private int reported() {
        return checks.size() + (shardPoller == null ? 0 : 1);
    }

    /**
     * Adds a listener. It receives the latest report at once, and each new report before {@link #report()} returns it.
     *
     * @param listener called on the thread that publishes the report, never by two threads at once. Must return quickly
     *     and must not call the monitor. An exception is logged, and the report is published again.
     */
    public void addListener(Consumer<HealthReport> listener) {
        synchronized (lock) {
            if (!publisher.add(listener, report)) {
                requestReport();
            }
        }
    }

    /**
     * Starts a check of the library that runs in the background like all others, but affects no verdict and is in no report. The first
     * call starts at once, or when the monitor starts.
     *
     * @param name any text; identifies the check in its {@link InformationalCheck#report() report}
     */
    public InformationalCheck startBackgroundCheck(String name, CheckOptions options, HealthCheck check) {
        return startBackgroundCheck(name, options, check, HostCalls.NEVER_PAUSED);
    }

    /** Starts a background check whose calls can be paused, as those of a check of the host must be. */
    public InformationalCheck startBackgroundCheck(
            String name, CheckOptions options, HealthCheck check, HostCalls admission) {
        ScheduledCheck scheduled = new ScheduledCheck(name, options, check, clock, admission, startGrace, null);
        synchronized (lock) {
            schedules.add(scheduled);
        }
        thread.wake();
        return new InformationalCheck(this, scheduled);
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
            schedules.remove(check);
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

    /** Ceases to call the host, because the calling thread is about to stop it. That must end by the {@link ShutdownDeadline}. */
    public void beginShutdown() {
        hostCalls.stop();
        synchronized (lock) {
            shutdown.watch(Thread.currentThread());
        }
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
            schedules.forEach(CallSchedule::cancel);
        }
        try {
            synchronized (lock) {
                publish(report.heartbeat());
            }
        } finally { // A report can fail for lack of memory; the threads must end anyway.
            gates.detach();
            stopThreads();
        }
    }

    /** Processes everything that is due, and returns the nanoseconds until the next tick. */
    long tick() {
        clock.recordWakeUp(wakeAt);
        wakeAt = clock.elapsedNanos() + RETRY_DELAY.toNanos(); // if this tick fails
        CallBatch batch;
        long wait;
        synchronized (lock) {
            if (closed) {
                return MAX_WAIT;
            }
            long now = clock.activeNanos();
            long wokenAt = clock.elapsedNanos();
            if (advance(now) || isReportOutdated()) {
                publish(report.heartbeat() + 1);
                if (!rounds.isEmpty() && !unpublished) {
                    rounds.removeIf(OnDemandCheckRound::endIfComplete);
                }
            }
            heartbeatAt = wokenAt;
            batch = startDueCalls(now);
            wait = untilNextEvent(now);
            wakeAt = clock.elapsedNanos() + wait;
        }
        batch.submit();
        return wait;
    }

    private boolean advance(long now) {
        boolean changed = followPause(now);
        Optional<ScheduledCheck> overdue = shutdown.checkIfJustPassed();
        if (overdue.isPresent()) {
            schedules.add(reported(), overdue.get());
            checks.add(overdue.get());
            changed = true;
        }
        for (int i = 0; i < schedules.size(); i++) {
            // Background checks are not part of the report, so their changes do not publish one.
            changed |= schedules.get(i).advance(now) && i < reported();
        }
        changed |= jvmChecks.advance(now);
        for (int i = 0; i < rounds.size(); i++) {
            changed |= rounds.get(i).advance(now);
        }
        return changed;
    }

    /** Returns whether a pause of the calls has begun, changed or ended. */
    private boolean followPause(long now) {
        Optional<CallPause> before = pause;
        long pausedNanos = before.isPresent() ? Math.max(0, now - tickedAt) : 0;
        tickedAt = now;
        pause = hostCalls.state();
        if (before.isEmpty() && pause.isEmpty()) {
            return false;
        }
        for (CallSchedule<?> schedule : schedules) {
            schedule.follow(pause, pausedNanos);
        }
        return !pause.equals(before);
    }

    /** Looks for the changes of which nothing tells the monitor. */
    private boolean isReportOutdated() {
        return unpublished
                || startGrace.untilLimit() <= 0
                || !flawWarnings.warnings().equals(report.flaws())
                || gates.haveChangedSince(report)
                || trafficRule.get().memberUp() != report.trafficRule().memberUp();
    }

    private CallBatch startDueCalls(long now) {
        CallBatch batch = new CallBatch(wake);
        for (CallSchedule<?> schedule : schedules) {
            Optional<? extends TimedCall<?>> call = schedule.startIfDue(now, batch);
            if (call.isPresent()) {
                batch.add(call.get(), executor);
            }
        }
        jvmChecks.startDueCalls(now, batch);
        return batch;
    }

    private long untilNextEvent(long now) {
        long wait = unpublished || gates.isAnyClosed() ? REPUBLISH_INTERVAL : MAX_WAIT;
        wait = Math.min(wait, Math.min(hostCalls.untilChange(pause), startGrace.untilLimit()));
        wait = Math.min(wait, jvmChecks.untilNextEvent());
        boolean running = false;
        for (CallSchedule<?> schedule : schedules) {
            wait = Math.min(wait, schedule.untilNextEvent(now));
            running |= schedule.isAwaited();
        }
        return Math.max(MIN_WAIT, running ? Math.min(wait, MAX_WAIT_DURING_CALLS) : wait);
    }

    private void callSoon(ScheduledCheck check) {
        synchronized (lock) {
            check.makeDue();
        }
        thread.wake();
    }

    /** Publishes a report on the calling thread, so that the change is visible when the call returns. */
    private void publishNow() {
        synchronized (lock) {
            if (closed) {
                return;
            }
            thread.wake(); // A gate may have closed, or the next line may fail.
            publish(report.heartbeat());
        }
    }

    private void publish(long heartbeat) {
        unpublished = true;
        HealthReport next = newReport(heartbeat);
        List<Transition> changes = transitions.recordChanges(report, next);
        if (!closed) {
            if (startCalled) {
                startGrace.observe(report, next);
            }
            // Before the listeners, which may wait for these lines and then end the process.
            log.write(changes, next);
        }
        unpublished = !publisher.publish(next);
        report = next;
    }

    private HealthReport newReport(long heartbeat) {
        long elapsed = clock.elapsedNanos();
        List<GateReport> gateReports = gates.reports();
        boolean allHaveBeenOpen = true;
        for (GateReport gate : gateReports) {
            allHaveBeenOpen &= gate.hasBeenOpen();
        }
        if (!started && startCalled && allHaveBeenOpen) {
            started = true;
            if (shardPoller != null) {
                shardPoller.engineStarted();
            }
        }
        if (shardPoller != null) {
            shardPoller.followGates(gateReports);
        }
        List<CheckReport> checkReports = new ArrayList<>();
        for (ScheduledCheck check : checks) {
            checkReports.add(check.report(elapsed));
        }
        jvmChecks.addReports(checkReports, elapsed);
        return new HealthReport(
                heartbeat,
                clock.instant(),
                startCalled ? Duration.ofNanos(elapsed - startedAt) : Duration.ZERO,
                lifecycle(),
                started,
                MonitorState.RUNNING,
                Collections.unmodifiableList(checkReports),
                gateReports,
                flawWarnings.warnings(),
                shardPoller == null ? ShardReport.NO_PROVIDER : shardPoller.report(),
                trafficRule.get(),
                pause);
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
            ownExecutor.close(CLOSE_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
