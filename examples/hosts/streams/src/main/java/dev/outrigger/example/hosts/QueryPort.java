package dev.outrigger.example.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Set;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.HostInfo;

/** Serves {@code GET /counts/WORD}. It redirects to the instance that has the word, so an instance without tasks is of use too. */
final class QueryPort {

    private static final String PATH = "/counts/";
    private static final Answer UNAVAILABLE = new Answer(503, "The word has no running task.");

    private final KafkaStreams streams;
    private final HostInfo self;

    private record Answer(int status, String text) {}

    private QueryPort(KafkaStreams streams, HostInfo self) {
        this.streams = streams;
        this.self = self;
    }

    /** Listens until the JVM ends. */
    static void start(KafkaStreams streams, String address) throws IOException {
        HostInfo self = HostInfo.buildFromEndpoint(address);
        HttpServer server = HttpServer.create(new InetSocketAddress(self.host(), self.port()), 0);
        server.createContext(PATH, new QueryPort(streams, self)::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = answer(exchange.getRequestURI().getPath().substring(PATH.length()));
            if (answer.status() == 307) {
                exchange.getResponseHeaders()
                        .set(
                                "Location",
                                answer.text() + exchange.getRequestURI().getRawPath());
            }
            byte[] body = answer.text().getBytes(UTF_8);
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer answer(String word) {
        try {
            KeyQueryMetadata place = streams.queryMetadataForKey(WordCounts.STORE, word, new StringSerializer());
            if (place == null || place.activeHost().equals(HostInfo.unavailable())) {
                return UNAVAILABLE;
            }
            HostInfo owner = place.activeHost();
            if (!owner.equals(self)) {
                return new Answer(307, "http://" + owner.host() + ":" + owner.port());
            }
            return runs(place.partition()) ? count(word, place.partition()) : UNAVAILABLE;
        } catch (StreamsException | IllegalStateException e) { // The client or the store is not open.
            return UNAVAILABLE;
        }
    }

    /** A query that requires an active task would fail for all tasks of a thread while the thread restores one of them. */
    private boolean runs(int partition) {
        return streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .anyMatch(task -> task.taskId().partition() == partition);
    }

    private Answer count(String word, int partition) {
        QueryResult<Long> count = streams.query(StateQueryRequest.inStore(WordCounts.STORE)
                        .withQuery(KeyQuery.<String, Long>withKey(word))
                        .withPartitions(Set.of(partition)))
                .getPartitionResults()
                .get(partition);
        if (count.isFailure()) {
            return UNAVAILABLE;
        }
        return new Answer(
                200, count.getResult() == null ? "0" : count.getResult().toString());
    }
}
