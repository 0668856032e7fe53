package dev.outrigger.internal.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the checks that must be logged again, because their cause has changed while their status has not.
 *
 * <p>A message may differ in each call. So a change of wording is logged with a backoff, and a change of numbers alone only after the longest
 * delay. Guarded by the lock of the monitor.
 */
final class CauseChangeDetector {

    static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    static final Duration MAX_DELAY = Duration.ofMinutes(10);
    private static final Pattern NUMBER = Pattern.compile("[0-9][0-9.,]*");

    /** The last line of each check that has a problem, by the name of the check. */
    private final Map<String, Line> lines = new HashMap<>();

    /**
     * @param uptime when the line was logged
     * @param delay how long a line with other words must wait
     */
    private record Line(CheckStatus status, String cause, Duration uptime, Duration delay) {}

    /** Returns the changed causes that should be logged now, and counts them as logged. Must be called with every report. */
    List<Transition> takeDue(HealthReport report) {
        List<Transition> due = new ArrayList<>();
        for (CheckReport check : report.checks()) {
            if (!check.degrades()) {
                lines.remove(check.name());
            } else if (update(check, report.uptime())) {
                due.add(TransitionHistory.ofCheck(report, check.status(), check));
            }
        }
        return due;
    }

    /** Returns whether the check needs a new line. */
    private boolean update(CheckReport check, Duration uptime) {
        String cause = VerdictExplanation.of(check).text();
        Line last = lines.get(check.name());
        if (last == null || last.status() != check.status()) { // The change of the status has its own line.
            lines.put(check.name(), new Line(check.status(), cause, uptime, FIRST_DELAY));
            return false;
        }
        if (cause.equals(last.cause()) || isAboutToChange(check)) {
            return false;
        }
        boolean newWords = !words(cause).equals(words(last.cause()));
        Duration delay = newWords ? last.delay() : MAX_DELAY;
        if (uptime.minus(last.uptime()).compareTo(delay) < 0) {
            return false;
        }
        Duration next = newWords ? delay.plus(delay) : last.delay();
        lines.put(
                check.name(),
                new Line(check.status(), cause, uptime, next.compareTo(MAX_DELAY) < 0 ? next : MAX_DELAY));
        return true;
    }

    /** Tells whether the last result has not changed the status yet because of {@code fall} or {@code rise}. It is then not the status's cause. */
    private static boolean isAboutToChange(CheckReport check) {
        return check.last().isPresent()
                && check.last().get().isPassing() != check.status().isPassing();
    }

    private static String words(String cause) {
        return NUMBER.matcher(cause).replaceAll("0");
    }
}
