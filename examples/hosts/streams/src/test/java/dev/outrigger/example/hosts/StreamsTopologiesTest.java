package dev.outrigger.example.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.RestoreBrake.Speed;
import dev.outrigger.json.JsonReader;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The same wiring with other topologies and settings. The clients and a real broker run in the JVM of the test. */
@Tag("slow")
final class StreamsTopologiesTest {

    private static final List<String> WORDS =
            IntStream.range(0, 20).mapToObj(number -> "word" + number).toList();

    /** The sidecar lists the shards at least twice in this time. */
    private static final Duration SEVERAL_POLLS = Duration.ofMillis(2500);

    @TempDir
    private static Path directory;

    private static WordsBroker broker;
    private static Admin admin;

    private final String application = "app-" + UUID.randomUUID();
    private final String input = application + "-input";
    private final String table = application + "-table";
    private final Path localBrake = directory.resolve(application + ".local");
    private final Path globalBrake = directory.resolve(application + ".global");
    private final List<Instance> instances = new ArrayList<>();

    private record Instance(KafkaStreams streams, OpsSidecar sidecar) {

        int status(String path) {
            return Http.status(sidecar.address().getPort(), path);
        }

        List<String> shards() {
            String health = Http.get(sidecar.address().getPort(), "/health").body();
            return JsonReader.object(health.getBytes(UTF_8)).objects("shards").stream()
                    .map(shard -> shard.string("name"))
                    .toList();
        }

        boolean restores(String topic) {
            return shards().stream().anyMatch(name -> name.startsWith(topic));
        }

        void awaitReadyWith(String... shards) {
            await().untilAsserted(() -> {
                assertThat(status("/ready")).isEqualTo(200);
                assertThat(status("/health/quick")).isEqualTo(200);
                assertThat(shards()).containsExactlyInAnyOrder(shards);
            });
        }

        /** Waits until a condition has held for several polls, and fails if the instance is ready at any time before. */
        void awaitWithoutTraffic(Callable<Boolean> condition) {
            await().pollInterval(Duration.ofMillis(20))
                    .failFast("The instance is ready", () -> status("/ready") == 200 || status("/health/quick") == 200)
                    .during(SEVERAL_POLLS)
                    .until(condition);
        }
    }

    @BeforeAll
    static void startBroker() throws Exception {
        broker = WordsBroker.start(directory);
        admin = broker.admin();
    }

    @AfterAll
    static void stopBroker() {
        admin.close();
        broker.close();
    }

    @BeforeEach
    void fillTopics() throws Exception {
        for (String topic : List.of(input, table)) {
            admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
            broker.send(topic, WORDS, 1);
        }
        restoreAt(Speed.FULL);
    }

