import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

public class MyNode {

    public static void main(String[] args) throws InterruptedException {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "reading the log");
        OpsSidecar sidecar = start(Path.of("."), recovery, System.getenv(), () -> System.out.println("The engine stops."));
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));

        recovery.open(); // Call this once your engine has recovered. Until then, /readyz returns 503.
        Thread.currentThread().join(); // Your node does its work here.
    }

    static OpsSidecar start(Path data, ReadinessGate recovery, Map<String, String> environment, Runnable stopEngine) {
        return OpsSidecar.builder("node-1")
                .version("1.0")
                .listen("127.0.0.1", 8080)
                .check("disk", readiness(), () -> Files.isWritable(data) ? healthy() : unhealthy("read-only"))
                .gate(recovery)
                .whenDrained(stopEngine::run)
                .settings(Settings.fromEnvironment(environment)) // OUTRIGGER_PORT overrides 8080
                .start();
    }
}
