package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads every route of a sidecar's OpenAPI document, without credentials.
 *
 * @param source the loopback address from which it connects
 * @param header a line to add to each request, or the empty text
 */
record RouteReader(String source, int port, String header) {

    private static final Pattern PATH_OR_METHOD =
            Pattern.compile("(?m)^  ['\"]?(/\\S*?)['\"]?:$|^    (get|post|put|delete):$");
    private static final Pattern PARAMETER = Pattern.compile("\\{[^}]+}");

    /** The event stream of a job that waits has no end, but begins with all that has happened. */
    private static final int STREAM_MILLIS = 150;

    /** Returns the routes, each as method and path. */
    List<String> routes() {
        List<String> routes = new ArrayList<>();
        String path = "";
        for (Matcher line = PATH_OR_METHOD.matcher(send("GET /openapi.yaml")); line.find(); ) {
            if (line.group(1) != null) {
                path = line.group(1);
            } else {
                routes.add(line.group(2).toUpperCase(Locale.ROOT) + " " + path);
            }
        }
        assertThat(routes).contains("GET /ready", "GET /api/v1/status");
        return routes;
    }

    /** Returns the answer to each GET route, with each of the values for its path parameters, and with each query. */
    Map<String, String> readAll(List<String> values, List<String> queries) {
        Map<String, String> answers = new LinkedHashMap<>();
        routes().stream()
                .filter(route -> route.startsWith("GET "))
                .flatMap(route -> values.stream().map(value -> withParameters(route, value)))
                .distinct()
                .flatMap(route ->
                        Stream.concat(Stream.of(route), queries.stream().map(query -> route + "?" + query)))
                .forEach(request -> answers.put(request, send(request)));
        return answers;
    }

    static String withParameters(String route, String value) {
        return PARAMETER.matcher(route).replaceAll(value);
    }

    /** Sends a method and a target, and returns the whole answer. HTTP/1.0 has no chunks, which could split a word. */
    String send(String request) {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port, InetAddress.getByName(source), 0)) {
            socket.setSoTimeout(30_000);
            String head = request + " HTTP/1.0\r\nHost: localhost\r\nContent-Length: 0\r\n"
                    + (header.isEmpty() ? "" : header + "\r\n") + "\r\n";
            socket.getOutputStream().write(head.getBytes(UTF_8));
            answer.write(socket.getInputStream().read());
            if (request.contains("/events")) {
                socket.setSoTimeout(STREAM_MILLIS);
            }
            socket.getInputStream().transferTo(answer);
        } catch (SocketTimeoutException e) {
            assertThat(request).contains("/events");
        } catch (IOException e) {
            throw new UncheckedIOException(request, e);
        }
        return answer.toString(UTF_8);
    }
}