    @AfterEach
    void stopInstances() throws IOException {
        restoreAt(Speed.FULL);
        for (Instance instance : instances) {
            instance.sidecar.close();
            instance.streams.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_MEMORY", "WINDOWS_SESSIONS_AND_VERSIONS", "SOURCE_AS_CHANGELOG", "EXACTLY_ONCE"})
    void anInstanceWithANewDiskIsReadyOnlyAfterItsRestoration(Topologies topology) throws Exception {
        Instance instance = startWithStuckRestoration(topology);

        instance.awaitWithoutTraffic(() -> instance.restores(application));
        assertThat(instance.status("/startup")).isEqualTo(200);
        assertThat(instance.status("/livez")).isEqualTo(200);

        restoreAt(Speed.FULL);
        instance.awaitReadyWith("0_0", "0_1");
    }

    @Test
    void statelessTasksOnThreadsOfTheirOwnDoNotMakeARestoringInstanceReady() throws Exception {
        Instance instance = startWithStuckRestoration(Topologies.THREAD_FOR_EACH_TASK);

        instance.awaitWithoutTraffic(() -> instance.restores(application));

        restoreAt(Speed.FULL);
        instance.awaitReadyWith("0_0", "0_1", "1_0", "1_1");
    }

    @Test
    void aRestoredGlobalStoreDoesNotMakeAnInstanceReadyBeforeItsAssignment() throws Exception {
        Instance instance = startWithStuckRestoration(Topologies.GLOBAL_AND_LOCAL);
        instance.awaitWithoutTraffic(() -> instance.restores(table));
        assertThat(instance.status("/startup")).isEqualTo(200);

        RestoreBrake.set(globalBrake, Speed.FULL);

        instance.awaitWithoutTraffic(() -> !instance.restores(table) && instance.restores(application));
        restoreAt(Speed.FULL);
        await().until(() -> instance.status("/ready") == 200);
    }

    /** The broker first sends an empty assignment, so the instance may have been ready as an idle one. */
    @Test
    void withTheStreamsProtocolAnInstanceIsNotReadyWhileItRestoresAllItsTasks() throws Exception {
        Instance instance = startWithStuckRestoration(Topologies.STREAMS_PROTOCOL);
        await().until(() -> instance.restores(application));

        instance.awaitWithoutTraffic(() -> instance.restores(application));

        restoreAt(Speed.FULL);
        instance.awaitReadyWith("0_0", "0_1");
    }

    @Test
    void statelessTasksAreShards() {
        start(Topologies.STATELESS).awaitReadyWith("0_0", "0_1");
    }

    @Test
    void anInstanceWithOnlyAGlobalStoreIsReadyAfterItsRestoration() throws IOException {
        restoreAt(Speed.STUCK);
        Instance instance = start(Topologies.GLOBAL_ONLY);
        instance.awaitWithoutTraffic(() -> instance.restores(table));

        restoreAt(Speed.FULL);

        instance.awaitReadyWith();
    }

    @Test
    void anInstanceWithOnlyStandbyTasksIsReadyAndTakesOver() {
        for (int i = 0; i < 3; i++) {
            start(Topologies.STANDBY);
        }
        await().untilAsserted(() -> assertThat(instances)
                .allMatch(instance -> instance.streams.state() == State.RUNNING)
                .extracting(instance -> instance.shards().size())
                .containsExactlyInAnyOrder(1, 1, 0));
        Instance standby = instances.stream()
                .filter(instance -> instance.shards().isEmpty())
                .findAny()
                .orElseThrow();
        assertThat(standby.streams.metadataForLocalThreads())
                .anyMatch(thread -> !thread.standbyTasks().isEmpty());
        standby.awaitReadyWith();

        instances.stream().filter(other -> !other.equals(standby)).forEach(other -> other.sidecar.close());

        standby.awaitReadyWith("0_0", "0_1");
    }

    @Test
    void aShutdownDoesNotWaitForTheRestorationOfAGlobalStore() throws IOException {
        restoreAt(Speed.STUCK);
        Instance instance = start(Topologies.GLOBAL_ONLY);
        await().until(() -> instance.restores(table));

        Thread closing = new Thread(instance.sidecar::close);
        closing.start();

        await().until(() -> !closing.isAlive());
    }

    @Test
    void anInstanceWhoseGlobalTopicIsMissingIsNotAlive() throws Exception {
        admin.deleteTopics(List.of(table)).all().get();

        Instance instance =
                start(Topologies.GLOBAL_AND_LOCAL, Map.of("global.consumer.allow.auto.create.topics", "false"));

        instance.awaitWithoutTraffic(() -> instance.status("/livez") == 503);
    }

    @Test
    void onlyAStaticMemberStaysInItsGroupWhenItStops() throws Exception {
        Instance dynamic = start(Topologies.STATELESS);
        Instance fixed = start(Topologies.STATELESS, Map.of("group.instance.id", "pod-0"));
        await().until(() -> dynamic.shards().size() == 1 && fixed.shards().size() == 1);

        dynamic.sidecar.close();
        fixed.awaitReadyWith("0_0", "0_1");
        fixed.sidecar.close();

        assertThat(fixed.streams.state()).isEqualTo(State.NOT_RUNNING);
        assertThat(admin.describeConsumerGroups(List.of(application))
                        .all()
                        .get()
                        .get(application)
                        .members())
                .extracting(member -> member.groupInstanceId().orElse("dynamic"))
                .containsExactly("pod-0-1"); // Streams appends the number of the thread.
    }

    /** Lets one instance fill the changelogs, and starts another one, which has to restore them. */
    private Instance startWithStuckRestoration(Topologies topology) throws Exception {
        Instance first = start(topology);
        await().ignoreExceptions().until(() -> committedInput() == WORDS.size());
        first.sidecar.close();
        restoreAt(Speed.STUCK);
        return start(topology);
    }

    private long committedInput() throws Exception {
        return admin.listConsumerGroupOffsets(application).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .filter(entry -> entry.getKey().topic().equals(input))
                .map(Map.Entry::getValue)
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private void restoreAt(Speed speed) throws IOException {
        RestoreBrake.set(localBrake, speed);
        RestoreBrake.set(globalBrake, speed);
    }

    private Instance start(Topologies topology) {
        return start(topology, Map.of());
    }

    private Instance start(Topologies topology, Map<String, String> more) {
        String name = application + "-" + instances.size();
        Map<String, String> properties = new HashMap<>(topology.properties());
        properties.putAll(more);
        properties.put("application.id", application);
        properties.put("bootstrap.servers", broker.address());
        properties.put("state.dir", directory.resolve(name).toString());
        properties.put("default.key.serde", Serdes.StringSerde.class.getName());
        properties.put("default.value.serde", Serdes.StringSerde.class.getName());
        properties.put("commit.interval.ms", "100");
        Map.of("restore.consumer.", localBrake, "global.consumer.", globalBrake).forEach((consumer, brake) -> {
            properties.put(consumer + "interceptor.classes", RestoreBrake.class.getName());
            properties.put(consumer + RestoreBrake.FILE, brake.toString());
        });
        StreamsConfig config = new StreamsConfig(properties);
        KafkaStreams streams = new KafkaStreams(topology.builder(input, table).build(asProperties(properties)), config);
        Settings settings = Settings.of(Map.of("port", "0", "drain-seconds", "0"));
        Instance instance = new Instance(streams, StreamsNode.startSidecar(name, streams, properties, settings));
        instances.add(instance);
        CompletableFuture.runAsync(streams::start, task -> new Thread(task).start()); // It waits for the global stores.
        return instance;
    }

    private static Properties asProperties(Map<String, String> map) {
        Properties properties = new Properties();
        properties.putAll(map);
        return properties;
    }
}
