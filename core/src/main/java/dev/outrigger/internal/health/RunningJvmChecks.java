package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.metrics.MetricFamily;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns the readings of the {@link JvmChecks} into reports and gauges. A check enters the report with its first result, and is then either
 * healthy or degraded.
 *
 * <p>Guarded by the lock of the monitor, except for the gauges.
 */
final class RunningJvmChecks {

    private static final CheckOptions OPTIONS =
            CheckOptions.readiness().nonCritical().interval(HeapCheck.INTERVAL).timeout(ReadingSchedule.TIMEOUT);

    /** A result that has not changed causes no report, unless the latest is older than this. Its ages would mislead. */
    private static final long MAX_REPORT_AGE_NANOS = Duration.ofSeconds(50).toNanos();

    private final PauseAwareClock clock;
    private final Sources sources;
    private final WatchedVolumes volumes;
    private final List<Check> checks = new ArrayList<>();
    private final Check disk = new Check(JvmChecks.DISK, List.of());

    /** The elapsed time before which nothing happens. Most ticks of the monitor come for other reasons, and end with this. */
    private long quietUntil;

    /** The elapsed time of the latest report. */
    private long reportedAt;

    /** What the checks read, and where they run. */
    record Sources(
            JvmFaultCheck deadlock,
            JvmFaultCheck heap,
            JvmFaultCheck descriptors,
            Volume.Stores stores,
            Path mountTable,
            Executor executor) {

        static Sources ofThisJvm(LongSupplier nanoTime, Executor executor) {
            return new Sources(
                    new DeadlockCheck(nanoTime),
                    new HeapCheck(HeapCheck.DEFAULT_MAX_PERCENT / 100.0, HeapCheck.DEFAULT_DURATION, nanoTime),
                    new DescriptorCheck(DescriptorCheck.DEFAULT_MAX_PERCENT / 100.0, nanoTime),
                    Files::getFileStore,
                    MountTable.OF_THIS_PROCESS,
                    executor);
        }
    }

    /** One check of the report. That of the disk has a schedule for each volume. */
    private static final class Check {

        private final String name;
        private List<ReadingSchedule<?>> schedules;

        /** Stays set until the check has been updated, which may fail for lack of memory. */
        private boolean outdated;

        private @Nullable CheckOutcome last;
        private @Nullable HealthResult reported;
        private long lastElapsedNanos;
        private Optional<Instant> lastSuccess = Optional.empty();
        private CheckStatus status = CheckStatus.UNKNOWN;
        private CheckTotals totals = CheckTotals.NONE;

        Check(String name, List<ReadingSchedule<?>> schedules) {
            this.name = name;
            this.schedules = schedules;
        }

        @Nullable
        HealthResult result() {
            return last == null ? null : last.result();
        }
    }

    RunningJvmChecks(Sources sources, PauseAwareClock clock) {
        this.clock = clock;
        this.sources = sources;
        quietUntil = clock.elapsedNanos();
        volumes = new WatchedVolumes(sources.stores(), sources.mountTable(), clock);
        add(JvmChecks.DEADLOCK, sources.deadlock());
        add(JvmChecks.HEAP, sources.heap());
        add(JvmChecks.DESCRIPTORS, sources.descriptors());
        checks.add(disk);
    }

    private void add(String name, JvmFaultCheck check) {
        ReadingSchedule.Source<HealthResult> source = () -> {
            HealthResult result = check.check();
            if (!check.isSupported()) {
                throw new UnsupportedOperationException(name);
            }
            return result;
        };
        checks.add(new Check(name, List.of(new ReadingSchedule<>(name, source, check::interval, clock))));
    }

    /** Processes all events up to the given active time. Returns whether a new report is needed. */
    boolean advance(long now, List<Path> paths) {
        if (volumes.lacksSomeOf(paths)) {
            quietUntil = clock.elapsedNanos();
            disk.outdated = true;
        }
        if (untilQuietEnds() > 0) {
            return false;
        }
        boolean changed = false;
        for (Check check : checks) {
            for (ReadingSchedule<?> schedule : check.schedules) {
                check.outdated |= schedule.advance(now);
            }
            if (check.outdated) {
                update(check, paths);
                check.outdated = false;
                changed |= clock.elapsedNanos() - reportedAt > MAX_REPORT_AGE_NANOS;
            }
            changed |= !Objects.equals(check.reported, check.result());
        }
        return changed;
    }

    private long untilQuietEnds() {
        return quietUntil - clock.elapsedNanos();
    }

