package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks for a real leak in a process with a heap of 64 MiB. */
final class LeakTest {

    private static final String PROCESS = LeakingProcess.class.getName();

    @TempDir
    Path directory;

    @Test
    void theRecordingNamesTheFieldAndTheMethodThatLeakButNoContent() throws Exception {
        run("Serial", 0);

        assertLeakIsNamed();
        assertThat(read("recording")).contains("SESSIONS").doesNotContain(LeakingProcess.SECRET);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"G1", "Parallel", "Z"})
    void theLeakIsFoundWithOtherCollectors(String collector) throws Exception {
        run(collector, 0);

        // Newer releases of Java sample nothing with ZGC, which the report then says.
        assumeTrue(!collector.equals("Z") || !read("report").startsWith("No sampled object"));
        assertLeakIsNamed();
    }

    @Tag("slow")
    @Test
    void shenandoahHasNoPathsToGcRoots() throws Exception {
        run("Shenandoah", 0);

        assertThat(read("report")).startsWith("501 Java cannot find the paths to GC roots with the collector");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"G1", "Parallel", "Serial", "Z", "Shenandoah"})
    void anAlmostFullHeapGivesAHistogramButNoRecording(String collector) throws Exception {
        run(collector, 90);

        assertThat(read("histogram").lines().skip(3).findFirst().orElseThrow()).endsWith("  byte[]");
        assertThat(read("histogram")).contains(PROCESS + "$Session\n");
        assertThat(read("report")).matches("50[13] .* Use POST /admin/histogram.*");
    }

    @Test
    void aJavaWithoutTheModulesSaysWhichItNeeds() throws Exception {
        run("Serial", 0, "--limit-modules=java.management");

        assertThat(read("histogram")).startsWith("501 ").endsWith("the modules jdk.management and jdk.jfr.");
    }

    private void assertLeakIsNamed() throws IOException {
        String largestGroup = read("report")
                .lines()
                .skip(2)
                .takeWhile(line -> !line.isEmpty())
                .toList()
                .toString();
        assertThat(largestGroup)
                .containsSubsequence(
                        " samples of byte[]",
                        "held by " + PROCESS + "$Session.buffer",
                        "held by java.util.HashMap.table",
                        "held by static " + PROCESS + ".SESSIONS",
                        "allocated at " + PROCESS + ".leak:");
        assertThat(read("report")).doesNotContain("jdk.jfr.");
    }

    private void run(String collector, int percentFull, String... options) throws Exception {
        Process process = ChildJvm.of(LeakingProcess.class, directory, percentFull)
                .options("-Xmx64m", "-XX:+Use" + collector + "GC")
                .options("-Djava.io.tmpdir=" + directory) // RecordingRouteTest counts the recordings in the shared one.
                .options(List.of(options))
                .processBuilder()
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        int status = process.waitFor();
        assertThat(status).as(read("output")).isZero();
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file), ISO_8859_1);
    }
}
