package dev.outrigger.netty;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Response;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.util.Arrays;
import java.util.Optional;

/** Sends requests to a sidecar with the JDK's HTTP client. */
final class SidecarClient {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private SidecarClient() {}

    static HttpResponse<String> get(OpsSidecar sidecar, String path, String... headers) {
        return send(sidecar, "GET", path, headers);
    }

    static HttpResponse<String> send(OpsSidecar sidecar, String method, String path, String... headers) {
        return send(sidecar, method, path, BodyPublishers.noBody(), headers);
    }

    static HttpResponse<String> sendJson(
            OpsSidecar sidecar, String method, String path, String json, String... headers) {
        String[] allHeaders = Arrays.copyOf(headers, headers.length + 2);
        allHeaders[headers.length] = "Content-Type";
        allHeaders[headers.length + 1] = "application/json";
        return send(sidecar, method, path, BodyPublishers.ofString(json), allHeaders);
    }

    private static HttpResponse<String> send(
            OpsSidecar sidecar, String method, String path, BodyPublisher body, String... headers) {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.address().getPort() + path);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).timeout(Timeouts.WAIT).method(method, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return CLIENT.send(request.build(), SidecarClient::read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a body as text, without the line feed at the end of a JSON document. */
    private static BodySubscriber<String> read(ResponseInfo response) {
        boolean json = response.headers().firstValue("Content-Type").equals(Optional.of(Response.JSON));
        return BodySubscribers.mapping(
                BodySubscribers.ofString(UTF_8), text -> json ? text.replaceFirst("}\n$", "}") : text);
    }

    static int statusCode(OpsSidecar sidecar, String path) {
        return get(sidecar, path).statusCode();
    }
}
