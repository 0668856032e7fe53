package dev.outrigger.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Lets unit tests check a condition at once. Most of them wait for a few milliseconds, but Awaitility would first look after 100 ms. */
final class PollIntervals implements TestExecutionListener {

    private static final int MAX_MILLIS = 100;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getTags().stream().anyMatch(tag -> TestDefaults.HEAVY_TAGS.contains(tag.getName()))) {
            Awaitility.setDefaultPollInterval(Duration.ofMillis(MAX_MILLIS));
        } else {
            // The interval grows, so that a long wait takes little CPU time from the work that it waits for.
            Awaitility.setDefaultPollInterval((polls, previous) -> Duration.ofMillis(Math.min(polls, MAX_MILLIS)));
        }
    }
}
