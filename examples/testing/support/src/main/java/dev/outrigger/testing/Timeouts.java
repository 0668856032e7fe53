package dev.outrigger.testing;

import java.time.Duration;

/** How long tests wait. The limits only end a test that would never end: they are too long to say anything about speed. */
public final class Timeouts {

    /** The limit of each wait: for a condition, an answer or the end of a process. It is the default of Awaitility too. */
    public static final int WAIT_SECONDS = 60;

    public static final int WAIT_MILLIS = WAIT_SECONDS * 1_000;
    public static final Duration WAIT = Duration.ofSeconds(WAIT_SECONDS);

    /** The limit of each test, and of each method that runs before or after one. */
    static final Duration TEST = Duration.ofMinutes(5);

    private Timeouts() {}
}
