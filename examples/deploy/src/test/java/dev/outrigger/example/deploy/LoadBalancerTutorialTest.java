package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LoadBalancerTutorialTest {

    private static final Pattern PORT = Pattern.compile("\\b[789]\\d{3}\\b");

    @Test
    void twoNodesAreBalancedAndScrapedWithoutNoise(@TempDir Path home) throws IOException {
        Map<String, Integer> freePorts = new HashMap<>();
        String text = PORT.matcher(Files.readString(ProjectFiles.file("docs/tutorials/load-balancer.md")))
                .replaceAll(port -> freePorts
                        .computeIfAbsent(port.group(), shown -> FreePorts.next())
                        .toString());
        Path page = Files.writeString(home.resolve("page.md"), text);
        Path project = home.resolve("my node");

        try (Tutorial tutorial = Tutorial.begin(page.toString(), project)) {
            Files.writeString(
                    project.resolve("src/main/java/MinimalNode.java"),
                    PageExample.blocks("README.md").get(0));
            Files.copy(ProjectFiles.file("examples/observability/alerts.yml"), project.resolve("alerts.yml"));
            tutorial.shell()
                    .define("PATH=$PATH:" + Path.of(Programs.path("haproxy")).getParent());

            tutorial.followAllSteps();

            assertThat(project.resolve("node-1.log"))
                    .content()
                    .containsPattern("WARN .*Shards orders \\(damaged\\) and users \\(damaged\\) are unavailable");
            // A scrape that begins while the sidecar closes its connections is broken off, and rightly logged.
            String log = Files.readString(project.resolve("node-2.log"))
                    .replaceFirst(".*route=/metrics outcome=broken_off.*\\R(?=.*the sidecar is closed)", "");
            assertThat(log).doesNotContain("WARN", "/metrics");
        }
    }
}
