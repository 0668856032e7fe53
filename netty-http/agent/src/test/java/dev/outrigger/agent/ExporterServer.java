package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;

/** A sidecar as {@link ExporterHttp} makes it. It always listens on loopback, whatever the address in the settings is. */
final class ExporterServer implements AutoCloseable {

    static final String SERIES = "queue_length 7";
    static final String MESSAGE = "The disk is full";

    private static final Map<String, String> ENVIRONMENT = Map.of("USER_NAME", "prom", "SECRET", "from-variable\n");

    private final OpsSidecar sidecar;

    /** A response: its status, and all of its text. */
    record Reply(int status, String text) {}

    private ExporterServer(OpsSidecar sidecar) {
        this.sidecar = sidecar;
    }

    /** Starts a sidecar. A setting is {@code name=value}. */
    static ExporterServer start(String yaml, String... settings) {
        return new ExporterServer(builder(yaml, settings).start());
    }

    static List<String> warnings(String yaml) {
        YamlDocument document = document(yaml);
        ExporterHttp.read(document.root(), ENVIRONMENT);
        return document.warnings();
    }

    static YamlDocument document(String yaml) {
        return new YamlDocument("a.yml", yaml.getBytes(UTF_8));
    }

    private static OpsSidecarBuilder builder(String yaml, String... pairs) {
        Map<String, String> values = new HashMap<>(Map.of("address", "127.0.0.1", "port", "0"));
        for (String pair : pairs) {
            values.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        }
        Settings settings = Settings.of(values, List.of("exporter-names", "explain-rules", "maintenance"));
        OpsSidecarBuilder builder = OpsSidecar.builder("node")
                .settings(settings)
                .drainDelay(Duration.ZERO)
                .check("disk", CheckOptions.readiness(), () -> HealthResult.unhealthy(MESSAGE))
                .metrics(MetricsSource.of("queue", List.of(MetricFamily.gauge("queue_length", "Items.", () -> 7))));
        ExporterHttp.read(document(yaml).root(), ENVIRONMENT)
                .applyTo(
                        builder,
                        settings,
                        JmxSource.of("*:*").withRules(JmxRules.builder().build()));
        return builder.listen("127.0.0.1", 0);
    }

    static String basic(String credentials) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    int port() {
        return sidecar.address().getPort();
    }

    Reply get(String target, String... headers) throws IOException {
        return send("GET", target, headers);
    }

    Reply send(String method, String target, String... headers) throws IOException {
        return read(open(SocketFactory.getDefault(), method, target, headers));
    }

    /** Sends a request as it is written, which an HTTP client would not do. */
    Socket open(SocketFactory sockets, String method, String target, String... headers) throws IOException {
        Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port());
        write(socket, method, target, headers);
        return socket;
    }

    static void write(Socket socket, String method, String target, String... headers) throws IOException {
        socket.setSoTimeout(Timeouts.WAIT_MILLIS);
        StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.0\r\n");
        List.of(headers).forEach(header -> request.append(header).append("\r\n"));
        socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
    }

    static Reply read(Socket socket) throws IOException {
        try (socket) {
            String text = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (text.isEmpty()) {
                throw new IOException("closed without an answer");
            }
            return new Reply(Integer.parseInt(text.substring(9, 12)), text);
        }
    }

    @Override
    public void close() {
        sidecar.close();
    }
}
