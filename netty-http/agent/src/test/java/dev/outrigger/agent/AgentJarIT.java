package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The jar as users get it, in processes of their own. */
@Tag("jar")
class AgentJarIT {

    private static final String JAR = System.getProperty("agent.jar");

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    private List<String> command(String options, String... arguments) {
        List<String> command = ChildJvm.of(SteppedHost.class)
                .options("-Dslf4j.provider=of.the.Host", "-javaagent:" + JAR + "=port=" + port + "," + options)
                .classPath("target/test-classes")
                .command();
        command.addAll(List.of(arguments));
        return command;
    }

    private Running start(String options) {
        return Running.start(directory, "host", command(options, directory.toString()));
    }

    private static void createCertificate(String certificate, String key) {
        Running.toEnd(
                List.of(
                        Programs.path("openssl"),
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-days",
                        "365",
                        "-subj",
                        "/CN=node",
                        "-addext",
                        "subjectAltName=IP:127.0.0.1",
                        "-keyout",
                        key,
                        "-out",
                        certificate),
                "");
    }

    private static String runTool(String name, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int code = ToolProvider.findFirst(name).orElseThrow().run(writer, writer, arguments);
        assertThat(code).as("%s", output).isZero();
        return output.toString();
    }

    private void step(String name) throws IOException {
        Files.createFile(directory.resolve(name));
    }

    private void awaitAnswer(String path, int status, String text) {
        await().untilAsserted(() -> {
            Answer answer = Answer.of(port, path);
            assertThat(answer.body()).contains(text);
            assertThat(answer.status()).isEqualTo(status);
        });
    }

    @Test
    void theHostDoesNotNoticeTheAgentWhichAnswersUntilTheProcessEnds() throws IOException {
        try (Running host = start("check-serving-mbeans=host:type=Serving")) {
            awaitAnswer("/ready", 503, "No MBean matches host:type=Serving");
            step("serve");
            awaitAnswer("/ready", 200, "serving");

            step("return");
            awaitAnswer("/ready", 503, "draining");
            assertThat(Answer.of(port, "/livez").status()).isEqualTo(200);
            assertThat(Answer.of(port, "/metrics").body()).contains("java_lang_heap_memory_usage_used");
            step("end");

            assertThat(host.awaitEnd()).isZero();
            assertThat(host.output().lines().filter(line -> !line.startsWith(Launcher.PREFIX)))
                    .containsExactly("the host runs", "log: OwnLogManager", "servers: []", "properties: []");
            assertThat(host.output())
                    .containsOnlyOnce("INFO The process ends, and the sidecar closes with it")
                    .doesNotContain("GET /", "ERROR");
        }
    }

    @Test
    void theNextProcessKnowsWhetherTheHostsShutdownHasFinished() throws IOException {
        String options = "diagnostics=true,run-directory=" + directory.resolve("run");
        try (Running host = start(options)) {
            awaitAnswer("/admin/threads", 200, "outrigger-run-file");
            awaitAnswer("/admin/evidence", 200, "[]");
            step("serve");
            step("return");
            awaitAnswer("/ready", 503, "draining");
            host.kill();
            host.awaitEnd();
            assertThat(host.output()).contains("log: OwnLogManager", "servers: []");
        }
        Files.delete(directory.resolve("return"));
        try (Running host = start(options)) {
            awaitAnswer("/api/v1/status", 200, "\"ended\":\"killed\"");
            step("return");
            await().untilAsserted(() -> assertThat(host.output()).contains("The process ends"));
            step("end");
            assertThat(host.awaitEnd()).isZero();
        }
        Files.delete(directory.resolve("return"));
        try (Running host = start(options)) {
            awaitAnswer("/api/v1/status", 200, "\"ended\":\"in_order\"");
            assertThat(host.output()).doesNotContain("WARN");
        }
    }

    @Test
    void aPatternWithoutMBeansIsLoggedOnceAndSoIsItsFirstMatch() throws IOException {
        try (Running host = start("mbeans=host:*;java.lang:type=Memory")) {
            awaitAnswer("/metrics", 200, "java_lang_thread_count");
            awaitAnswer("/metrics", 200, "java_lang_thread_count");
            step("serve");

            await().untilAsserted(() -> {
                Answer.of(port, "/metrics");
                assertThat(host.output()).contains("INFO metrics: an MBean now matches host:*");
            });
            assertThat(host.output())
                    .containsOnlyOnce("WARN metrics: no MBean matches host:* yet")
                    .doesNotContain("type=Memory");
        }
    }

    @Test
    void aPortInUseIsLoggedOnceAndTakenWhenItIsFree() throws IOException {
        ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        try (other;
                Running host = start("")) {
            await().untilAsserted(() -> assertThat(host.output()).contains("is in use", "the host runs"));
            other.close();

            awaitAnswer("/ready", 200, "ready");
            assertThat(Answer.of(port, "/metrics").body()).contains("java_lang_thread_count");
            assertThat(Answer.of(port, "POST", "/admin/maintenance", "{}").status())
                    .isEqualTo(404);
            assertThat(host.output()).containsOnlyOnce("is in use").contains("option only to the server");
        }
    }

