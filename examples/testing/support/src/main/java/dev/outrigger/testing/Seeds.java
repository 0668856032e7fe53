package dev.outrigger.testing;

import java.util.Random;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Random numbers for fixtures, which are the same in each run of a test, whichever tests ran before. */
public final class Seeds {

    /** In a process that a test has started there is no test, and names must differ from those of other processes. */
    private static final Random SOURCE = new Random();

    private Seeds() {}

    /** Returns a generator that differs from all others of the test, so that two nodes do not choose the same names. */
    public static Random newRandom() {
        return new Random(SOURCE.nextLong());
    }

    static TestExecutionListener listener() {
        return new TestExecutionListener() {
            @Override
            public void executionStarted(TestIdentifier test) {
                SOURCE.setSeed(test.getUniqueId().hashCode());
            }
        };
    }
}
