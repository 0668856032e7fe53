package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules of {@code examples/observability}, without Prometheus. */
class AlertRulesTest {

    private static final Path CASES = Prometheus.FILES.resolve("alerts_test.yml");

    @Test
    void eachAlertHasAParagraphAndCasesInWhichItFiresAndDoesNotFire() throws IOException {
        String rules = Files.readString(Prometheus.FILES.resolve("alerts.yml"));
        String cases = Files.readString(CASES);
        String paragraphs = Files.readString(Path.of("../../docs/troubleshooting.md"));
        List<String> alerts = Pattern.compile("- alert: (\\w+)")
                .matcher(rules)
                .results()
                .map(MatchResult::group)
                .map(line -> line.substring("- alert: ".length()))
                .toList();

        assertThat(alerts).hasSizeBetween(1, 18).allSatisfy(alert -> {
            assertThat(rules).contains("runbook: docs/troubleshooting.md#" + alert.toLowerCase(Locale.ROOT) + "\n");
            assertThat(paragraphs).contains("\n### " + alert + "\n");
            assertThat(cases)
                    .containsPattern("alertname: " + alert + "\n +exp_alerts:")
                    .containsPattern("alertname: " + alert + "\n +- ");
        });
    }

    /** promtool evaluates each minute of several days, which takes long. */
    @Test
    @Tag("slow")
    void theCasesPass(@TempDir Path directory) {
        List<String> command = List.of(Programs.path("promtool"), "test", "rules", CASES.toString());
        try (Running promtool = Running.start(directory, "promtool", command)) {
            await().atMost(Timeouts.WAIT.multipliedBy(4)).until(() -> !promtool.isAlive());
            assertThat(promtool.end()).as(promtool.output()).hasValue(0);
        }
    }
}
