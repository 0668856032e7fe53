package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.URI;

/** The answer to a request on loopback. Its status is 0 if nobody listens. */
record Answer(int status, String body) {

    static Answer of(int port, String path) throws IOException {
        return of(port, "GET", path, "");
    }

    static Answer of(int port, String method, String path, String json) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setRequestProperty("Accept", "*/*");
        try {
            if (!json.isEmpty()) {
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                connection.getOutputStream().write(json.getBytes(UTF_8));
            }
            int status = connection.getResponseCode();
            InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            return new Answer(status, new String(body.readAllBytes(), UTF_8));
        } catch (SocketException e) {
            return new Answer(0, "");
        } finally {
            connection.disconnect();
        }
    }
}
