package dev.outrigger.internal.probe;

import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.internal.runtime.LogText;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes a report as text with one line for each check, in the format of the Kubernetes API server:
 *
 * <pre>
 *   [+]engine ok
 *   [-]disk failed: read-only
 *   [-]cache failed: empty (readyz does not depend on it)
 *   [-]gate:recovery failed: reading the log
 *   readyz check failed
 * </pre>
 */
final class HealthText {

    private static final String WITHHELD = "reason withheld";

    private HealthText() {}

    static String health(String title, HealthReport report, DetailLevel detailLevel, List<String> warnings) {
        StringBuilder text = new StringBuilder();
        appendChecks(text, title, report, detailLevel, CheckReport::failsLiveness);
        return appendResult(text, title, report.isLive(), warnings);
    }

    static String ready(String title, HealthReport report, DetailLevel detailLevel, List<String> warnings) {
        StringBuilder text = new StringBuilder();
        appendChecks(text, title, report, detailLevel, CheckReport::preventsReadiness);
        Predicate<String> isCheck = reason -> reason.startsWith(CheckReport.REASON_PREFIX);
        report.reasons().stream()
                .filter(isCheck.negate())
                .forEach(reason -> text.append("[-]")
                        .append(reason)
                        .append(" failed: ")
                        .append(
                                detailLevel.showsDetails()
                                        ? oneLine(VerdictExplanation.of(detailLevel.view(report), reason)
                                                .text())
                                        : WITHHELD)
                        .append('\n'));
        return appendResult(text, title, report.isReady(), warnings);
    }

    /** @param decides whether a check that does not pass makes the verdict bad */
    private static void appendChecks(
            StringBuilder text,
            String title,
            HealthReport report,
            DetailLevel detailLevel,
            Predicate<CheckReport> decides) {
        for (CheckReport check : report.checks()) {
            text.append(check.status().isPassing() ? "[+]" : "[-]").append(check.name());
            switch (check.status()) {
                case HEALTHY -> text.append(" ok");
                case DEGRADED -> text.append(" ok, degraded: ").append(reason(check, detailLevel));
                case UNKNOWN ->
                    text.append(" unknown: ")
                            .append(check.last().isEmpty() ? "no result yet" : reason(check, detailLevel));
                case UNHEALTHY, HUNG, STALE -> text.append(" failed: ").append(reason(check, detailLevel));
            }
            // The verdict depends on an excused check again when its grace ends, and a warning says so.
            if (!check.status().isPassing()
                    && !decides.test(check)
                    && check.excusedBy().isEmpty()) {
                text.append(" (").append(title).append(" does not depend on it)");
            }
            text.append('\n');
        }
    }

    private static String reason(CheckReport check, DetailLevel detailLevel) {
        return switch (detailLevel) {
            case SUMMARY -> WITHHELD;
            case REDACTED, FULL ->
                oneLine(VerdictExplanation.of(detailLevel.view(check)).text());
        };
    }

    /** Replaces control characters, since a message with a line break could look like the line of another check. */
    static String oneLine(String message) {
        return LogText.onOneLine(message.replaceAll("[\\p{Cc}\\u2028\\u2029]+", " "));
    }

    private static String appendResult(StringBuilder text, String title, boolean passed, List<String> warnings) {
        warnings.forEach(
                warning -> text.append("warn: ").append(oneLine(warning)).append('\n'));
        return text.append(title)
                .append(passed ? " check passed\n" : " check failed\n")
                .toString();
    }
}
