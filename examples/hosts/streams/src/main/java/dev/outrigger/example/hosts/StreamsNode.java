package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP;
import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP;

import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import dev.outrigger.shard.ShardProvider;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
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
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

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
        OpsSidecar sidecar = startSidecar(properties.get("client.id"), streams, properties, Settings.of(settings));
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        streams.start();
        System.out.printf(
                "Queries http://%s/counts/WORD, sidecar http://127.0.0.1:%s%n",
                properties.get("application.server"), settings.get("port"));
        Thread.currentThread().join();
    }

    /** Starts the sidecar of a client that is not started yet. Closing the sidecar closes the client. */
    static OpsSidecar startSidecar(String name, KafkaStreams streams, Map<String, ?> properties, Settings settings) {
        TaskShards shards = TaskShards.of(streams);
        return OpsSidecar.builder(name)
                .check("client", liveness(), () -> alive(streams.state()))
                .gate(shards.joined())
                .shards(ShardProvider.named(shards::list))
                .metrics(JmxSource.of("kafka.streams:*", "kafka.consumer:*"))
                .whenDrained(() -> close(streams, properties))
                .settings(settings)
                .start();
    }

    private static HealthResult alive(State state) {
        boolean works = state == State.CREATED || state.isRunningOrRebalancing();
        return works ? healthy() : unhealthy("The client is in the state " + state);
    }

    /** Leaves the group, unless the instance is a static member, which is meant to keep its tasks during a restart. */
    private static void close(KafkaStreams streams, Map<String, ?> properties) throws InterruptedException {
        boolean isStatic = properties.keySet().stream().anyMatch(key -> key.endsWith("group.instance.id"));
        CloseOptions options = CloseOptions.groupMembershipOperation(isStatic ? REMAIN_IN_GROUP : LEAVE_GROUP);
        // The timeout of the options would not do: close() first waits for start(), which restores the global stores.
        Thread closer = new Thread(() -> streams.close(options), "close-streams");
        closer.setDaemon(true);
        closer.start();
        closer.join(CLOSE_TIMEOUT.toMillis());
    }
}
