package dev.outrigger.example.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.RestoreBrake.Speed;
import dev.outrigger.example.hosts.scenario.NodeProcess;
import dev.outrigger.example.hosts.scenario.Scenario;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three instances of Kafka Streams on a real broker, behind HAProxy and watched by Prometheus. A failure keeps the directory with their logs. */
final class StreamsScenarioTest {

    private static final int TASKS = 6;

    /** Enough words that each task has some. */
    private static final List<String> WORDS =
            IntStream.range(0, 60).mapToObj(number -> "word" + number).toList();

    /** A slow restoration of one task then takes minutes. Each changelog stays below the lag up to which Streams moves a task at once. */
    private static final int TIMES = 300;

    /** Longer than each wait of the shortened alerts about shards and readiness. */
    private static final Duration LONG_RECOVERY = Duration.ofSeconds(40);

    private WordsBroker broker;
    private Scenario scenario;

    @Test
    @Timeout(value = 12, unit = MINUTES)
    void trafficFlowsAndOnlyFaultsRaiseAlerts(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (WordsBroker startedBroker = WordsBroker.start(directory);
                Scenario started = Scenario.start(directory, 3, StreamsScenarioTest::answersAWord)) {
            broker = startedBroker;
            scenario = started;

            coldStart();
            Instant serving = Instant.now();
            scaleOutWithAnIdleNode();
            addShards();
            assertThat(scenario.nodes())
                    .allSatisfy(node -> assertThat(node.log()).doesNotContain("WARN outrigger"));

            NodeProcess victim = scenario.node(3);
            kill(victim);
            recoverSlowly(victim);
            getStuck(victim);
            rollingRestart();

            assertThat(scenario.outages().whileANodeCouldServe()).isEmpty();
            assertThat(scenario.outages().since(serving)).isEmpty();
            scenario.nodes().forEach(StreamsScenarioTest::assertQuietLog);
        }
    }

    private void coldStart() {
        start(scenario.node(1));
        start(scenario.node(2));
        scenario.haproxy().awaitUp(scenario.node(1), scenario.node(2));
        awaitCounts(0);
        scenario.prometheus().awaitNoAlert();
    }

    private void scaleOutWithAnIdleNode() {
        start(scenario.node(3));
        scenario.haproxy().awaitUp(scenario.node(3));
        patiently("two tasks on three nodes")
                .untilAsserted(() -> assertThat(scenario.nodes())
                        .extracting(node -> shards(node).size())
                        .containsExactlyInAnyOrder(1, 1, 0));
        scenario.prometheus().awaitNoAlert();
        assertThat(scenario.nodes())
                .allMatch(node ->
                        node.status("/ready") == 200 && scenario.haproxy().isUp(node));
    }

    private void addShards() throws Exception {
        broker.growTo(TASKS);
        awaitTasks();
        broker.send(WORDS, TIMES);
        awaitWhole();
        assertThat(scenario.prometheus().labels("task_id", "kafka_streams_restore_remaining_records_total"))
                .hasSize(TASKS);
    }

    private void kill(NodeProcess victim) throws IOException {
        broker.restoreAt(Speed.SLOW);
        victim.kill();
        scenario.haproxy().awaitDown(victim);
        scenario.prometheus().awaitFiring("DataNodeDown", victim);
        assertThat(scenario.prometheus().pending()).contains("DataNodeDown");

        List<NodeProcess> survivors = List.of(scenario.node(1), scenario.node(2));
        patiently("restorations on both survivors")
                .until(() -> survivors.stream().allMatch(node -> done(node) > 0));
        assertThat(survivors).allMatch(scenario.haproxy()::isUp);
        broker.restoreAt(Speed.FULL);
        awaitCounts(TIMES);
    }

    private void recoverSlowly(NodeProcess node) throws IOException {
        Files.move(node.data(), node.data().resolveSibling("lost-disk"));
        broker.restoreAt(Speed.SLOW);
        start(node);
        patiently("a restoration").until(() -> done(node) > 0);
        scenario.prometheus().awaitNoAlert();

        Instant start = Instant.now();
        long before = done(node);
        patiently("a long recovery without an alert").during(LONG_RECOVERY).untilAsserted(() -> {
            assertThat(node.status("/ready")).isEqualTo(503);
            assertThat(scenario.prometheus().pending()).isEmpty();
        });
        assertThat(scenario.prometheus().firedSince(start)).isEmpty();
        assertThat(scenario.haproxy().isUp(node)).isFalse();
        assertThat(done(node)).isGreaterThan(before);
    }

    private void getStuck(NodeProcess node) throws IOException {
        broker.restoreAt(Speed.STUCK);
        scenario.prometheus().awaitFiring("ShardRecoveryStalled", node);
        broker.restoreAt(Speed.FULL);
        awaitWhole();
    }

    private void rollingRestart() {
        for (NodeProcess node : scenario.nodes()) {
            int logged = node.log().length();
            assertThat(scenario.stop(node)).as("exit code after SIGTERM").isEqualTo(143);
            awaitCounts(TIMES);
            start(node);
            awaitTasks();
            scenario.haproxy().awaitUp(node);
            assertThat(node.log().substring(logged)).doesNotContain("WARN outrigger.health");
        }
        awaitWhole();
    }

    private void start(NodeProcess node) {
        scenario.start(node, broker.command(node));
    }

    private void awaitWhole() {
        awaitTasks();
        scenario.nodes().forEach(scenario.haproxy()::awaitUp);
        awaitCounts(TIMES);
        scenario.prometheus().awaitNoAlert();
    }

    private void awaitTasks() {
        patiently("two tasks on each node").untilAsserted(() -> {
            assertThat(scenario.nodes()).allMatch(node -> shards(node).size() == 2);
            assertThat(scenario.nodes())
                    .flatMap(StreamsScenarioTest::shards)
                    .extracting(shard -> shard.string("name"))
                    .containsExactlyInAnyOrder("0_0", "0_1", "0_2", "0_3", "0_4", "0_5");
        });
    }

    private void awaitCounts(int count) {
        patiently("all words through HAProxy")
                .untilAsserted(() -> assertThat(WORDS).extracting(this::count).containsOnly(String.valueOf(count)));
    }

    private String count(String word) {
        HttpResponse<String> answer = Http.get(scenario.haproxy().port(), "/counts/" + word);
        return answer.headers()
                .firstValue("Location")
                .map(URI::create)
                .map(owner -> Http.get(owner.getPort(), owner.getPath()))
                .orElse(answer)
                .body();
    }

    private static void assertQuietLog(NodeProcess node) {
        assertThat(node.log()).doesNotContain("ERROR outrigger");
        // An attribute that goes during the very read of its MBean can still cause a warning.
        assertThat(node.log().lines().filter(line -> line.contains("Error getting JMX attribute")))
                .hasSizeLessThan(10);
    }

    private static boolean answersAWord(NodeProcess node) {
        return WORDS.stream().limit(10).anyMatch(word -> Http.status(node.port(), "/counts/" + word) == 200);
    }

    /** Returns how many records of its current restorations a node has restored. */
    private static long done(NodeProcess node) {
        return shards(node).stream()
                .flatMap(shard -> shard.optionalObject("progress").stream())
                .mapToLong(progress -> progress.longValue("done"))
                .sum();
    }

    private static List<JsonObject> shards(NodeProcess node) {
        return JsonReader.object(node.get("/health").getBytes(UTF_8)).objects("shards");
    }

    private static ConditionFactory patiently(String condition) {
        return await(condition)
                .atMost(Scenario.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions();
    }
}
