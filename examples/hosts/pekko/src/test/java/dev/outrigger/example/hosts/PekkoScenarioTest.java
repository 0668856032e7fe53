package dev.outrigger.example.hosts;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.scenario.NodeProcess;
import dev.outrigger.example.hosts.scenario.Scenario;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three members as processes, behind HAProxy and watched by Prometheus. Each step builds on the one before. */
final class PekkoScenarioTest {

    private static final String RESTART_SAFETY = "/cluster/restart-safety";
    private static final Pattern SIDECAR_WARNING = Pattern.compile(" (WARN|ERROR) (dev\\.)?outrigger\\.");

    /** Longer than the shortened waits of the alerts that a recovery must not raise. */
    private static final Duration LONG_RECOVERY = Duration.ofSeconds(35);

    /** A busy machine must not look like a dead member, and a dead one must outlast the 12 seconds in which any absence blocks restarts. */
    private static final List<String> TIMING = List.of(
            "-Dnode.drain-delay=5s",
            "-Dpekko.cluster.failure-detector.acceptable-heartbeat-pause=12s",
            "-Dpekko.cluster.split-brain-resolver.stable-after=8s",
            "-Dpekko.cluster.split-brain-resolver.down-all-when-unstable=off",
            "-Dpekko.cluster.down-removal-margin=2s",
            "-Dpekko.cluster.sharding.rebalance-interval=2s",
            "-Dpekko.remote.artery.advanced.materializer.subscription-timeout.timeout=30s",
            "-Dpekko.actor.creation-timeout=60s");

    private final Map<NodeProcess, Integer> memberPorts = new HashMap<>();
    private final List<String> counters = new ArrayList<>();
    private Scenario scenario;
    private Path journals;

    @Test
    @Timeout(value = 15, unit = MINUTES)
    void aClusterServesAndAlertsTrulyThroughItsLife(@TempDir Path directory) throws Exception {
        journals = directory.resolve("journals");
        try (Scenario started = Scenario.start(directory, 3, node -> Http.status(node.port(), "/") == 200)) {
            scenario = started;
            scenario.nodes().forEach(node -> memberPorts.put(node, FreePorts.next()));
            try {
                runSteps();
            } catch (RuntimeException | AssertionError e) {
                scenario.nodes().forEach(node -> System.out.println("The log of " + node + ":\n" + node.log()));
                throw e;
            }
        }
    }

    private void runSteps() throws Exception {
        aNewClusterWithoutShardsTakesTraffic();
        Instant serving = Instant.now();
        anIdleMemberIsHealthy();
        addedShardsReachAllMembers();
        onlyAStuckRecoveryRaisesAnAlert();
        for (NodeProcess node : scenario.nodes()) {
            assertThat(warnings(node.log())).as("the warnings of " + node).isEmpty();
        }
        aKilledMemberRaisesAnAlertAndBlocksRestartsUntilItIsDown();
        aRollingRestartKeepsAllCounters();
        assertThat(scenario.outages().whileANodeCouldServe()).isEmpty();
        assertThat(scenario.outages().since(serving)).isEmpty();
    }

    private void aNewClusterWithoutShardsTakesTraffic() {
        start(scenario.node(1), scenario.node(1));
        start(scenario.node(2), scenario.node(1));

        awaitWhole();

        assertThat(running()).allSatisfy(node -> assertThat(shardsOf(node)).isEmpty());
        addCounters(2);
    }

    private void anIdleMemberIsHealthy() {
        start(scenario.node(3), scenario.node(1));

        awaitWhole();

        assertThat(running()).anySatisfy(node -> assertThat(shardsOf(node)).isEmpty());
    }

    private void addedShardsReachAllMembers() {
        Instant start = Instant.now();

        addCounters(10);

        awaitBalanced();
        awaitWhole();
        assertThat(scenario.prometheus().firedSince(start)).isEmpty();
    }

    /** The journal is a named pipe, so the counter reads it only as fast as this test writes it. */
    private void onlyAStuckRecoveryRaisesAnAlert() throws Exception {
        Path journal = journals.resolve("slow");
        assertThat(new ProcessBuilder("mkfifo", journal.toString()).start().waitFor())
                .isZero();
        Instant start = Instant.now();
        try (FileChannel pipe = FileChannel.open(journal, READ, WRITE)) {
            Http.status(scenario.haproxy().port(), "/slow"); // Starts the counter, which cannot answer yet.
            NodeProcess owner = awaitOwner("slow");
            patiently()
                    .pollInterval(Duration.ofSeconds(1))
                    .during(LONG_RECOVERY)
                    .until(() -> advance(pipe));
            assertThat(owner.get("/health")).contains("\"progress\":{\"done\":");
            assertThat(scenario.prometheus().pending()).isEmpty();
            assertThat(scenario.prometheus().firedSince(start)).isEmpty();

            scenario.prometheus().awaitFiring("ShardRecoveryStalled", owner);

            Files.delete(journal);
        }
        awaitWhole();
        assertThat(scenario.prometheus().firedSince(start)).containsExactly("ShardRecoveryStalled");
    }

    private static boolean advance(FileChannel pipe) throws IOException {
        return pipe.write(ByteBuffer.wrap(new byte[] {'+'})) == 1;
    }

