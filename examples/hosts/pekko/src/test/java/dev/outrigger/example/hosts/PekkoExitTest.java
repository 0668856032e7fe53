package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.outrigger.example.hosts.scenario.Scenario;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with the settings that Pekko's manual recommends for Kubernetes ends its process, whoever begins the shutdown. */
@Tag("slow")
final class PekkoExitTest {

    /** Pekko's exit code -1, as the system reports it. */
    private static final int FAILED = 255;

    private final int port = FreePorts.next();
    private final int opsPort = FreePorts.next();
    private final int memberPort = FreePorts.next();

    @TempDir
    private Path directory;

    @Test
    void aMemberThatGivesUpJoiningExits() {
        // It waits for a seed node that never starts.
        try (Running member = start(PekkoNode.class, FreePorts.next(), "3s")) {
            assertThat(exitCode(member)).as(member::output).isEqualTo(FAILED);
        }
    }

    @Test
    void aDownedMemberExits() {
        try (Running member = start(DownedNode.class, memberPort, "60s")) {
            assertThat(exitCode(member)).as(member::output).isEqualTo(FAILED);
        }
    }

    @Test
    void aMemberThatIsToldToStopServesDuringTheDrainAndExits() {
        try (Running member = start(PekkoNode.class, memberPort, "60s")) {
            await().atMost(Scenario.PATIENCE).until(() -> Http.status(opsPort, "/health/quick") == 200);
            await().atMost(Scenario.PATIENCE).until(() -> Http.status(port, "/orders") == 200);

            member.terminate();

            await().until(() -> Http.status(opsPort, "/health/quick") == 503);
            assertThat(Http.post(port, "/orders", "").body()).isEqualTo("1\n");
            assertThat(exitCode(member)).as(member::output).isEqualTo(143);
            assertThat(member.output()).contains("Exiting completed", "the sidecar is closed");
        }
    }

    private Running start(Class<?> main, int seedPort, String joinTimeout) {
        List<String> options = new ArrayList<>(List.of(
                "-Dpekko.coordinated-shutdown.exit-jvm=on",
                "-Dpekko.cluster.shutdown-after-unsuccessful-join-seed-nodes=" + joinTimeout,
                "-Dpekko.cluster.sharding.passivation.strategy=default-strategy"));
        // The process must end long before the recipe stops waiting for Pekko.
        options.add("-Dpekko.coordinated-shutdown.phases.actor-system-terminate.timeout=1h");
        options.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=info");
        options.add("-Dnode.drain-delay=3s");
        options.add("-Dnode.port=" + port);
        options.add("-Dnode.journals=" + directory.resolve("journals"));
        options.add("-Dnode.ops-ports." + memberPort + "=" + opsPort);
        options.add("-Dpekko.remote.artery.canonical.port=" + memberPort);
        options.add("-Dpekko.cluster.seed-nodes.0=pekko://counters@127.0.0.1:" + seedPort);
        return Running.start(
                directory, "member", ChildJvm.of(main).options(options).command());
    }

    private static int exitCode(Running member) {
        await().atMost(Scenario.PATIENCE)
                .untilAsserted(
                        () -> assertThat(member.isAlive()).as(member::output).isFalse());
        return member.awaitEnd();
    }

    /** A member that is downed as soon as it is up. */
    static final class DownedNode {

        private DownedNode() {}

        public static void main(String[] args) throws IOException {
            ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "counters", ConfigFactory.load());
            OpsSidecar sidecar = PekkoNode.start(system);
            Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
            Cluster cluster = Cluster.get(system);
            cluster.registerOnMemberUp((Runnable) () -> cluster.down(cluster.selfAddress()));
        }
    }
}
