package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.util.concurrent.CountDownLatch;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;

/** The agent under a security manager that grants it only what the manual calls necessary. */
@Tag("jar")
@EnabledForJreRange(max = JRE.JAVA_23)
class NarrowGrantsIT {

    private static final String POLICY = """
            grant codeBase "%s" { permission java.security.AllPermission; };
            grant {
              permission java.util.PropertyPermission "*", "read,write";
              permission java.lang.RuntimePermission "getenv.*";
              permission java.lang.RuntimePermission "modifyThread";
              permission java.lang.RuntimePermission "setContextClassLoader";
              permission java.lang.reflect.ReflectPermission "suppressAccessChecks";
              permission java.io.FilePermission "${rules}", "read";
              permission java.net.SocketPermission "localhost:1024-", "listen,accept";
              permission javax.management.MBeanServerPermission "findMBeanServer";
              permission javax.management.MBeanPermission "*", "queryNames,getMBeanInfo,getAttribute";
            };
            """;

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    /** Has an MBean that answers, and one that hangs. */
    public static final class Host {

        private Host() {}

        public interface Gauge {
            Object getValue() throws InterruptedException;
        }

        public static void main(String[] arguments) throws Exception {
            CountDownLatch never = new CountDownLatch(1);
            register("Count", () -> 7);
            register("Time", () -> new Timestamp(8_000)); // Its class has another loader than the agent.
            register("Hung", () -> {
                never.await();
                return 0;
            });
            never.await();
        }

        private static void register(String type, Gauge gauge) throws Exception {
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(new StandardMBean(gauge, Gauge.class), new ObjectName("host:type=" + type));
        }
    }

    private Running start(String grants, String options) throws IOException {
        URI classes = Path.of("target/test-classes").toUri();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Host.class.getName());
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classes.toString());
        Path jar = directory.resolve("host.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        Path policy = Files.writeString(directory.resolve("policy"), grants.formatted(classes));
        return Running.start(
                directory,
                "host",
                ChildJvm.java(
                        "-Djava.security.manager",
                        "-Djava.security.policy=" + policy,
                        "-Drules=" + directory.resolve("rules.yml"),
                        "-javaagent:" + System.getProperty("agent.jar") + "=" + options,
                        "-jar",
                        jar.toString()));
    }

    private String scrape() throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("X-Prometheus-Scrape-Timeout-Seconds", "1");
        connection.setRequestProperty("Connection", "close");
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    private void awaitSeries(Running host, String... series) {
        await().untilAsserted(() -> assertThat(host.output()).contains("the sidecar listens"));
        await().ignoreException(IOException.class).untilAsserted(() -> {
            assertThat(scrape()).as(host::output).contains(series);
            assertThat(host.output()).contains("host:type=Hung");
        });
    }

    @Test
    void theRulesOfAnExporterAreServedAndTheLogSaysWhatIsMissing() throws IOException {
        Path rules = Files.writeString(directory.resolve("rules.yml"), "includeObjectNames: ['host:*']");
        try (Running host = start(POLICY, "127.0.0.1:" + port + ":" + rules)) {
            awaitSeries(host, "host_Count_Value 7", "host_Time_Value 8", "jvm_memory_used_bytes");

            assertThat(host.output())
                    .containsOnlyOnce("The series process_* are missing")
                    .containsOnlyOnce("shutdownHooks")
                    .doesNotContain("getClassLoader", "ERROR");
        }
    }

    @Test
    void aCheckOfTheJvmThatIsForbiddenIsAbsentWithoutNoise() throws IOException {
        try (Running host = start(POLICY, "port=" + port + ",run-directory=" + directory.resolve("run"))) {
            // The heap needs no permission. The checks begin together, 15 seconds after the start.
            await().untilAsserted(
                            () -> assertThat(Answer.of(port, "/health").body()).contains("outrigger-heap"));

            assertThat(Answer.of(port, "/health").body())
                    .startsWith("{\"ok\":true,\"status\":\"healthy\"")
                    .doesNotContain("outrigger-deadlock", "outrigger-disk");
            String[] startAndRest = host.output().split("the sidecar listens", 2);
            assertThat(startAndRest[0]).containsPattern("No evidence is stored.*FilePermission");
            assertThat(startAndRest[1]).doesNotContain("WARN", "ERROR");
        }
    }

    @Test
    void withoutAPermissionThatNettyNeedsTheAgentNamesItAndStaysOff() throws IOException {
        try (Running host = start(POLICY.replace("suppressAccessChecks", "other"), "port=" + port)) {
            await().untilAsserted(() ->
                    assertThat(host.output()).containsPattern("The agent has not started.*suppressAccessChecks"));
        }
    }

    @Test
    void mbeansAreServedAndAHungCheckTimesOut() throws IOException {
        try (Running host = start(
                POLICY,
                "port=" + port
                        + ",mbeans=host:*,check-a-mbeans=host:type=Hung,check-a-attribute=Value,check-a-expect=0")) {
            awaitSeries(host, "host_value{type=\"Count\"} 7", "java_lang_heap_memory_usage_used");

            await().untilAsserted(
                            () -> assertThat(Answer.of(port, "/health").body()).contains("The check gave no result"));
            assertThat(host.output()).doesNotContain("getStackTrace", "ERROR");
        }
    }
}
