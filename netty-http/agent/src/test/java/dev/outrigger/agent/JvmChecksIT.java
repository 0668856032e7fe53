package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Phaser;
import javax.management.JMException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of the JVM in a host with a deadlock. They begin 15 seconds after the start, so each test takes longer than that. */
@Tag("jar")
@Tag("slow")
class JvmChecksIT {

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    /** A {@link GuardingHost} with two threads that wait for each other. */
    public static final class DeadlockedHost {

        private DeadlockedHost() {}

        public static void main(String[] arguments) throws JMException {
            Object left = new Object();
            Object right = new Object();
            Phaser bothLocked = new Phaser(2);
            lock("flusher", left, right, bothLocked);
            lock("compactor", right, left, bothLocked);
            GuardingHost.main(arguments);
        }

        private static void lock(String name, Object first, Object second, Phaser bothLocked) {
            Runnable task = () -> {
                synchronized (first) {
                    bothLocked.arriveAndAwaitAdvance();
                    synchronized (second) {
                        throw new AssertionError("no deadlock");
                    }
                }
            };
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private Running start(int hostPort, String options) throws IOException {
        // With a configuration, the first logger that a class of the JDK asks for starts the log manager.
        Path logging = Files.writeString(directory.resolve("logging.properties"), "");
        String agent = "-javaagent:" + System.getProperty("agent.jar") + "=port=" + hostPort + "," + options;
        return Running.start(
                directory,
                "host-" + hostPort,
                ChildJvm.of(DeadlockedHost.class, directory)
                        .options("-Djava.util.logging.config.file=" + logging, agent)
                        .classPath("target/test-classes")
                        .command());
    }

    private static void awaitAnswer(int hostPort, String path, String... texts) {
        await().untilAsserted(() -> assertThat(Answer.of(hostPort, path).body()).contains(texts));
    }

    @Test
    void aDeadlockIsFoundAndStoredBeforeTheHostHasItsLogManagerAndMBeanServer() throws IOException {
        String options = "diagnostics=true,run-directory=" + directory.resolve("run");
        try (Running host = start(port, options)) {
            awaitAnswer(port, "/health/checks/outrigger-deadlock", "degraded", "flusher", "compactor");
            awaitAnswer(port, "/health", "outrigger-heap", "outrigger-disk");
            awaitAnswer(port, "/metrics", "\noutrigger_deadlocked_threads 2", "\noutrigger_volume_free_bytes{");
            awaitAnswer(port, "/admin/evidence", "flusher");
            awaitAnswer(port, "/admin/threads", "flusher");
            assertThat(Answer.of(port, "/readyz").status()).isEqualTo(200);

            Files.createFile(directory.resolve("serve"));
            Files.createFile(directory.resolve("return"));

            assertThat(host.awaitEnd()).isZero();
            assertThat(host.output().lines().filter(line -> !line.startsWith(Launcher.PREFIX)))
                    .containsExactly("servers: []", "log: OwnLogManager", "guarded: true", "recorder: false");
            assertThat(host.output()).contains("check:outrigger-deadlock is degraded");
        }
        Files.delete(directory.resolve("return"));
        try (Running next = start(port, options)) {
            awaitAnswer(port, "/admin/evidence", "flusher");
            assertThat(Answer.of(port, "POST", "/admin/histogram", "{}").body()).contains("java.lang.String");
            assertThat(next.output()).doesNotContain("ERROR");
        }
    }

    @Test
    void aPortWithAPasswordShowsNoStackAndTheSettingTurnsTheChecksOff() throws IOException {
        Path rules = Files.writeString(
                directory.resolve("rules.yml"), "httpServer: {authentication: {basic: {username: a, password: b}}}");
        int portWithoutChecks = FreePorts.next();
        try (Running withoutChecks = start(portWithoutChecks, "jvm-checks=false")) {
            awaitAnswer(portWithoutChecks, "/readyz", "ready");
            // This one starts later, so its result shows that the other has had its time.
            try (Running host = start(port, "diagnostics=true,exporter-config=" + rules)) {
                await().until(() -> host.output().contains("check:outrigger-deadlock is degraded"));

                for (String path : List.of("/", "/health", "/readyz?verbose", "/health/checks/outrigger-deadlock")) {
                    assertThat(Answer.of(port, path).body()).doesNotContain("flusher", "DeadlockedHost");
                }
                assertThat(host.output()).containsOnlyOnce("WARN diagnostics has no effect, because the password");
            }
            assertThat(Answer.of(portWithoutChecks, "/health").body()).doesNotContain("outrigger-");
            assertThat(withoutChecks.output()).doesNotContain("check:outrigger-");
        }
    }
}
