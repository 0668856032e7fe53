package dev.outrigger.netty;

import dev.outrigger.testing.Http;
import java.net.http.HttpResponse;

/** Sends requests to a sidecar through {@link Http}. */
final class SidecarClient {

    private SidecarClient() {}

    static HttpResponse<String> get(OpsSidecar sidecar, String path, String... headers) {
        return send(sidecar, "GET", path, headers);
    }

    static HttpResponse<String> send(OpsSidecar sidecar, String method, String path, String... headers) {
        return Http.send(sidecar.address().getPort(), method, path, "", headers);
    }

    static HttpResponse<String> sendJson(
            OpsSidecar sidecar, String method, String path, String json, String... headers) {
        return Http.send(sidecar.address().getPort(), method, path, json, Http.jsonHeaders(headers));
    }

    static int statusCode(OpsSidecar sidecar, String path) {
        return get(sidecar, path).statusCode();
    }
}
