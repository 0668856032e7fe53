package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus, set up for jmx_exporter, scrapes a JVM that has the agent with the exporter's argument. */
@Tag("slow")
@SuppressWarnings("InlineFormatString") // The two files would hide the steps of the test.
final class ExporterPrometheusTest {

    private static final String FILE = """
            httpServer:
              metrics:
                path: /jmx
              ssl:
                mutualTLS: true
                keyStore: {filename: %1$s, password: %3$s}
                trustStore: {filename: %2$s, password: %3$s}
                certificate: {alias: server}
              authentication:
                basic:
                  username: prometheus
                  algorithm: PBKDF2WithHmacSHA512
                  salt: pepper
                  passwordHash: "9baa55a3b9624f977ceef84550378cf3d37b583927618f564afb326a79416269\\
                    d7e490077b81d4d952c340fea4528b67d6d2766f5cfc5e711191c9f599af6548"
            rules:
              - pattern: 'java.lang<type=Threading><>ThreadCount'
                name: product_threads
                type: GAUGE
            """;

    private static final String JOB = """
              - job_name: %1$s
                scheme: https
                metrics_path: /jmx
                basic_auth: {username: prometheus, password: %1$s}
                tls_config: {ca_file: %2$s, cert_file: %3$s, key_file: %4$s}
                static_configs: [{targets: ['127.0.0.1:%5$s']}]
            """;

    private final int agentPort = FreePorts.next();
    private final int prometheusPort = FreePorts.next();

    @TempDir
    private Path directory;

    /** A product that does nothing. */
    static final class Product {

        private Product() {}

        public static void main(String[] args) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    @Test
    void prometheusScrapesThroughTlsAndBasicAuthentication() throws Exception {
        String program = Programs.path("prometheus");
        KeyStores stores = new KeyStores(directory, "server", "client");
        try (Running product = startProduct(stores);
                Running prometheus = startPrometheus(program, stores)) {
            for (String query : List.of(
                    "up{job='secret'} == 1",
                    "product_threads > 0",
                    "jvm_threads_current > 0",
                    "up{job='wrong'} == 0")) {
                await(query)
                        .untilAsserted(() -> assertThat(query(query))
                                .as(() -> product.output() + prometheus.output())
                                .contains("\"value\""));
            }
            assertThat(Answer.of(prometheusPort, "/api/v1/targets").body()).contains("401 Unauthorized");
        }
    }

    private String query(String query) throws IOException {
        return Answer.of(prometheusPort, "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .body();
    }

    private Running startProduct(KeyStores stores) throws Exception {
        Path file = Files.writeString(
                directory.resolve("exporter.yml"),
                FILE.formatted(stores.all(), stores.trusting("client", "PKCS12"), KeyStores.PASSWORD));
        // The jar of the agent is built after the tests, so this one only names the class.
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Launcher.class.getName());
        Path jar = directory.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        Running product = Running.start(
                directory,
                "product",
                ChildJvm.of(Product.class)
                        .options("-javaagent:" + jar + "=127.0.0.1:" + agentPort + ":" + file)
                        .command());
        await("the agent").until(() -> FreePorts.accepts(agentPort) || !product.isAlive());
        assertThat(product.isAlive()).as(product.output()).isTrue();
        return product;
    }

    /** The name of each job is its password. */
    private Running startPrometheus(String program, KeyStores stores) throws Exception {
        StringBuilder configuration = new StringBuilder("global: {scrape_interval: 2s}\nscrape_configs:\n");
        for (String password : List.of("secret", "wrong")) {
            configuration.append(JOB.formatted(
                    password,
                    stores.pemCertificate("server"),
                    stores.pemCertificate("client"),
                    stores.pemKey("client"),
                    agentPort));
        }
        return Running.start(
                directory,
                "prometheus",
                List.of(
                        program,
                        "--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), configuration),
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=127.0.0.1:" + prometheusPort));
    }
}
