package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.http.Response;
import dev.outrigger.internal.cluster.ClusterStateCheck;
import dev.outrigger.internal.cluster.ProviderCallTracker;
import dev.outrigger.internal.cluster.RestartSafety;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.probe.SpoilingHost.Failure;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Spoils the reports of a host at random. A failure names its seed, and {@code -Dstress.seed=…} runs only that one. */
class SpoiledReportsTest {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final Pattern LISTED_ID = Pattern.compile("\\{\"id\":(-?[0-9]+)");

    @RegisterExtension
    final LogCapture log = LogCapture.ofRoot();

    private static int[] seeds(int count) {
        Integer chosen = Integer.getInteger("stress.seed");
        return chosen == null ? IntStream.range(0, count).toArray() : new int[] {chosen};
    }

    @Test
    void theProbesOfAWorkingHostStay200() throws Exception {
        for (int seed : seeds(100)) {
            Node node = new Node(seed);
            for (int step = 0; step < 40; step++) { // Longer than the last good states would be valid.
                node.step();
                assertThat(node.probes()).as("seed %d, step %d", seed, step).containsOnly(200);
                assertThat(node.client.monitor.report().shards().failures())
                        .as("seed %d", seed)
                        .isZero();
                RestartSafety safety = node.safety.call();
                assertThat(safety.isSafe()).as("seed %d", seed).isEqualTo(!node.host.hasLostReplicas());
            }
            ClusterState state = node.stateCheck.latest().orElseThrow();
            assertThat(state.members()).as("seed %d", seed).map(Member::address).doesNotHaveDuplicates();
            assertThat(node.listedIds()).as("seed %d", seed).isEqualTo(node.host.ids());
            assertThat(node.client.getAnonymously("/ready")).doesNotContain(SpoilingHost.SECRET, SpoilingHost.FAILURE);
        }
        assertThat(log.text()).contains("has a flaw", SpoilingHost.FAILURE).doesNotContain(SpoilingHost.SECRET);
    }

    @Test
    void theWarningsEndWithTheFlaws() throws Exception {
        for (int seed : seeds(20)) {
            Node node = new Node(seed);
            boolean warned = false;
            for (int step = 0; step < 20; step++) {
                node.step();
                warned |= !node.client.get("/ready").contains("\"warnings\":[]");
            }
            assertThat(warned).as("seed %d", seed).isTrue();

            node.host.stopSpoiling();
            node.safety.call();
            node.step();
            node.step();

            assertThat(node.client.get("/ready")).as("seed %d", seed).contains("\"warnings\":[]");
        }
    }

    /** The times are those of a host without flaws: the next poll, or the age at which the last states expire. */
    @ParameterizedTest
    @EnumSource(value = Failure.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aRealFailureTurnsTheProbesRedInTime(Failure failure) {
        int steps = failure == Failure.SHARD_PROVIDER_THROWS ? 31 : 2;
        for (int seed : seeds(20)) {
            Node node = new Node(seed);
            for (int step = 0; step < 4 + seed % 2; step++) {
                node.step();
            }

            node.host.fail(failure);
            for (int step = 0; step < steps; step++) {
                node.step();
            }

            int quick = failure == Failure.CLUSTER_PROVIDER_THROWS ? 200 : 503;
            for (int step = 0; step < 10; step++) {
                assertThat(node.probes()).as("seed %d", seed).containsExactly(quick, 503, 200);
                node.step();
            }
        }
    }

    @Test
    void aProviderThatHangsTurnsTheProbesRedAfterFifteenSeconds() {
        for (int seed : seeds(20)) {
            Node node = new Node(seed);
            node.step();

            node.client.monitor.advance(Duration.ofMillis(15_100));
            node.client.routes.tick(STEP.toNanos());

            assertThat(node.probes()).as("seed %d", seed).containsExactly(503, 503, 200);
        }
    }

    @Test
    void anOpenActionThatHangsTurnsTheProbesRedAfterFiveSeconds() {
        for (int seed : seeds(20)) {
            Node node = new Node(seed);
            node.pauses.pauseCalls(new JobPauses.Job("restore job", "r1"), HostCalls.Scope.ENGINE);

            for (int step = 1; step <= 60; step++) {
                node.step();
                int expected = step < 10 ? 200 : 503;
                assertThat(node.probes()).as("seed %d, step %d", seed, step).containsExactly(expected, expected, 200);
            }
        }
    }

    private static final class Node {

        final JobPauses pauses = new JobPauses();
        final SpoilingHost host;
        ClusterStateCheck stateCheck;
        final ProbeClient client;
        final Callable<RestartSafety> safety;

        Node(int seed) {
            host = new SpoilingHost(new Random(seed));
            ShardRule rule = List.of(ShardRule.oneAvailable(), ShardRule.anyAvailable(), ShardRule.allAvailable())
                    .get(Math.floorMod(seed, 3));
            HealthMonitorBuilder builder = HealthMonitor.builder();
            client = new ProbeClient((seed % 2 == 0 ? builder : builder.quickRule(rule))
                    .shards(host)
                    .shardRule(rule)
                    .check(ClusterStateCheck.NAME, ClusterStateCheck.OPTIONS, () -> stateCheck.check())
                    .pauses(pauses)
                    .memberUp(() -> stateCheck != null && stateCheck.isSelfUp()));
            HealthMonitor monitor = client.monitor.healthMonitor;
            stateCheck = new ClusterStateCheck(
                    host,
                    new ProviderCallTracker(() -> 0, () -> false),
                    monitor.flawWarnings(),
                    Optional::empty,
                    state -> {});
            safety = RestartSafety.reader(host, () -> true, monitor.flawWarnings());
            client.monitor.runDueChecks();
        }

        void step() {
            client.monitor.advanceAndRun(STEP);
            client.loop.runDue();
            client.routes.tick(STEP.toNanos());
        }

        List<Integer> probes() {
            return List.of(
                    client.statusCode("/health/quick"),
                    client.statusCode("/ready"),
                    client.statusCode("/livez?shards=false"));
        }

        List<Integer> listedIds() {
            Response answer = client.send(FakeRequest.get("/health"));
            client.lane.runAll();
            return LISTED_ID
                    .matcher(ProbeClient.responseText(answer))
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .toList();
        }
    }
}
