package dev.outrigger.example.bench.watched;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** The process of a {@link WatchedNode}, and its clients. Used by one thread. */
final class NodeProcess {

    /** What Prometheus 2 sends by default. */
    private static final String ACCEPT = "application/openmetrics-text;version=1.0.0,"
            + "application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

    private final Server server;
    private final Process process;
    private final int port;
    private final ThreadTimes times;
    private byte[] lastScrape = new byte[0];

    private NodeProcess(Server server, Process process, int port) {
        this.server = server;
        this.process = process;
        this.port = port;
        this.times = new ThreadTimes(process.pid());
    }

    /** Starts a JVM with default options, which ends with this one. Returns when its server listens. */
    static NodeProcess start(Server server) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Dslf4j.internal.verbosity=ERROR",
                        WatchedNode.class.getName(),
                        server.name())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new NodeProcess(
                server, process, Integer.parseInt(process.inputReader(US_ASCII).readLine()));
    }

    Server server() {
        return server;
    }

    ThreadTimes times() {
        return times;
    }

    void changeValues() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    /** Sends a probe on a new connection. The sidecar gets that of a load balancer and that of an orchestrator in turn. */
    void probe(int turn) throws IOException {
        String path = server == Server.CLIENT_JAVA ? "/-/healthy" : turn % 2 == 0 ? "/health/quick" : "/ready";
        String request = "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nUser-Agent: kube-probe/1.31\r\n"
                + "Accept: */*\r\nConnection: close\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            if (!response.startsWith("HTTP/1.1 200")) {
                throw new IOException(server + " answers " + path + " with " + response + " (expected: 200)");
            }
        }
    }

    /** Scrapes as Prometheus does: with compression, on a connection that the client keeps. */
    void scrape(HttpClient client) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
                .header("Accept", ACCEPT)
                .header("Accept-Encoding", "gzip")
                .header("X-Prometheus-Scrape-Timeout-Seconds", "10")
                .build();
        HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException(server + " answers a scrape with " + response.statusCode() + " (expected: 200)");
        }
        lastScrape = response.body();
    }

    /** Returns the size of the last scrape, or nothing if there was none. */
    String describeLastScrape() throws IOException {
        if (lastScrape.length == 0) {
            return "";
        }
        try (BufferedReader text = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(new ByteArrayInputStream(lastScrape)), US_ASCII))) {
            return "; a scrape has " + text.lines().count() + " lines in " + lastScrape.length + " bytes";
        }
    }
}
