package dev.outrigger.example.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One Prometheus with native histograms scrapes one registry from client_java's own server, and from the sidecar with and without protobuf. */
@Tag("slow")
final class NativeHistogramTest {

    private static final Pattern ONE_VALUE = Pattern.compile("\"value\":\\[[0-9.]+,\"([^\"]+)\"\\]\\}\\]");

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final CollectorRegistry simpleclient = new CollectorRegistry();
    private final int port = FreePorts.next();

    @TempDir
    private Path directory;

    @Test
    @SuppressWarnings("try") // Prometheus is asked by its port.
    void prometheusComputesTheSameQuantileAsFromTheServerOfClientJava() throws Exception {
        Histogram latency =
                Histogram.builder().name("latency_seconds").nativeOnly().register(registry);
        for (int millis = 1; millis <= 1_000; millis++) {
            latency.observe(millis / 1_000.0);
        }
        io.prometheus.client.Histogram.build("old_seconds", "Old.")
                .buckets(1, 2)
                .register(simpleclient)
                .observe(1.5);

        try (HTTPServer theirs = HTTPServer.builder()
                        .inetAddress(InetAddress.getLoopbackAddress())
                        .port(0)
                        .registry(registry)
                        .buildAndStart();
                OpsSidecar protobuf =
                        sidecar().metricsFeature(MetricsFeature.PROTOBUF).start();
                OpsSidecar text = sidecar().start();
                Running prometheus = prometheus(job("theirs", theirs.getPort())
                        + job("protobuf", protobuf.address().getPort())
                        + job("text", text.address().getPort()))) {
            double expected = value("histogram_quantile(0.9, latency_seconds{job='theirs'})");
            double quantile = value("histogram_quantile(0.9, latency_seconds{job='protobuf'})");
            System.out.println("0.9 quantile: " + quantile + " from the sidecar, " + expected + " from client_java");
            assertThat(quantile).isEqualTo(expected).isCloseTo(0.9, withinPercentage(3));
            assertThat(value("histogram_quantile(0.9, latency_seconds_bucket{job='text'})"))
                    .isNaN();

            assertThat(value("histogram_quantile(0.5, old_seconds_bucket{job='protobuf'})"))
                    .isEqualTo(1.5);
            for (String names : List.of("old_.*", "java_lang_.*", "outrigger_ready", "outrigger_lifecycle")) {
                String count = "count({__name__=~'" + names + "',job='%s'})";
                assertThat(value(count.formatted("protobuf"))).as(names).isEqualTo(value(count.formatted("text")));
            }
            assertThat(value("sum(outrigger_scrape_errors_total)")).isZero();
        }
    }

    private OpsSidecarBuilder sidecar() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .metrics(PrometheusSource.of(registry))
                .metrics(SimpleclientSource.of(simpleclient))
                .metrics(JmxSource.of("java.lang:type=Memory"));
    }

    private static String job(String name, int port) {
        return "  - {job_name: %s, static_configs: [{targets: ['127.0.0.1:%d']}]}\n".formatted(name, port);
    }

    private Running prometheus(String jobs) throws IOException {
        Path file = Files.writeString(
                directory.resolve("prometheus.yml"), "global: {scrape_interval: 2s}\nscrape_configs:\n" + jobs);
        return Running.start(
                directory,
                "prometheus",
                List.of(
                        Programs.path("prometheus"),
                        "--enable-feature=native-histograms",
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=127.0.0.1:" + port));
    }

    /** Waits until a query has exactly one value. */
    private double value(String query) {
        return await(query)
                .ignoreExceptions()
                .until(() -> query(query), OptionalDouble::isPresent)
                .orElseThrow();
    }

    private OptionalDouble query(String query) throws IOException {
        URI address = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        try (InputStream in = address.toURL().openStream()) {
            Matcher value = ONE_VALUE.matcher(new String(in.readAllBytes(), UTF_8));
            return value.find() ? OptionalDouble.of(Double.parseDouble(value.group(1))) : OptionalDouble.empty();
        }
    }
}
