package dev.outrigger.example.hosts;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.Stores;

/** The kinds of store and task that Streams has, and the settings that change how it restores and assigns them. */
enum Topologies {
    STATELESS(Map.of()),
    GLOBAL_ONLY(Map.of()),
    IN_MEMORY(Map.of()),
    WINDOWS_SESSIONS_AND_VERSIONS(Map.of()),
    GLOBAL_AND_LOCAL(Map.of()),
    SOURCE_AS_CHANGELOG(Map.of("topology.optimization", "all")),
    THREAD_FOR_EACH_TASK(Map.of("num.stream.threads", "4")),
    EXACTLY_ONCE(Map.of("processing.guarantee", "exactly_once_v2")),
    STANDBY(Map.of("num.standby.replicas", "1")),
    STREAMS_PROTOCOL(Map.of("group.protocol", "streams"));

    private static final Duration HOUR = Duration.ofHours(1);

    private final Map<String, String> properties;

    Topologies(Map<String, String> properties) {
        this.properties = properties;
    }

    Map<String, String> properties() {
        return properties;
    }

    /** Returns the topology, which reads {@code input} and perhaps the global table {@code table}. */
    StreamsBuilder builder(String input, String table) {
        StreamsBuilder builder = new StreamsBuilder();
        switch (this) {
            case STATELESS -> builder.stream(input).foreach((word, value) -> {});
            case GLOBAL_ONLY -> builder.globalTable(table, Materialized.as("global"));
            case IN_MEMORY ->
                builder.stream(input).groupByKey().count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
            case WINDOWS_SESSIONS_AND_VERSIONS -> {
                var words = builder.<String, String>stream(input);
                words.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                        .count();
                words.groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                        .count();
                words.toTable(Materialized.as(Stores.persistentVersionedKeyValueStore("versions", HOUR)));
            }
            case GLOBAL_AND_LOCAL -> {
                builder.globalTable(table, Materialized.as("global"));
                builder.stream(input).groupByKey().count();
            }
            case SOURCE_AS_CHANGELOG -> builder.table(input, Materialized.as("source"));
            case THREAD_FOR_EACH_TASK -> {
                builder.stream(input).groupByKey().count();
                builder.stream(table).foreach((word, value) -> {});
            }
            case EXACTLY_ONCE, STANDBY, STREAMS_PROTOCOL ->
                builder.stream(input).groupByKey().count();
        }
        return builder;
    }
}
