package dev.outrigger.example.kv.observe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.work.WorkerPool;
import dev.outrigger.example.kv.work.WorkerPoolStatus;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.time.Duration;

/** Checks that all worker threads are alive and that none has been running one request for too long. */
public final class WorkerPoolCheck implements HealthCheck {

    private static final Duration STUCK_THRESHOLD = Duration.ofSeconds(30);

    private final WorkerPool workers;

    public WorkerPoolCheck(WorkerPool workers) {
        this.workers = requireNonNull(workers, "workers");
    }

    @Override
    public HealthResult check() {
        WorkerPoolStatus report = workers.status();
        return evaluate(report)
                .withDetail("workers", report.expected())
                .withDetail("alive", report.alive())
                .withDetail("busy", report.busy())
                .withDetail("connections_waiting", report.queued())
                .withDetail("longest_request_ms", report.longestStepTime().toMillis());
    }

    private static HealthResult evaluate(WorkerPoolStatus report) {
        if (report.hasDeadWorkers()) {
            return HealthResult.unhealthy("Only " + report.alive() + " of " + report.expected() + " workers are alive.")
                    .withAction("Restart the node, because dead workers are not replaced.");
        }
        if (report.hasStuckWorker(STUCK_THRESHOLD)) {
            return HealthResult.unhealthy("A worker has been at one request for "
                            + report.longestStepTime().toSeconds() + " s.")
                    .withAction(
                            "Take a thread dump with jstack to see what it waits for. If this lasts, restart the node.");
        }
        return HealthResult.healthy();
    }
}
