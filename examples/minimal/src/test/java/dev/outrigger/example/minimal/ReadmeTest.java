package dev.outrigger.example.minimal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README and the first tutorial show this example as it is. */
@Tag("documents")
class ReadmeTest {

    private static final String README = "README.md";
    private static final String TUTORIAL = "docs/tutorials/load-balancer.md";

    @Test
    void theFirstProgramOfTheReadmeIsTheExample() throws IOException {
        assertThat(PageExample.blocks(README)).first().isEqualTo(withoutPackage("main", "MinimalNode"));
    }

    @Test
    void theTutorialHasTheTestsOfTheExample() throws IOException {
        assertThat(PageExample.blocks(TUTORIAL)).contains(withoutPackage("test", "MinimalNodeTest"));
    }

    @Test
    void theExampleGivesTheAnswersOfTheReadmeAndLacksNoRedundancy(@TempDir Path data) throws Exception {
        try (OpsSidecar sidecar =
                MinimalNode.builder("node-1", 0, data).drainDelay(Duration.ZERO).start()) {
            sidecar.runChecks();
            PageCommands shell = PageCommands.of(README, data);
            shell.define("curl() { command curl --connect-to :8080::"
                    + sidecar.address().getPort() + " \"$@\"; }");

            shell.follow("The four routes");

            assertThat(shell.run("curl -s http://127.0.0.1:8080/cluster/restart-safety"))
                    .contains("\"safe\":true");
        }
    }

    private static String withoutPackage(String sourceSet, String type) throws IOException {
        String code = Files.readString(ProjectFiles.file(
                "examples/minimal/src/" + sourceSet + "/java/dev/outrigger/example/minimal/" + type + ".java"));
        return code.substring(code.indexOf("import "));
    }
}