    @Test
    void tlsTokensAndMaintenanceWorkAfterThePortWasInUse() throws IOException {
        String curl = Programs.path("curl");
        String certificate = directory + "/certificate.pem";
        String key = directory + "/key.pem";
        createCertificate(certificate, key);
        String token = "0123456789abcdef".repeat(2);
        Path tokens = Files.writeString(directory.resolve("tokens"), "operator write " + token);
        BiFunction<String, String, String> call = (path, options) -> Running.toEnd(
                        List.of(
                                curl,
                                "--silent",
                                "--noproxy",
                                "*",
                                "--cacert",
                                certificate,
                                "--config",
                                "-",
                                "https://127.0.0.1:" + port + path),
                        options)
                .output();

        ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        try (other;
                Running host = start("maintenance=true,token-file=" + tokens + ",certificate-file=" + certificate
                        + ",key-file=" + key)) {
            await().untilAsserted(() -> assertThat(host.output()).contains("is in use", "the host runs"));
            other.close();
            await().untilAsserted(() -> assertThat(call.apply("/ready", "")).contains("\"status\":\"ready\""));
            step("serve");
            await().untilAsserted(() -> assertThat(host.output()).contains("log: OwnLogManager", "servers: []"));

            assertThat(call.apply("/metrics", "")).contains("\"status\":401");
            assertThat(call.apply("/metrics", "user=any:" + token)).contains("java_lang_thread_count");
            assertThat(call.apply("/", "header=Accept:text/html")).contains("<html");
            String changed = call.apply(
                    "/admin/maintenance",
                    "oauth2-bearer=" + token
                            + "\nheader=Content-Type:application/json\ndata={\"reason\":\"new-disk\"}");
            assertThat(changed).contains("new-disk");
            await().untilAsserted(() ->
                    assertThat(call.apply("/ready", "oauth2-bearer=" + token)).contains("not_ready", "new-disk"));
        }
    }

    @ParameterizedTest
    @CsvSource({"prot=1, prot", "token-file=no-tokens, no-tokens", "'certificate-file=no.pem,key-file=no.pem', no.pem"})
    void aWrongOptionEndsTheProcessWithOneLineBeforeTheHostStarts(String options, String cause) {
        Running.Outcome outcome = Running.toEnd(command(options), "");

        assertThat(outcome.output())
                .hasLineCount(1)
                .startsWith(Launcher.PREFIX + "The program was not started. ")
                .contains(cause)
                .doesNotContain("shaded");
        assertThat(outcome.code()).isEqualTo(2);
    }

    @Test
    void inAToolTheAgentDoesNothing() {
        assertThat(Running.toEnd(command("preset=kafka,token-file=no-tokens,prot=1"), ""))
                .isEqualTo(new Running.Outcome(0, "the host runs" + System.lineSeparator()));
    }

    @Test
    void theMainClassOfAModuleCounts() throws IOException {
        Path source = Files.writeString(directory.resolve("Node.java"), "package a; class Node {}");
        String classes = directory + "/classes";
        String module = directory + "/node.jar";
        runTool("javac", "-proc:none", "-d", classes, source.toString());
        runTool("jar", "--create", "--file", module, "--main-class", "a.Node", "-C", classes, ".");
        String option = "-javaagent:" + JAR + "=prot=1,main-class=a.Node";

        Running.Outcome outcome = Running.toEnd(ChildJvm.java(option, "-p", module, "-m", "node"), "");

        assertThat(outcome.output()).contains("'prot'");
    }

    @Test
    @EnabledForJreRange(max = JRE.JAVA_23)
    void aSecurityManagerThatForbidsTheAgentDoesNotEndTheProcess() {
        List<String> command = command("");
        command.add(1, "-Djava.security.manager");

        assertThat(Running.toEnd(command, "").output())
                .contains("Grant AllPermission to the agent's jar", "the host runs");
    }

    @Test
    void aScrapeWaitsForALogManagerThatOnlyTheHostCanLoad() throws IOException {
        List<String> command = command("", directory.toString());
        command.add(1, "-Djava.util.logging.manager=of.the.Host");
        try (Running host = Running.start(directory, "host", command)) {
            awaitAnswer("/metrics", 200, "outrigger_");
            step("serve");

            awaitAnswer("/metrics", 200, "java_lang_thread_count");
            assertThat(host.output()).contains("log: OwnLogManager");
        }
    }

    @Test
    void theJarPrintsAPreset() {
        assertThat(Running.toEnd(ChildJvm.java("-jar", JAR, "kafka"), ""))
                .isEqualTo(new Running.Outcome(0, Presets.text("kafka").orElseThrow()));
    }

    @Test
    void theJarIsSmallAndHasNothingThatAHostLooksFor() throws IOException {
        assertThat(Files.size(Path.of(JAR))).isLessThan(6_500_000);
        try (JarFile jar = new JarFile(JAR)) {
            assertThat(jar.stream().filter(entry -> !entry.isDirectory()).map(JarEntry::getName))
                    .filteredOn(name ->
                            !name.matches("(META-INF/services/)?dev.outrigger.agent.*|META-INF/outrigger-agent/.*"))
                    .containsExactlyInAnyOrder("META-INF/MANIFEST.MF", "META-INF/LICENSE");
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Launcher.class,
                Arguments.class,
                MainClassFilter.class,
                Presets.class,
                ExporterFileException.class
            })
    void whatRunsFirstIsCompiledForJava8(Class<?> type) throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            byte[] header = jar.getInputStream(jar.getEntry(type.getName().replace('.', '/') + ".class"))
                    .readNBytes(8);
            assertThat(ByteBuffer.wrap(header).getShort(6)).as("major version").isEqualTo((short) 52);
        }
    }
}
