import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.degraded;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.netty.OpsSidecar;
import java.time.Duration;
import java.util.concurrent.Callable;

class CheckedNode {

    static OpsSidecar start(int port, Thread writer, Callable<Long> freeBytes, Callable<Boolean> pingDatabase, ReadinessGate recovery) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .check("writer", liveness(), () -> writer.isAlive() ? healthy() : unhealthy("the writer thread has ended"))
                .check("disk", readiness(), () -> disk(freeBytes.call()))
                .check("database", readiness().scope(CheckScope.EXTERNAL).timeout(Duration.ofSeconds(3)),
                        () -> pingDatabase.call() ? healthy() : unhealthy("no answer"))
                .gate(recovery) // ReadinessGate.closed("recovery", "reading the log")
                .start();
    }

    static HealthResult disk(long free) {
        if (free > 1_000_000_000) {
            return healthy();
        }
        HealthResult result = free > 100_000_000 ? degraded("the disk is nearly full") : unhealthy("the disk is full");
        return result.withDetail("free_bytes", free).withAction("Free space on the disk of the data directory");
    }
}
