package dev.outrigger.example.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;

/** Sends HTTP requests to a port of loopback. */
final class Http {

    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Timeouts.WAIT)
            .build();

    private Http() {}

    static HttpResponse<String> get(int port, String path) {
        return send(request(port, path).GET());
    }

    static HttpResponse<String> post(int port, String path, String json) {
        return send(request(port, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    /** Returns the status of an answer, or 0 if there is none. */
    static int status(int port, String path) {
        try {
            return get(port, path).statusCode();
        } catch (UncheckedIOException e) {
            return 0;
        }
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Timeouts.WAIT);
    }

    /** Reads a body as text, without the line feed at the end of a JSON document. */
    private static BodySubscriber<String> withoutLineFeed() {
        return BodySubscribers.mapping(BodySubscribers.ofString(UTF_8), text -> text.replaceFirst("}\n$", "}"));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return CLIENT.send(request.build(), answer -> withoutLineFeed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
