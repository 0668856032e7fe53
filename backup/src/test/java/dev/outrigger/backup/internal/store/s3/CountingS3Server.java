package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An S3 server that takes multipart uploads, counts their bytes, and keeps no content. Refuses more parts than it allows. */
final class CountingS3Server implements AutoCloseable {

    private static final String TOKEN = "x-amz-meta-" + S3ConditionalWrites.TOKEN_METADATA_KEY;
    private static final Pattern PART = Pattern.compile("partNumber=(\\d+)");

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int maxParts;
    private final Map<String, Upload> uploads = new ConcurrentHashMap<>();
    private final Map<String, Upload> objects = new ConcurrentHashMap<>();

    /**
     * An upload.
     *
     * @param token in the metadata of the object
     * @param parts the length of each part by its number
     */
    record Upload(String token, Map<Integer, Long> parts) {

        long bytes() {
            return parts.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private CountingS3Server(HttpServer server, int maxParts) {
        this.server = server;
        this.maxParts = maxParts;
    }

    static CountingS3Server start(int maxParts) throws IOException {
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        CountingS3Server server = new CountingS3Server(http, maxParts);
        http.createContext("/", server::handle);
        http.setExecutor(server.threads);
        http.start();
        return server;
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Returns the completed objects by their paths. */
    Map<String, Upload> objects() {
        return Map.copyOf(objects);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            long bytes = discard(exchange.getRequestBody());
            String path = exchange.getRequestURI().getPath();
            String query = String.valueOf(exchange.getRequestURI().getRawQuery());
            switch (exchange.getRequestMethod()) {
                case "POST" -> {
                    if (query.contains("uploadId=")) {
                        objects.put(path, uploads.get(path));
                        respond(
                                exchange,
                                "<CompleteMultipartUploadResult><ETag>e</ETag></CompleteMultipartUploadResult>");
                    } else {
                        String token = exchange.getRequestHeaders().getFirst(TOKEN);
                        uploads.put(path, new Upload(token, new ConcurrentHashMap<>()));
                        respond(
                                exchange,
                                "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
                    }
                }
                case "PUT" -> addPart(exchange, uploads.get(path), query, bytes);
                case "HEAD" -> head(exchange, path);
                default -> exchange.sendResponseHeaders(501, -1);
            }
        }
    }

    private static long discard(InputStream in) throws IOException {
        byte[] buffer = new byte[64 << 10];
        long bytes = 0;
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            bytes += read;
        }
        return bytes;
    }

    private void addPart(HttpExchange exchange, Upload upload, String query, long bytes) throws IOException {
        Matcher part = PART.matcher(query);
        if (!part.find() || Integer.parseInt(part.group(1)) > maxParts) {
            exchange.sendResponseHeaders(400, -1);
            return;
        }
        upload.parts().put(Integer.valueOf(part.group(1)), bytes);
        exchange.getResponseHeaders().set("ETag", "\"" + part.group(1) + "\"");
        exchange.sendResponseHeaders(200, -1);
    }

    private void head(HttpExchange exchange, String path) throws IOException {
        Upload object = objects.get(path);
        if (object == null) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        exchange.getResponseHeaders().set("ETag", "\"e\"");
        exchange.getResponseHeaders().set(TOKEN, object.token());
        exchange.getResponseHeaders().set("Content-Length", String.valueOf(object.bytes()));
        exchange.sendResponseHeaders(200, -1);
    }

    private static void respond(HttpExchange exchange, String xml) throws IOException {
        byte[] body = xml.getBytes(UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
