package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Serves a directory as the bucket {@code backups} on loopback, and records all requests. */
final class FakeBucket implements AutoCloseable {

    final List<String> methods = new CopyOnWriteArrayList<>();
    final Set<String> authorizations = ConcurrentHashMap.newKeySet();

    /** The codes of the errors with which it refuses to return objects, by their keys. */
    final Map<String, String> refusals = new ConcurrentHashMap<>();

    /** Until when all objects are locked. */
    volatile Optional<Instant> lockedUntil = Optional.empty();

    /** Runs before a GET looks for its object. */
    volatile Hook beforeGet = key -> {};

    /** Further requests in the same second get 503 SlowDown, and are only counted. */
    volatile int requestsPerSecond = Integer.MAX_VALUE;

    /** While it holds, all requests get that answer. */
    volatile BooleanSupplier isThrottling = () -> false;

    final AtomicInteger throttled = new AtomicInteger();

    // Used by the one thread of the server.
    private long second;
    private int requestsInSecond;

    private final Path root;
    private final HttpServer server;

    interface Hook {
        void run(String key) throws IOException;
    }

    FakeBucket(Path root) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        this.root = root;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/backups", this::answer);
        server.start();
    }

    /** Has the name of a host, for which the SDK would make the bucket a part of that name. */
    String endpoint() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (isOverLimit() || isThrottling.getAsBoolean()) {
                throttle(exchange);
                return;
            }
            methods.add(exchange.getRequestMethod());
            authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
            String key = exchange.getRequestURI().getPath().replaceFirst("/backups/?", "");
            if (!key.isEmpty() && exchange.getRequestMethod().equals("GET")) {
                beforeGet.run(key);
            }
            Path file = root.resolve(key);
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            if (key.isEmpty()) {
                send(
                        exchange,
                        200,
                        listing(exchange.getRequestURI().getQuery().replaceFirst(".*prefix=([^&]*).*|.*", "$1")));
            } else if (!Files.isRegularFile(file)) {
                exchange.sendResponseHeaders(404, -1);
            } else if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders().set("Content-Length", Long.toString(Files.size(file)));
                if ("InvalidObjectState".equals(refusals.get(key))) {
                    exchange.getResponseHeaders().set("x-amz-storage-class", "GLACIER");
                }
                lockedUntil.ifPresent(until -> {
                    exchange.getResponseHeaders().set("x-amz-object-lock-mode", "COMPLIANCE");
                    exchange.getResponseHeaders().set("x-amz-object-lock-retain-until-date", until.toString());
                });
                exchange.sendResponseHeaders(200, -1);
            } else if (refusals.containsKey(key)) {
                send(exchange, 403, "<Error><Code>" + refusals.get(key) + "</Code></Error>");
            } else {
                exchange.sendResponseHeaders(200, Files.size(file));
                Files.copy(file, exchange.getResponseBody());
            }
        }
    }

    private boolean isOverLimit() {
        long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        requestsInSecond = now == second ? requestsInSecond + 1 : 1;
        second = now;
        return requestsInSecond > requestsPerSecond;
    }

    private void throttle(HttpExchange exchange) throws IOException {
        throttled.incrementAndGet();
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(503, -1);
        } else {
            send(exchange, 503, "<Error><Code>SlowDown</Code></Error>");
        }
    }

    private String listing(String prefix) throws IOException {
        StringBuilder xml = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
        List<String> keys = TestBackups.tree(root).stream()
                .filter(key -> key.startsWith(prefix))
                .toList();
        for (String key : keys) {
            if (key.indexOf('/', prefix.length()) < 0) {
                xml.append("<Contents><Key>%s</Key><Size>%d</Size><ETag>\"1\"</ETag></Contents>"
                        .formatted(key, Files.size(root.resolve(key))));
            }
        }
        keys.stream()
                .map(key -> key.substring(0, key.indexOf('/', prefix.length()) + 1))
                .filter(below -> !below.isEmpty())
                .distinct()
                .forEach(below -> xml.append("<CommonPrefixes><Prefix>" + below + "</Prefix></CommonPrefixes>"));
        return xml + "</ListBucketResult>";
    }

    private static void send(HttpExchange exchange, int status, String xml) throws IOException {
        byte[] body = xml.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
