package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Timeouts;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The clients of the host, or a leak, have used up the file descriptors of the process. */
@EnabledOnOs(OS.LINUX) // It lowers the limit of descriptors with sh.
@Tag("integration")
class FewDescriptorsTest {

    private static final List<String> PROBES =
            List.of("/livez", "/ready?verbose", "/health", "/health/quick", "/startup", "/ping");

    @TempDir
    private Path directory;

    private Process node;

    @AfterEach
    void stop() throws InterruptedException {
        node.destroyForcibly().waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Nobody has asked the node before, so the probes need their classes for the first time. */
    @Test
    void probesAreAnsweredWithoutAFreeDescriptor() throws Exception {
        TestCertificates certificates = TestCertificates.get();
        Files.writeString(directory.resolve("tls.crt"), certificates.chain("server"));
        Files.writeString(directory.resolve("tls.key"), certificates.key("server"));
        String[] ports = awaitLine(start(), "used up ").split(" ", -1);
        InetSocketAddress plain = new InetSocketAddress("127.0.0.1", Integer.parseInt(ports[0]));

        for (int i = 0; i < 5; i++) {
            for (String path : PROBES) {
                assertThat(ask(RawClient.from("127.0.0.1", plain), path))
                        .as(path)
                        .startsWith("HTTP/1.1 200 OK");
            }
        }
        for (String feature :
                List.of("/", "/?verbose", "/page/main.js", "/api/v1/status", "/metrics", "/admin/clients")) {
            assertThat(ask(RawClient.from("127.0.0.1", plain), feature))
                    .as(feature)
                    .startsWith("HTTP/1.1 200 OK");
        }
        SSLSocketFactory tls = certificates.clientWithoutCertificate().getSocketFactory();
        assertThat(ask(new RawClient(tls.createSocket("127.0.0.1", Integer.parseInt(ports[1]))), "/livez"))
                .startsWith("HTTP/1.1 200 OK");

        List<RawClient> keptAlive = new ArrayList<>();
        try {
            for (int i = 0; i < 40; i++) { // More than there are spare descriptors.
                RawClient client = RawClient.from("127.0.0.1", plain);
                keptAlive.add(client);
                assertThat(client.send("GET /livez HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("\r\n"))
                        .startsWith("HTTP/1.1 200 OK");
            }
        } finally {
            keptAlive.forEach(RawClient::close);
        }
    }

    /** Starts the node, and returns the file with its output. */
    private Path start() throws IOException {
        Path log = directory.resolve("log");
        List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n 400 && exec \"$@\"", "sh"));
        command.addAll(ChildJvm.of(Node.class, directory)
                .options("-XX:TieredStopAtLevel=1")
                .classPath(classPathOfJars(directory))
                .command());
        node = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return log;
    }

    /** A jar stays open, while each class of a directory needs a descriptor. */
    static String classPathOfJars(Path directory) {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            String jar = entry;
            if (Files.isDirectory(Path.of(entry))) {
                jar = directory.resolve(jars.size() + ".jar").toString();
                ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
                assertThat(tool.run(System.out, System.err, "cf0", jar, "-C", entry, "."))
                        .isZero();
            }
            jars.add(jar);
        }
        return String.join(File.pathSeparator, jars);
    }

    private static String ask(RawClient client, String path) {
        try (client) {
            return client.send("GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n")
                    .readToEnd();
        }
    }

    /** Waits for a line, and returns what follows its start. */
    private static String awaitLine(Path log, String start) {
        return await(start)
                .until(
                        () -> Files.readString(log)
                                .lines()
                                .filter(line -> line.startsWith(start))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .substring(start.length());
    }

    /** A node that opens files right after its start, until it cannot open another one. */
    static final class Node {

        private Node() {}

        public static void main(String[] args) throws IOException {
            List<InputStream> files = new ArrayList<>();
            try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", 0)
                    .drainDelay(Duration.ZERO)
                    .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                    .listener(Listener.on("127.0.0.1", 0)
                            .tls(Tls.pem(Path.of(args[0], "tls.crt"), Path.of(args[0], "tls.key"))))
                    .start()) {
                String ports = sidecar.address().getPort() + " "
                        + ((InetSocketAddress) sidecar.addresses().get(1)).getPort();
                try {
                    while (true) {
                        files.add(new FileInputStream("/dev/null"));
                    }
                } catch (IOException e) {
                    System.out.println("used up " + ports);
                }
                System.in.read();
            }
        }
    }
}
