package dev.outrigger.example.hosts;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;

/** A member of a Pekko cluster with sharded counters, and the sidecar in its process. {@code application.conf} has its settings. */
public final class PekkoNode {

    private PekkoNode() {}

    public static void main(String[] args) throws Exception {
        ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "counters", ConfigFactory.load());
        OpsSidecar sidecar;
        try {
            sidecar = start(system);
        } catch (IOException | RuntimeException e) {
            system.terminate(); // Otherwise a member without probes would stay in the cluster.
            throw e;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        System.out.println("Sidecar http://127.0.0.1:" + sidecar.address().getPort());
        Thread.currentThread().join();
    }

    /** Starts the counters and the sidecar. Closing the sidecar stops the member. */
    static OpsSidecar start(ActorSystem<?> system) throws IOException {
        Config node = system.settings().config().getConfig("node");
        Path journals = Files.createDirectories(Path.of(node.getString("journals")));
        Map<String, Long> replayed = new ConcurrentHashMap<>();
        var region = Counter.startRegion(system, journals, replayed);
        CounterServer server = new CounterServer(system, region);
        ReadinessGate listening = ReadinessGate.closed("port", "The port for clients is not open yet.");
        Cluster cluster = Cluster.get(system);
        OpsSidecar sidecar = new PekkoSidecar(
                        cluster, Adapter.toClassic(region), replayed, member -> opsUrl(node, member))
                .builder()
                .listen("127.0.0.1", opsPort(node, cluster.selfAddress()))
                .gate(listening)
                .drainDelay(node.getDuration("drain-delay"))
                .whenDrained(server::close) // Hooks run in reverse order, so this one runs before the member leaves.
                .start();
        try {
            server.start(node.getInt("port"));
        } catch (IOException e) {
            sidecar.close(); // Otherwise a member that serves no clients would stay in the cluster.
            throw e;
        }
        listening.open();
        return sidecar;
    }

    /** Returns null for a member that the settings do not know. The sidecar then does not ask it. */
    private static String opsUrl(Config node, Address member) {
        return node.hasPath(opsPortKey(member)) ? "http://127.0.0.1:" + opsPort(node, member) : null;
    }

    private static int opsPort(Config node, Address member) {
        return node.getInt(opsPortKey(member));
    }

    private static String opsPortKey(Address member) {
        return "ops-ports." + member.getPort().orElseThrow();
    }
}