    private void update(Check check, List<Path> paths) {
        if (check.equals(disk)) {
            check.schedules = volumes.regroup(paths);
        } else if (check.schedules.get(0).isAbsent()) {
            check.schedules = List.of();
        }
        CheckOutcome call = null;
        long callAt = 0;
        Object reading = null;
        for (ReadingSchedule<?> schedule : check.schedules) {
            if (schedule.last() != null && (call == null || schedule.lastElapsedNanos() - callAt > 0)) {
                call = schedule.last();
                callAt = schedule.lastElapsedNanos();
                reading = schedule.reading();
            }
        }
        if (call == null) {
            check.last = null;
        } else {
            show(check, check.equals(disk) ? volumes.result() : capped(call, reading), call, callAt);
        }
    }

    private static HealthResult capped(CheckOutcome call, @Nullable Object reading) {
        if (call.code().isPresent() || !(reading instanceof HealthResult result)) {
            return HealthResult.degraded("The JVM " + failure(call))
                    .withAction("Check whether the process is overloaded. If this lasts, report it as a bug.");
        }
        return result.status() == HealthStatus.UNHEALTHY
                ? new HealthResult(
                        HealthStatus.DEGRADED, result.message(), result.details(), result.action(), result.link())
                : result;
    }

    /** Ends a sentence about what a call has asked in vain. */
    static String failure(CheckOutcome call) {
        return call.code().equals(Optional.of(FailureCode.TIMEOUT))
                ? "has not answered within " + Preconditions.formatDuration(ReadingSchedule.TIMEOUT) + "."
                : "has answered with an error, which is in the log.";
    }

    private static void show(Check check, HealthResult result, CheckOutcome call, long callAt) {
        CheckStatus status = result.status() == HealthStatus.HEALTHY ? CheckStatus.HEALTHY : CheckStatus.DEGRADED;
        CheckTotals totals = check.totals.plusResult(call.duration());
        check.last = CheckOutcome.of(result, call.time(), call.duration());
        check.lastElapsedNanos = callAt;
        check.lastSuccess = call.code().isEmpty() ? Optional.of(call.time()) : check.lastSuccess;
        check.totals = status == check.status ? totals : totals.plusTransition();
        check.status = status;
    }

    /** Adds the calls that are due to a batch. */
    void startDueCalls(long now, CallBatch batch) {
        if (untilQuietEnds() > 0) {
            return;
        }
        long wait = MAX_REPORT_AGE_NANOS; // Any limit will do, if no check is left.
        for (Check check : checks) {
            for (ReadingSchedule<?> schedule : check.schedules) {
                Optional<? extends TimedCall<?>> call = schedule.startIfDue(now, batch);
                if (call.isPresent()) {
                    batch.add(call.get(), sources.executor());
                }
                wait = Math.min(wait, schedule.isRunning() ? 0 : schedule.untilDue());
            }
        }
        quietUntil = clock.elapsedNanos() + wait;
    }

    /** Returns the nanoseconds after which {@link #advance} must be called next. */
    long untilNextEvent() {
        return Math.max(0, untilQuietEnds()) + ReadingSchedule.MAX_DELAY_NANOS;
    }

    void addReports(List<CheckReport> reports, long elapsedNow) {
        reportedAt = elapsedNow;
        for (Check check : checks) {
            check.reported = check.result();
            if (check.last != null) {
                reports.add(new CheckReport(
                        check.name,
                        OPTIONS,
                        check.status,
                        Optional.of(check.last),
                        check.lastSuccess,
                        Duration.ofNanos(Math.max(0, elapsedNow - check.lastElapsedNanos)),
                        List.of(),
                        check.totals,
                        Optional.empty()));
            }
        }
    }

    /** Any thread may call this. */
    List<MetricFamily> gauges(String prefix) {
        List<MetricFamily> gauges = new ArrayList<>();
        addGauge(gauges, prefix + "_deadlocked_threads", "Platform threads that are deadlocked.", sources.deadlock());
        addGauge(
                gauges,
                prefix + "_heap_after_gc_ratio",
                "Share of the heap that the last garbage collection has left in use, or 0 before the first."
                        + " With Parallel and Serial, that of the old generation after a full collection.",
                sources.heap());
        addGauge(
                gauges,
                prefix + "_file_descriptors_ratio",
                "Share of the limit of file descriptors that is in use.",
                sources.descriptors());
        gauges.addAll(volumes.gauges(prefix));
        return gauges;
    }

    private static void addGauge(List<MetricFamily> gauges, String name, String help, JvmFaultCheck check) {
        OptionalDouble reading = check.reading();
        if (reading.isPresent()) {
            gauges.add(MetricFamily.gauge(name, help, reading::getAsDouble));
        }
    }
}
