package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the list of reasons in {@code docs/troubleshooting.md} with the texts that the sidecar shows. */
@Tag("documents")
class TroubleshootingPageTest {

    private static final String START = "## Reasons\n";
    private static final String BACKUPS = "\n## Backups\n";

    /** These reasons end the page, in its section on backups. */
    private static final EnumSet<BuiltInProblem> OF_BACKUPS = EnumSet.of(
            BuiltInProblem.PAUSE,
            BuiltInProblem.RESTORING,
            BuiltInProblem.MEMBERS_BEHIND,
            BuiltInProblem.PLANS_UNKNOWN,
            BuiltInProblem.CLOSED_TABLES,
            BuiltInProblem.RESTORE_WAIT);

    @Test
    void thePageHasTheTextsOfTheSidecar() throws IOException {
        String page = Files.readString(Path.of("../docs/troubleshooting.md"));
        int backups = page.indexOf(BACKUPS);
        String expected = page.substring(0, page.indexOf(START))
                + START
                + sections(EnumSet.complementOf(OF_BACKUPS))
                + page.substring(backups, page.indexOf("\n### `", backups))
                + sections(OF_BACKUPS);
        Path generated = Files.writeString(Path.of("target/troubleshooting.md"), expected);

        assertThat(page)
                .as("docs/troubleshooting.md: copy core/%s over it", generated)
                .isEqualTo(expected);
    }

    private static String sections(Set<BuiltInProblem> reasons) {
        StringBuilder text = new StringBuilder();
        for (BuiltInProblem reason : reasons) {
            text.append("\n### `").append(reason.label()).append("`\n\n");
            text.append(reason.meaning()).append("\n\n");
            text.append("- **Look at** ").append(reason.evidence()).append('\n');
            text.append("- **Do:** ").append(reason.action()).append('\n');
        }
        return text.toString()
                .replace("within 5 seconds", "within 5 seconds<!--SidecarAssembly.FILE_INTERVAL-->")
                .replace("After 15 seconds", "After 15 seconds<!--ShardPoller.MAX_AGE-->")
                .replace("engine 30 minutes", "engine 30 minutes<!--ShutdownDeadline.LIMIT-->")
                .replace("After 1 minute", "After 1 minute<!--MonitorWatchdog.DEAD_NANOS-->")
                .replace("only 12 seconds", "only 12 seconds<!--ClusterHealthCheck.NEWLY_AWAY_NANOS-->");
    }
}
