package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Running;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scrape before Artemis had named its builder of MBean servers once left it without the guard of its roles. */
@Tag("jar")
class EarlyScrapeIT {

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    private Running start(String metrics) throws IOException {
        Path settings = Files.writeString(directory.resolve("agent.properties"), """
                check-jvm-mbeans = java.lang:type=Threading
                check-jvm-attribute = ThreadCount
                check-jvm-expect = > 0
                check-broker-mbeans = guarded:*
                check-broker-attribute = State
                check-broker-expect = 1
                check-broker-action = Replace the disk
                """);
        // With a configuration, the first logger that a class of the JDK asks for starts the log manager.
        Path logging = Files.createFile(directory.resolve("logging.properties"));
        // The host's own client_java may know other settings than ours.
        Files.writeString(directory.resolve("prometheus.properties"), "io.prometheus.of_the_host=1");
        return Running.start(
                directory,
                "host",
                ChildJvm.of(GuardingHost.class, directory)
                        .options(
                                "-XX:NativeMemoryTracking=summary",
                                "-Djava.util.logging.config.file=" + logging,
                                "-Dprometheus.config=missing",
                                "-javaagent:" + System.getProperty("agent.jar") + "=port=" + port + ",config="
                                        + settings + "," + metrics)
                        .classPath("target/test-classes" + File.pathSeparator + directory)
                        .command());
    }

    private void awaitAnswer(String path, String... texts) {
        await().untilAsserted(() -> assertThat(Answer.of(port, path).body()).contains(texts));
    }

    private void assertHostIsUntouched(Running host, String earlySeries, String... lateSeries) throws IOException {
        awaitAnswer("/readyz?verbose", "[+]jvm ok", "No MBean matches guarded:*", "has not created an MBean server");
        awaitAnswer("/metrics", earlySeries);
        Files.createFile(directory.resolve("serve"));

        awaitAnswer("/metrics", lateSeries);
        awaitAnswer("/readyz?verbose", "refuses to read State of guarded:type=Broker", "Let callers without a user");
        assertThat(Answer.of(port, "/metrics").body()).containsOnlyOnce("\n" + earlySeries);
        Files.createFile(directory.resolve("return"));

        assertThat(host.awaitEnd()).isZero();
        assertThat(host.output().lines().filter(line -> !line.startsWith(Launcher.PREFIX)))
                .containsExactly("servers: []", "log: OwnLogManager", "guarded: true", "recorder: false");
        assertThat(host.output())
                .containsOnlyOnce("the product refuses to let the agent read")
                .containsOnlyOnce("These metrics are left out of the scrape")
                .doesNotContain("Replace the disk");
    }

    @Test
    void metricsAndChecksLeaveTheHostItsOwnServerAndLogManager() throws IOException {
        try (Running host = start("mbeans=*:*")) {
            assertHostIsUntouched(host, "java_lang_thread_count", "open_state");
        }
    }

    @Test
    void soDoRulesAndTheSeriesOfClientJava() throws IOException {
        Path rules = Files.writeString(directory.resolve("rules.yml"), "lowercaseOutputName: true");
        try (Running host = start("exporter-config=" + rules)) {
            assertHostIsUntouched(
                    host,
                    "java_lang_threading_threadcount",
                    "open_broker_state",
                    "jvm_threads_current",
                    "jvm_runtime_info",
                    "jvm_gc_collection_seconds_count",
                    "jvm_native_memory_committed_bytes");
        }
    }
}
