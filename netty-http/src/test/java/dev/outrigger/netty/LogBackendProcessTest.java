package dev.outrigger.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.ProjectFiles;
import java.io.File;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The route uses the backend that SLF4J is bound to, in its default configuration, and needs no jar of another. */
@Tag("slow")
@Tag("newest")
final class LogBackendProcessTest {

    @ParameterizedTest
    @CsvSource({
        "log4j2, log4j-api log4j-core log4j-slf4j2-impl",
        "jul, slf4j-jdk14",
        "jul, log4j-api log4j-core slf4j-jdk14"
    })
    void aChangeIsWrittenAndAuditedUntilTheSidecarCloses(String backend, String jars) throws Exception {
        assertThat(run(jars))
                .contains("{\"backend\":\"" + backend + "\"", "line during", "line at the end")
                .contains("{\"logger\":\"shop.Cart\",\"configured\":null,\"effective\":\"debug\"}")
                .contains("shop at debug until", "ROOT at off: the sidecar closes")
                .doesNotContain("line before", "line after");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slf4j-simple", "log4j-api log4j-slf4j2-impl"})
    void theRouteSaysSoIfTheBackendIsAnother(String jars) throws Exception {
        assertThat(run(jars))
                .contains("Log levels cannot change at run time", "line at the end")
                .doesNotContain("line during");
    }

    private static String run(String jars) throws Exception {
        String classPath = Stream.concat(
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .filter(entry -> !new File(entry).getName().startsWith("logback-")),
                        Stream.of(jars.split(" "))
                                .map(jar -> ProjectFiles.file("netty-http/target/log-backends/" + jar + ".jar")
                                        .toString()))
                .collect(joining(File.pathSeparator));
        Process process = ChildJvm.of(LoggingHost.class)
                .classPath(classPath)
                .options("-Dlog4j2.level=INFO", "-Dlog4j2.simplelogLevel=INFO")
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
