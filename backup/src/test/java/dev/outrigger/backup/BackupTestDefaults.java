package dev.outrigger.backup;

import dev.outrigger.testing.MemoryTempDirectories;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Shortens the waits of this module's tests, which run thousands of small jobs. Such a job takes a few milliseconds unless it waits for the
 * disk, but Awaitility would first look after 100 ms. JUnit finds this class on the class path.
 */
public final class BackupTestDefaults implements LauncherSessionListener, TestExecutionListener {

    private static final int MAX_POLL_MILLIS = 100;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        session.getLauncher().registerTestExecutionListeners(this);
        System.getProperties()
                .putIfAbsent(TempDir.DEFAULT_FACTORY_PROPERTY_NAME, MemoryTempDirectories.class.getName());
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getTags().stream().map(TestTag::getName).anyMatch(tag -> tag.matches("slow|stress"))) {
            // These wait for disks, servers and other processes, so they keep the interval that Awaitility has by
            // default.
            Awaitility.setDefaultPollInterval(Duration.ofMillis(MAX_POLL_MILLIS));
        } else {
            // The interval grows, so that a long wait takes little CPU time from the work that it waits for.
            Awaitility.setDefaultPollInterval((polls, previous) -> Duration.ofMillis(Math.min(polls, MAX_POLL_MILLIS)));
        }
    }
}
