package dev.outrigger.internal.health;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.metrics.MetricsSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The checks that each node has for the common faults of a JVM. This class waits for their time, so that the start loads nothing else of them.
 * {@link RunningJvmChecks} does the work.
 *
 * <p>Any thread may call the public methods. The others are guarded by the lock of the monitor.
 */
public final class JvmChecks {

    static final String DEADLOCK = "outrigger-deadlock";
    static final String HEAP = "outrigger-heap";
    static final String DESCRIPTORS = "outrigger-descriptors";
    static final String DISK = "outrigger-disk";
    static final List<String> NAMES = List.of(DEADLOCK, HEAP, DESCRIPTORS, DISK);

    /** The time from the start of the monitor to the first calls. */
    static final Duration DELAY = Duration.ofSeconds(15);

    private static final Log LOG = Log.of("outrigger.health");

    private final PauseAwareClock clock;
    private final Executor executor;
    private final Runnable wake;
    private final RunningJvmChecks.@Nullable Sources sources;
    private final CopyOnWriteArrayList<Path> paths = new CopyOnWriteArrayList<>();

    private boolean enabled;

    /** Elapsed time. */
    private long beginAt;

    private volatile @Nullable RunningJvmChecks running;

    /** @param executor never that of the host, where a volume that hangs could take the thread of a critical check */
    JvmChecks(HealthMonitorBuilder builder, PauseAwareClock clock, Executor executor, Runnable wake) {
        this.enabled = builder.checksJvm;
        this.sources = builder.jvmSources;
        this.clock = clock;
        this.executor = executor;
        this.wake = wake;
    }

    /** Watches the free space of the volume of a path. Returns at once, without touching the disk. */
    public void watchVolume(Path path) {
        if (paths.addIfAbsent(path) && running != null) {
            wake.run();
        }
    }

    /** Returns the gauges of the checks, which serve their last readings. */
    public List<MetricsSource> metrics(String prefix) {
        return List.of(MetricsSource.named("jvm-checks", () -> {
            RunningJvmChecks checks = running;
            return checks == null ? List.of() : checks.gauges(prefix);
        }));
    }

    void start() {
        beginAt = clock.elapsedNanos() + DELAY.toNanos();
    }

    /** Processes all events up to the given active time. Returns whether a new report is needed. */
    boolean advance(long now) {
        if (!enabled || clock.elapsedNanos() - beginAt < 0) {
            return false;
        }
        try {
            RunningJvmChecks checks = running;
            if (checks == null) {
                checks = new RunningJvmChecks(
                        sources == null ? RunningJvmChecks.Sources.ofThisJvm(clock::elapsedNanos, executor) : sources,
                        clock);
                running = checks;
            }
            return checks.advance(now, paths);
        } catch (LinkageError e) {
            // The JVM never tries again to load a class, so each further tick would fail, and with it the probes.
            enabled = false;
            running = null;
            LOG.warn("The built-in checks of the JVM stay off until a restart, since a class could not be loaded.", e);
            return true;
        }
    }

    /** Adds the calls that are due to a batch. */
    void startDueCalls(long now, CallBatch batch) {
        RunningJvmChecks checks = running;
        if (checks != null) {
            checks.startDueCalls(now, batch);
        }
    }

    /** Returns the nanoseconds after which {@link #advance} must be called next. */
    long untilNextEvent() {
        RunningJvmChecks checks = running;
        if (checks != null) {
            return checks.untilNextEvent();
        }
        return enabled ? beginAt - clock.elapsedNanos() : Long.MAX_VALUE;
    }

    /** Adds the reports of the checks that have a result. */
    void addReports(List<CheckReport> reports, long elapsedNow) {
        RunningJvmChecks checks = running;
        if (checks != null) {
            checks.addReports(reports, elapsedNow);
        }
    }
}
