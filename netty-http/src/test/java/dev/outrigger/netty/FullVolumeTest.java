package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real process fills a small file system, which only that process sees. */
@Tag("slow")
class FullVolumeTest {

    private static final Duration LIMIT = Duration.ofSeconds(75);

    @TempDir
    private Path directory;

    @Test
    void aFullVolumeDegradesTheNodeAndIsNamedUntilItHasSpaceAgain() throws Exception {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Running.Outcome trial = Running.toEnd(onSmallVolume(volume, List.of("true")), "");
        assumeTrue(
                trial.code() == 0 || "true".equals(System.getenv("REQUIRE_TEST_CLIENTS")),
                "this process may not mount a file system");
        assertThat(trial.code()).as(trial.output()).isZero();

        int port = FreePorts.next();
        Process node = new ProcessBuilder(onSmallVolume(
                        volume, ChildJvm.of(Node.class, port, volume).command()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream input = node.getOutputStream()) {
            String message = "The volume of " + volume.resolve("run") + " has only 0.0 MiB of 8.0 MiB free";
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(Http.get(port, "/health").body()).contains("outrigger-disk", message));

            for (String probe : List.of("/livez", "/readyz", "/startup", "/health/quick")) {
                assertThat(Http.status(port, probe)).as(probe).isEqualTo(200);
            }
            assertThat(Http.get(port, "/metrics").body())
                    .contains(
                            "outrigger_volume_free_bytes{path=\"" + volume.resolve("run") + "\"} 0\n",
                            "outrigger_volume_size_bytes{path=\"" + volume.resolve("run") + "\"} 8388608\n",
                            "outrigger_deadlocked_threads 0\n");

            input.write('\n');
            input.flush();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(Http.get(port, "/health").body())
                            .contains("outrigger-disk")
                            .doesNotContain("has only"));
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private static List<String> onSmallVolume(Path volume, List<String> program) {
        List<String> command = new ArrayList<>(List.of(Programs.path("unshare"), "--map-root-user", "--mount"));
        command.addAll(List.of("sh", "-c", "mount -t tmpfs -o size=8m none \"$0\" && exec \"$@\"", volume.toString()));
        command.addAll(program);
        return command;
    }

    /** Fills its volume, frees it at the first line of its input, and ends with that input. */
    static final class Node {

        private Node() {}

        public static void main(String[] args) throws IOException {
            Path volume = Path.of(args[1]);
            OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", Integer.parseInt(args[0]))
                    .runFile(volume.resolve("run"))
                    .start();
            Path filler = volume.resolve("filler");
            Files.write(filler, new byte[(int) Files.getFileStore(volume).getUsableSpace()]);
            while (System.in.read() >= 0) {
                Files.deleteIfExists(filler);
            }
        }
    }
}