    private void aKilledMemberRaisesAnAlertAndBlocksRestartsUntilItIsDown() {
        NodeProcess victim = scenario.node(3);
        NodeProcess witness = scenario.node(2);

        victim.kill();

        patiently().until(() -> witness.status(RESTART_SAFETY) == 503);
        assertThat(witness.get(RESTART_SAFETY)).contains("members_not_ready");
        patiently().until(() -> witness.status(RESTART_SAFETY) == 200);
        assertThat(statusOf(victim, witness))
                .as("the status when a restart is safe again")
                .isIn("down", "removed");
        scenario.prometheus().awaitFiring("DataNodeDown", victim);
        assertThat(warnings(witness.log())).anyMatch(line -> line.contains(addressOf(victim) + " does not answer"));
        awaitCounters();
        start(victim, witness);
        awaitWhole();
        awaitBalanced();
    }

    private void aRollingRestartKeepsAllCounters() {
        for (NodeProcess node : scenario.nodes()) {
            patiently().until(() -> node.status(RESTART_SAFETY) == 200);
            int logged = node.log().length();

            scenario.stop(node);

            NodeProcess other = running().get(0);
            assertThat(statusOf(node, other)).as("the status after a stop").isIn("exiting", "removed");
            awaitCounters();
            start(node, other);
            scenario.haproxy().awaitUp(node);
            awaitBalanced();
            assertThat(warnings(node.log().substring(logged)))
                    .as("the warnings of " + node)
                    .isEmpty();
        }
        awaitWhole();
        awaitCounters();
    }

    private void start(NodeProcess node, NodeProcess seed) {
        List<String> options = new ArrayList<>(TIMING);
        options.add("-Dpekko.coordinated-shutdown.exit-jvm=on");
        options.add("-Dnode.port=" + node.port());
        options.add("-Dnode.journals=" + journals);
        options.add("-Dpekko.remote.artery.canonical.port=" + memberPorts.get(node));
        options.add("-Dpekko.cluster.seed-nodes.0=" + addressOf(seed));
        memberPorts.forEach((member, port) -> options.add("-Dnode.ops-ports." + port + "=" + member.opsPort()));
        scenario.start(node, ChildJvm.of(PekkoNode.class).options(options));
    }

    /** Waits until each running member gets traffic, sees a healthy cluster and is safe to restart, and no alert is pending. */
    private void awaitWhole() {
        for (NodeProcess node : running()) {
            scenario.haproxy().awaitUp(node);
            patiently().untilAsserted(() -> {
                assertThat(json(node, "/api/v1/status").string("health")).isEqualTo("healthy");
                assertThat(json(node, "/cluster/members").objects("members")).hasSameSizeAs(running());
                assertThat(node.status(RESTART_SAFETY)).isEqualTo(200);
            });
        }
        scenario.prometheus().awaitNoAlert();
    }

    /** Waits until each member has a shard. A shard that has moved starts with its next message. */
    private void awaitBalanced() {
        patiently().untilAsserted(() -> {
            assertCounters();
            assertThat(running()).allSatisfy(node -> assertThat(shardsOf(node)).isNotEmpty());
        });
    }

    private void addCounters(int count) {
        for (int i = 0; i < count; i++) {
            String path = "/counter-" + counters.size();
            // Only a read can be repeated, so it waits for the allocation of the shard.
            patiently().until(() -> Http.status(scenario.haproxy().port(), path) == 200);
            assertThat(Http.post(scenario.haproxy().port(), path, "").body()).isEqualTo("1\n");
            counters.add(path);
        }
    }

    private void awaitCounters() {
        patiently().untilAsserted(this::assertCounters);
    }

    private void assertCounters() {
        for (String path : counters) {
            assertThat(Http.get(scenario.haproxy().port(), path).body())
                    .as(path)
                    .isEqualTo("1\n");
        }
    }

    private NodeProcess awaitOwner(String shard) {
        return patiently()
                .until(
                        () -> running().stream()
                                .filter(node -> shardsOf(node).contains(shard))
                                .findAny(),
                        owner -> owner.isPresent())
                .orElseThrow();
    }

    private List<NodeProcess> running() {
        return scenario.nodes().stream().filter(NodeProcess::isRunning).toList();
    }

    private String addressOf(NodeProcess node) {
        return "pekko://counters@127.0.0.1:" + memberPorts.get(node);
    }

    private String statusOf(NodeProcess member, NodeProcess witness) {
        return json(witness, "/cluster/members").objects("members").stream()
                .filter(entry -> entry.string("address").equals(addressOf(member)))
                .map(entry -> entry.string("status"))
                .findAny()
                .orElse("removed");
    }

    private static List<String> shardsOf(NodeProcess node) {
        return json(node, "/health").objects("shards").stream()
                .map(shard -> shard.string("name"))
                .toList();
    }

    private static JsonObject json(NodeProcess node, String path) {
        return JsonReader.object(node.get(path).getBytes(StandardCharsets.UTF_8), 1 << 20);
    }

    private static List<String> warnings(String log) {
        return log.lines().filter(SIDECAR_WARNING.asPredicate()).toList();
    }

    private static ConditionFactory patiently() {
        return await().atMost(Scenario.PATIENCE)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions();
    }
}
