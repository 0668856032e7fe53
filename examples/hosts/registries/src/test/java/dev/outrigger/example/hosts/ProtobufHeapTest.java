package dev.outrigger.example.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.ChildJvm;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.expositionformats.PrometheusProtobufWriter;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** 3,000 timers of Micrometer with one name are one message of the protobuf format. */
class ProtobufHeapTest {

    @Test
    void twoHundredThousandBucketsAreServedWith48MebibytesOfHeap() throws Exception {
        HistogramSnapshot histogram = (HistogramSnapshot)
                Node.timers().getPrometheusRegistry().scrape().get(0);
        assertThat(histogram.getDataPoints().stream()
                        .mapToInt(point -> point.getClassicBuckets().size())
                        .sum())
                .isEqualTo(207_000);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        new PrometheusProtobufWriter().write(expected, MetricSnapshots.of(histogram));

        Process node = ChildJvm.of(Node.class)
                .options("-Xmx48m", "-XX:+ExitOnOutOfMemoryError")
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        try {
            String url = node.inputReader(UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("http://"))
                    .findFirst()
                    .orElseThrow();
            for (int i = 0; i < 5; i++) {
                assertThat(scrape(url).indexOf(expected.toString(StandardCharsets.ISO_8859_1)))
                        .as("the position of client_java's message")
                        .isPositive();
            }
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private static String scrape(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setRequestProperty("Accept", PrometheusProtobufWriter.CONTENT_TYPE);
        connection.setRequestProperty("X-Prometheus-Scrape-Timeout-Seconds", "60");
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    /** Prints the URL of its metrics, and ends with its input. */
    static final class Node {

        private Node() {}

        public static void main(String[] arguments) throws IOException {
            try (OpsSidecar sidecar = OpsSidecar.builder("timers")
                    .listen("127.0.0.1", 0)
                    .metrics(PrometheusSource.of(timers().getPrometheusRegistry()))
                    .metricsFeature(MetricsFeature.PROTOBUF)
                    .start()) {
                System.out.println("http://127.0.0.1:" + sidecar.address().getPort() + "/metrics");
                System.in.readAllBytes();
            }
        }

        static PrometheusMeterRegistry timers() {
            PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            for (int i = 0; i < 3_000; i++) {
                Timer.builder("requests")
                        .description("Requests.")
                        .tag("uri", "/tables/" + i)
                        .publishPercentileHistogram()
                        .register(meters)
                        .record(Duration.ofMillis(i));
            }
            return meters;
        }
    }
}
