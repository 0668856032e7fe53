package dev.outrigger.example.hosts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;

/** The application, which counts how often each key occurs in a topic. It knows nothing of the sidecar. */
final class WordCounts {

    static final String TOPIC = "words";
    static final String STORE = "counts";
    static final Map<String, String> DEFAULTS = Map.of(
            "application.id", "words",
            "client.id", "words-1",
            "bootstrap.servers", "127.0.0.1:9092",
            "application.server", "127.0.0.1:7071",
            "state.dir", "target/streams-data");

    private static final int PARTITIONS = 2;

    private WordCounts() {}

    /** Creates the topic if it is missing, and returns a client that is not started. */
    static KafkaStreams create(Map<String, String> properties) throws ExecutionException, InterruptedException {
        createTopic(properties.get("bootstrap.servers"));
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(TOPIC, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count(Materialized.as(STORE));
        return new KafkaStreams(builder.build(), new StreamsConfig(properties));
    }

    private static void createTopic(String brokers) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            NewTopic topic = new NewTopic(TOPIC, Optional.of(PARTITIONS), Optional.empty());
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }
}
