package dev.outrigger.example.bench;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.probe.HealthRoutes;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The cost of publishing a health report, which happens once a second and at each change: the report alone, and with the encoded answers of
 * all probes. Each report has a different reason, age and uptime.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class PublicationBenchmark {

    private static final Duration CHECK_INTERVAL = Duration.ofHours(1);

    @Param({"0", "10", "50"})
    private int checks;

    @Param({"report", "answers"})
    private String published = "report";

    private final ManualScheduler scheduler = new ManualScheduler();
    private ReadinessGate gate = ReadinessGate.closed("migration", "has not begun");
    private HealthMonitor monitor = HealthMonitor.builder().build();
    private long round;

    /** Starts a monitor and waits until each check has a result. */
    @Setup
    public void start() throws InterruptedException {
        gate = ReadinessGate.closed("migration", "has not begun");
        HealthMonitorBuilder builder = HealthMonitor.builder().gate(gate);
        for (int i = 0; i < checks; i++) {
            builder.check("check-" + i, CheckOptions.readiness().interval(CHECK_INTERVAL), PublicationBenchmark::check);
        }
        monitor = builder.build();
        if (published.equals("answers")) {
            HealthRoutes.of("node-1", monitor, Runnable::run, scheduler, System::nanoTime);
        }
        CountDownLatch checked = new CountDownLatch(1);
        monitor.addListener(report -> {
            if (allChecked(report)) {
                checked.countDown();
            }
        });
        monitor.start();
        gate.open();
        checked.await();
    }

    private static HealthResult check() {
        return HealthResult.healthy().withDetail("free_bytes", 123_456_789_012L).withDetail("path", "/var/lib/node");
    }

    private static boolean allChecked(HealthReport report) {
        return report.checks().stream().noneMatch(check -> check.status() == CheckStatus.UNKNOWN);
    }

    /** Closes the monitor. */
    @TearDown
    public void close() {
        monitor.close();
    }

    /** Publishes a report on the calling thread. */
    @Benchmark
    public HealthReport publish() {
        round++;
        gate.close("table " + round);
        scheduler.runPending();
        return monitor.report();
    }
}
