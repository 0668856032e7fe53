import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecar;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Files;
import java.nio.file.Path;

public class MyNode {

    public static void main(String[] args) throws InterruptedException {
        Path data = Path.of(".");
        ReadinessGate recovery = ReadinessGate.closed("recovery", "reading the log");
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 8080)
                .check("disk", readiness(), () -> Files.isWritable(data) ? healthy() : unhealthy("read-only"))
                .gate(recovery)
                .metrics(SimpleclientSource.of(CollectorRegistry.defaultRegistry))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));

        recovery.open(); // when your node has recovered; until then /ready answers 503
        Thread.currentThread().join(); // your node works here; the sidecar has daemon threads only
    }
}
