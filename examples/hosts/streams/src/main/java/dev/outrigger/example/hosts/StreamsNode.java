package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;

/**
 * An instance of a Kafka Streams application with the sidecar in its process.
 *
 * <p>Each argument is a property of Streams, such as {@code state.dir=/data}, or a setting of the sidecar, such as {@code sidecar.port=8082}.
 */
public final class StreamsNode {

    private static final String SIDECAR = "sidecar.";

    private StreamsNode() {}

    public static void main(String[] args) throws Exception {
        Map<String, String> properties = new HashMap<>(WordCounts.DEFAULTS);
        Map<String, String> settings = new HashMap<>(Map.of("port", "8081"));
        for (String argument : args) {
            String[] pair = argument.split("=", 2);
            (pair[0].startsWith(SIDECAR) ? settings : properties).put(pair[0].replace(SIDECAR, ""), pair[1]);
        }
        KafkaStreams streams = WordCounts.create(properties);
        QueryPort.start(streams, properties.get("application.server"));
        start(properties.get("client.id"), streams, Settings.of(settings));
        System.out.printf(
                "Queries http://%s/counts/WORD, sidecar http://127.0.0.1:%s%n",
                properties.get("application.server"), settings.get("port"));
        Thread.currentThread().join();
    }

    /** Starts a client and its sidecar, and stops both when the JVM ends. */
    private static void start(String name, KafkaStreams streams, Settings settings) {
        Restorations restorations = new Restorations();
        streams.setGlobalStateRestoreListener(restorations);
        ReadinessGate joined = ReadinessGate.closed("joined", "waiting for the first assignment");
        CloseOptions leave = CloseOptions.groupMembershipOperation(LEAVE_GROUP).withTimeout(Duration.ofSeconds(10));
        OpsSidecar sidecar = OpsSidecar.builder(name)
                .check("client", liveness(), () -> alive(streams.state()))
                .gate(joined)
                .shards(ShardProvider.named(() -> shards(streams, restorations, joined)))
                .metrics(JmxSource.of("kafka.streams:*", "kafka.consumer:*"))
                .whenDrained(() -> streams.close(leave))
                .settings(settings)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        streams.start();
    }

    private static HealthResult alive(State state) {
        boolean works = state == State.CREATED || state.isRunningOrRebalancing();
        return works ? healthy() : unhealthy("The client is in the state " + state);
    }

    private static List<NamedShard> shards(KafkaStreams streams, Restorations restorations, ReadinessGate joined) {
        Stream<NamedShard> tasks = streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(task -> NamedShard.of(task.taskId().toString()).movable());
        List<NamedShard> shards = Stream.concat(tasks, restorations.shards()).toList();
        if (!shards.isEmpty() || streams.state() == State.RUNNING) {
            joined.open(); // From now on, an instance without shards is idle.
        }
        return shards;
    }
}
