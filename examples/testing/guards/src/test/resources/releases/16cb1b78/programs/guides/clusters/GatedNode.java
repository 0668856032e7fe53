import dev.outrigger.health.ReadinessGate;
import dev.outrigger.netty.OpsSidecar;
import java.util.Collection;

class GatedNode {

    private static final ReadinessGate ENGINE = ReadinessGate.closed("engine", "looking for the partitions");

    static OpsSidecar startSidecar(int port, Collection<Partition> partitions, Runnable stopEngine) {
        return Partition.sidecar(partitions).listen("127.0.0.1", port).gate(ENGINE).whenDrained(stopEngine::run).start();
    }

    /** {@code openPartitions} returns once the list is complete. The partitions then recover in the background. */
    static void startEngine(Runnable openPartitions) {
        openPartitions.run();
        ENGINE.open();
    }
}
