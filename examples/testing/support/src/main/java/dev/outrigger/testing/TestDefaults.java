package dev.outrigger.testing;

import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirDeletionStrategy;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Applies {@link Timeouts} and {@link Seeds} to all tests of a JVM, and keeps the AWS SDK from the metadata service. JUnit finds it on the class path. */
public final class TestDefaults implements LauncherSessionListener {

    /** The tags of tests that wait for disks, servers and other processes. */
    static final Set<String> HEAVY_TAGS = Set.of("integration", "slow", "stress");

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Timeouts.WAIT);
        session.getLauncher().registerTestExecutionListeners(Seeds.listener(), new PollIntervals());
        System.setProperty("aws.disableEc2Metadata", "true"); // Also in an IDE, which lacks the environment of the POM.
        long seconds = Timeouts.TEST.plus(StressRun.extraTime()).toSeconds();
        System.getProperties().putIfAbsent(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME, seconds + "s");
        if (OS.WINDOWS.isCurrentOs()) { // It deletes no library or jar that this JVM has loaded.
            System.setProperty(
                    TempDir.DEFAULT_DELETION_STRATEGY_PROPERTY_NAME,
                    TempDirDeletionStrategy.IgnoreFailures.class.getName());
        }
    }
}
