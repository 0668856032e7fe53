package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar in the place of jmx_exporter's, in processes of their own. */
@Tag("jar")
class ExporterSwapIT {

    private static final String JAR = System.getProperty("agent.jar");

    @TempDir
    Path directory;

    private String agent(int port, String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve(port + ".yml"), yaml);
        return "-javaagent:" + JAR + "=127.0.0.1:" + port + ":" + file;
    }

    private static List<String> host(List<String> options, String... arguments) {
        List<String> command = ChildJvm.java("-cp", "target/test-classes");
        command.addAll(options);
        command.add(SteppedHost.class.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    @Test
    void twoCopiesServeTheirOwnFilesAndTheHostDoesNotNotice() throws IOException {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
        List<String> options = new ArrayList<>();
        for (int port : ports) {
            options.add(agent(port, "rules: [{pattern: 'Runtime><>Uptime', name: at_" + port + "}]\nodd: 1"));
        }
        try (Running host = Running.start(directory, "host", host(options, directory.toString()))) {
            for (int port : ports) {
                await().untilAsserted(() -> assertThat(
                                Answer.of(port, "/metrics").body())
                        .contains("\nat_" + port + " ", "\njvm_memory_used_bytes{", "jmx_exporter_build_info")
                        .containsOnlyOnce("\nat_"));
            }
            Files.createFile(directory.resolve("serve"));

            await().untilAsserted(() -> assertThat(host.output()).contains("properties: []"));
            assertThat(host.output())
                    .contains("log: OwnLogManager", "servers: []", ".yml:2: The key 'odd' is unknown")
                    .doesNotContain("ERROR");
        }
    }

    @Test
    void aBadFileEndsTheProcessWithTheLineThatACheckPrints() throws IOException {
        Running.Outcome start = Running.toEnd(host(List.of(agent(0, "rules:\n- pattern: ("))), "");
        Running.Outcome check = Running.toEnd(
                ChildJvm.java("-jar", JAR, "check", directory.resolve("0.yml").toString()), "");

        assertThat(start.output()).hasLineCount(1).contains("0.yml:2: ", "Unclosed group). Correct the file.");
        assertThat(start.code()).isEqualTo(2);
        assertThat(check.code()).isEqualTo(2);
        assertThat(start.output())
                .isEqualTo(check.output().replace(Launcher.PREFIX, Launcher.PREFIX + "The program was not started. "));
    }

    @Test
    void aRuntimeThatTheAgentCannotUseOnlyGetsAWarning() throws IOException {
        List<String> options = List.of("--limit-modules=java.base,java.instrument", agent(0, "{}"));

        Running.Outcome outcome = Running.toEnd(
                host(options).stream()
                        .map(word -> word.replace(SteppedHost.class.getName(), "-version"))
                        .toList(),
                "");

        assertThat(outcome.output()).contains("WARN The process runs without the agent", "java.management");
        assertThat(outcome.code()).isZero();
    }

    @Test
    void aFileWithoutAPortEndsTheProcessOnlyIfItAsksToPush() throws IOException {
        Path file = Files.writeString(directory.resolve("a.yml"), "{}");
        List<String> command = ChildJvm.java("-javaagent:" + JAR + "=" + file, "-version");

        Running.Outcome idle = Running.toEnd(command, "");
        Files.writeString(file, "openTelemetry: {}");
        Running.Outcome pushing = Running.toEnd(command, "");

        assertThat(idle.output()).contains("WARN The process runs without the agent", "9404:" + file);
        assertThat(idle.code()).isZero();
        assertThat(pushing.output()).hasLineCount(1).contains("a.yml:1: The agent cannot push metrics");
        assertThat(pushing.code()).isEqualTo(2);
    }

    @Test
    void aPresetForAnotherProgramDoesNotTakeItsMetricsInSilence() throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(ChildJvm.java(agent(0, "{}"), "-jar", JAR, "--version"));
        program.environment().put("OUTRIGGER_PRESET", "kafka");
        assertThat(errorsOf(program))
                .hasLineCount(1)
                .contains("WARN", "without metrics", "OUTRIGGER_MAIN_CLASS=" + Launcher.class.getName());

        program.environment().put("OUTRIGGER_MAIN_CLASS", "kafka.Kafka");
        assertThat(errorsOf(program)).isEmpty();
    }

    private String errorsOf(ProcessBuilder program) throws IOException, InterruptedException {
        Path errors = directory.resolve("errors");
        assertThat(program.redirectError(errors.toFile()).start().waitFor()).isZero();
        return Files.readString(errors);
    }

    @Test
    void withoutAFileNothingOfTheExporterIsLoaded() throws IOException {
        int port = FreePorts.next();
        Path classes = directory.resolve("classes.log");
        List<String> options =
                List.of("-Xlog:class+load:file=\"" + classes + "\"", "-javaagent:" + JAR + "=port=" + port);
        try (Running host = Running.start(directory, "host", host(options, directory.toString()))) {
            await().untilAsserted(() -> assertThat(Answer.of(port, "/metrics").body())
                    .as(host.output())
                    .contains("java_lang_thread_count"));

            assertThat(Files.readAllLines(classes))
                    .anyMatch(line -> line.contains("JmxSource"))
                    .noneMatch(line -> line.matches(
                            ".*(snakeyaml|prometheus\\.metrics|internal\\.rules\\.|ConfiguredExporter).*"));
        }
    }
}
