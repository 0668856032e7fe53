import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;

import dev.outrigger.health.DiskCheck;
import dev.outrigger.health.JvmCheck;
import dev.outrigger.netty.OpsSidecar;
import java.nio.file.Path;
import java.time.Duration;

class StrictNode {

    static OpsSidecar start(int port, Path data) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .check("deadlock", liveness().fall(3), JvmCheck.deadlock())
                .check("heap", readiness().nonCritical(), JvmCheck.heap(0.8, Duration.ofMinutes(1)))
                .check("descriptors", readiness().nonCritical(), JvmCheck.descriptors(0.75))
                .check("disk", readiness().timeout(Duration.ofSeconds(10)), DiskCheck.of(data).minFreeRatio(0.02))
                .start();
    }
}
