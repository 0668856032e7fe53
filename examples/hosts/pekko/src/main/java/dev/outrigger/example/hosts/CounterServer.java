package dev.outrigger.example.hosts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;

/** The port for clients. {@code POST /NAME} increments a counter, {@code GET /NAME} reads it, and {@code GET /} tells whether the member is up. */
final class CounterServer implements AutoCloseable {

    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,64}");
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final ActorSystem<?> system;
    private final ActorRef<Counter.Request> region;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(16);

    CounterServer(ActorSystem<?> system, ActorRef<Counter.Request> region) throws IOException {
        this.system = system;
        this.region = region;
        this.server = HttpServer.create();
    }

    void start(int port) throws IOException {
        server.bind(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    @Override
    public void close() {
        server.stop(1);
        threads.shutdownNow();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().substring(1);
        if (name.isEmpty()) {
            MemberStatus status = Cluster.get(system).selfMember().status();
            respond(exchange, status.equals(MemberStatus.up()) ? 200 : 503, status);
        } else if (NAME.matcher(name).matches()) {
            try {
                respond(exchange, 200, ask(name, exchange.getRequestMethod().equals("POST")));
            } catch (CompletionException e) {
                respond(exchange, 503, "The counter does not answer.");
            }
        } else {
            respond(exchange, 404, "The name of a counter must match " + NAME + ".");
        }
    }

    private long ask(String name, boolean increment) {
        return AskPattern.<Counter.Request, Long>ask(
                        region, replyTo -> new Counter.Request(name, increment, replyTo), TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join();
    }

    private static void respond(HttpExchange exchange, int status, Object text) throws IOException {
        try (exchange) {
            byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
