package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.util.Arrays;
import java.util.Optional;

/**
 * Sends HTTP/1.1 requests to a port of loopback. Headers are given as a name and a value each.
 *
 * <p>All methods but {@link #sendVerbatim} remove the line feed at the end of a JSON answer, so that expected texts need not repeat it.
 */
public final class Http {

    private static final String JSON = "application/json";
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Timeouts.WAIT)
            .build();

    private Http() {}

    public static HttpResponse<String> get(int port, String path, String... headers) {
        return send(port, "GET", path, "", headers);
    }

    public static HttpResponse<String> post(int port, String path, String json) {
        return send(port, "POST", path, json, jsonHeaders());
    }

    /** Returns the status of an answer, or 0 if there is none. */
    public static int status(int port, String path) {
        try {
            return get(port, path).statusCode();
        } catch (UncheckedIOException e) {
            return 0;
        }
    }

    public static HttpResponse<String> send(int port, String method, String path, String body, String... headers) {
        return exchange(request(port, method, path, body, headers), Http::withoutLineFeed);
    }

    /** Sends a request, and returns the answer exactly as the server wrote it. */
    public static HttpResponse<String> sendVerbatim(
            int port, String method, String path, String body, String... headers) {
        return exchange(request(port, method, path, body, headers), BodyHandlers.ofString());
    }

    /** Returns these headers and the {@code Content-Type} of a JSON body. */
    public static String[] jsonHeaders(String... others) {
        String[] all = Arrays.copyOf(others, others.length + 2);
        all[others.length] = "Content-Type";
        all[others.length + 1] = JSON;
        return all;
    }

    private static HttpRequest request(int port, String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Timeouts.WAIT)
                .method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return request.build();
    }

    private static HttpResponse<String> exchange(HttpRequest request, BodyHandler<String> reader) {
        try {
            return CLIENT.send(request, reader);
        } catch (IOException e) {
            throw new UncheckedIOException(request.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static BodySubscriber<String> withoutLineFeed(ResponseInfo answer) {
        boolean json = answer.headers().firstValue("Content-Type").equals(Optional.of(JSON));
        return BodySubscribers.mapping(
                BodySubscribers.ofString(UTF_8), text -> json ? text.replaceFirst("}\n$", "}") : text);
    }
}
